package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Gives the man pages to groff, and the completion script to bash. */
class ManualWithToolsTest {

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @MethodSource("commands")
  @Requires(Tool.GROFF)
  void groffReportsNoWarnings(String command) throws Exception {
    Path page = Files.writeString(folder.resolve(command + ".1"), run("man", command));

    List<String> printed =
        output("/usr/bin/groff", "-man", "-ww", "-Tascii", "-z", page.toString());

    assertEquals(List.of(), printed);
  }

  @ParameterizedTest
  @CsvSource({
    "sta, status",
    "status --wat, --watch",
    "doctor --sta, --stack",
    "history --ki, --kind",
    "expl, explain"
  })
  @Requires(Tool.BASH)
  void bashCompletes(String typed, String whole) throws Exception {
    Path script = Files.writeString(folder.resolve("completion"), run("completion"));
    String args = "handoff " + typed;
    int last = args.split(" ", -1).length - 1;

    List<String> replies =
        output(
            "/bin/bash",
            "-c",
            """
            source %s
            COMP_WORDS=(%s); COMP_CWORD=%d; COMP_LINE='%s'; COMP_POINT=${#COMP_LINE}
            _complete_handoff
            printf '%%s\\n' "${COMPREPLY[@]}"
            """
                .formatted(script, args, last, args));

    assertTrue(replies.stream().map(String::strip).anyMatch(whole::equals), replies::toString);
  }

  private static List<String> output(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String all = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), all);
    return all.lines().toList();
  }

  static Stream<String> commands() {
    return Handoff.commandLine(Map.of()).getSubcommands().keySet().stream();
  }

  private static String run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Handoff.commandLine(Map.of());
    line.setOut(new PrintWriter(out));
    line.setErr(new PrintWriter(err));
    assertEquals(ExitCode.DONE, line.execute(args), err::toString);
    return out.toString();
  }
}
