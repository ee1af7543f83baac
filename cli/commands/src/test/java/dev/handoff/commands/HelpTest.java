package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ui.help.HelpPage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class HelpTest {

  private static final Subcommands SUBCOMMANDS = new Subcommands(Map.of());
  private static final CommandLine ROOT = Handoff.commandLine(Map.of());

  static Stream<String> commands() {
    return ROOT.getSubcommands().keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasAnExampleThatParses(String command) {
    List<String> shown = new ArrayList<>();
    for (String example : page(command).examples()) {
      String[] words = example.replaceAll("^handoff | [>|] .*", "").split(" ", -1);
      shown.add(ROOT.parseArgs(words).subcommand().commandSpec().name());
    }

    assertTrue(shown.contains(command), shown::toString);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void textsStartWithACapitalAndEndWithAPeriod(String command) {
    List<String> texts = new ArrayList<>(page(command).paragraphs());
    page(command).sections().forEach(list -> list.items().forEach(item -> texts.add(item.text())));

    texts.forEach(text -> assertTrue(text.matches("[A-Z][^$]*\\."), text));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpFitsInto80Columns(String command) {
    String help = output(command, "--help");

    assertTrue(help.startsWith("Usage: handoff " + command), help);
    help.lines().forEach(line -> assertTrue(line.length() <= 80, line));
  }

  @Test
  void fastOverviewMatchesTheParser() {
    assertEquals(HelpPage.of(ROOT.getCommandSpec()), ROOT.<Handoff>getCommand().topLevelHelp());
  }

  @Test
  void overviewShowsEachSummaryOnOneLine() {
    String help = output("--help");

    commands().forEach(name -> assertTrue(help.contains(page(name).paragraphs().getFirst()), name));
  }

  @ParameterizedTest
  @CsvSource({
    "Get started, init",
    "Monitor and troubleshoot, doctor",
    "Move groups and maintain nodes, standby",
    "Change the configuration, destroy",
    "Other commands, man"
  })
  void overviewGroupsTheCommandsByTask(String heading, String command) {
    String help = output("--help");

    assertTrue(
        Stream.of(help.split("\n\n", -1))
            .filter(section -> section.startsWith(heading + ":"))
            .anyMatch(section -> section.contains("\n  " + command + " ")),
        help);
  }

  @Test
  void connectionOptionsComeLast() {
    String[] parts = output("status", "--help").split("Connection options:", -1);

    assertFalse(parts[0].contains("--stack"), parts[0]);
    assertTrue(parts[1].contains("--stack"), parts[1]);
    assertFalse(parts[1].contains("--json"), parts[1]);
  }

  @Test
  void buildsOnlyTheCommandThatRuns() {
    assertEquals(List.of(), needed("--help"));
    assertEquals(List.of("move"), needed("move", "status"));
  }

  @Test
  void buildsAllCommandsForManualCompletionAndSuggestions() {
    for (String word : List.of("man", "completion", "stauts")) {
      assertEquals(commands().toList(), needed(word));
    }
  }

  @Test
  void crashExitsWith70AndAStackTrace() {
    Runnable bug =
        () -> {
          throw new IllegalStateException("a bug");
        };
    StringWriter err = new StringWriter();
    CommandLine line = Handoff.commandLine(Map.of());
    line.addSubcommand("crash", CommandSpec.wrapWithoutInspection(bug));

    assertEquals(70, line.setErr(new PrintWriter(err)).execute("crash"));
    assertTrue(err.toString().contains("\tat "), err::toString);
  }

  private static List<String> needed(String... args) {
    return SUBCOMMANDS.neededFor(List.of(args)).stream().map(Subcommands.Entry::name).toList();
  }

  private static HelpPage page(String command) {
    return HelpPage.of(Objects.requireNonNull(ROOT.getSubcommands().get(command)).getCommandSpec());
  }

  private static String output(String... args) {
    StringWriter out = new StringWriter();
    assertEquals(0, Handoff.commandLine(Map.of()).setOut(new PrintWriter(out)).execute(args));
    return out.toString();
  }
}
