package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command lines in the documentation are valid. */
final class DocumentedCommandsTest {

  @Test
  void commandsInBlocksAreAccepted() {
    MarkdownPage.checkAll(
        page -> page.blocks("sh|bash|shell|console|"),
        block -> ShellCommands.problems(block.text(), true),
        "Fix these commands. If a block is output or a synopsis, open it with ```text.");
  }

  @Test
  void commandsInSentencesAreAccepted() {
    MarkdownPage.checkAll(
        page ->
            page.inlineCode()
                .filter(
                    code -> code.text().matches("(\\./)?(handoff|handoff-beacon|mvnw) [a-z-].*")),
        code -> ShellCommands.problems(code.text().replace("\\|", "|"), false),
        "Fix these commands. Write placeholders in capitals, such as NODE.");
  }

  @Test
  void shellBlocksHaveValidSyntax() {
    MarkdownPage.checkAll(
        page -> page.blocks("sh|bash|shell"),
        block -> syntaxErrors(block.text()),
        "Bash cannot parse these blocks. If one is not a script, open it with ```text.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "handoff stauts",
        "handoff move",
        "cat x | sudo ./handoff status \\\n --wach >out",
        "handoff move web --lifetime soon",
        "handoff lab --scenario infra/examples/missing.yaml",
        "handoff-beacon chek",
        "./mvnw -Pmissing",
        "./mvnw -pl missing",
        "./mvnw -Dtest=MissingTest",
        "./mvnw -Dtest='dev/handoff/missing/**/*Test'",
        "./mvnw -Dhandoff.missing=1"
      })
  void wrongCommandIsReported(String command) {
    assertEquals(1, ShellCommands.problems(command, true).size());
  }

  @Test
  void wrongSyntaxIsReported() {
    assertFalse(syntaxErrors("echo 'open").isEmpty());
  }

  private static List<String> syntaxErrors(String script) {
    try {
      Process bash = new ProcessBuilder("bash", "-n", "-c", script).start();
      try (var errors = bash.errorReader(StandardCharsets.UTF_8)) {
        List<String> lines = errors.lines().toList();
        return bash.onExit().join().exitValue() == 0 ? List.of() : lines;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
