package dev.handoff.ui.help;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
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
  void aMistypedTopicGetsASuggestion() {
    assertTrue(read("node-unrechable").contains("did you mean node-unreachable?"));
  }
}
