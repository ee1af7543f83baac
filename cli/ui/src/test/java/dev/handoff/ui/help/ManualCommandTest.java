package dev.handoff.ui.help;

import static java.util.Collections.frequency;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What {@code handoff manual} prints of the repository's manual. */
final class ManualCommandTest {

  private static String read(String... topic) {
    StringWriter out = new StringWriter();
    new CommandLine(new ManualCommand(Path.of("../..")))
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(topic);
    return out.toString();
  }

  @Test
  void anAlertsNameGivesItsEntryAndNoOther() {
    String entry = read("node-unreachable");

    assertTrue(entry.startsWith("### NODE is unreachable\n") && entry.contains("\n1. "), entry);
    assertEquals(1, entry.lines().filter(line -> line.startsWith("###")).count(), entry);
  }

  @Test
  void aRecipeShowsItsFiles() {
    assertTrue(read("patroni").contains("    cluster: patroni\n"));
  }

  @Test
  void thePatchGuideShowsItsPlay() {
    assertTrue(read("patch").contains("      hosts: handoff\n"));
  }

  @Test
  void withoutATopicThePagesAreListed() {
    assertTrue(read().lines().anyMatch(line -> line.matches("uninstall +Uninstall.*")));
  }

  @Test
  void noTwoPagesOrAlertsShareAName() throws IOException {
    Path docs = Path.of("../../docs");
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(docs)) {
      files
          .map(Path::toString)
          .filter(file -> file.endsWith(".md"))
          .forEach(file -> names.add(ManualCommand.topicNameOf(file)));
    }
    Pattern.compile("<a id=\"(.+?)\">")
        .matcher(Files.readString(docs.resolve("guides/paged.md")))
        .results()
        .forEach(alert -> names.add(alert.group(1)));

    assertEquals(List.of(), names.stream().filter(name -> frequency(names, name) > 1).toList());
  }

  @Test
  void aMistypedTopicGetsASuggestion() {
    assertTrue(read("node-unrechable").contains("did you mean node-unreachable?"));
  }
}
