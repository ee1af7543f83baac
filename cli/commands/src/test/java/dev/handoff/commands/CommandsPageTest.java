package dev.handoff.commands;

import dev.handoff.testing.Golden;
import dev.handoff.ui.help.HelpPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates the command reference and compares it with the page in the repository. */
final class CommandsPageTest {

  private final CommandLine root = Handoff.commandLine(Map.of());
  private final List<String> lines = new ArrayList<>(List.of("# Commands"));
  private final Set<HelpPage.Section> shared = new LinkedHashSet<>();

  @Test
  void referenceMatchesTheCode() throws IOException {
    block("<!-- CommandsPageTest generates this page. Edit the annotations of the commands. -->");
    block(
        "This page lists every `handoff` command with its options and an example.",
        "`handoff COMMAND --help` prints the same text. All commands share the [exit codes](#exit-codes).");
    root.<Handoff>getCommand()
        .commandGroups()
        .forEach(group -> table(group, "[%1$s](#handoff-%1$s)"));
    root.getSubcommands()
        .forEach((name, line) -> command(name, HelpPage.of(line.getCommandSpec())));
    shared.add(HelpPage.EXIT_CODES);
    for (HelpPage.Section section : shared) {
      block("## " + section.heading());
      table(section, "`%s`");
    }

    Golden.ofProperty("handoff.golden", getClass())
        .check(Path.of("../../docs/reference/commands.md"), lines);
  }

  private void command(String name, HelpPage page) {
    block("## handoff " + name);
    page.paragraphs().forEach(paragraph -> block(markdown(paragraph)));
    block("```text", "Usage: " + page.synopsis(), "```");
    for (HelpPage.Section section : page.sections()) {
      if (section.heading().equals("Connection options")) {
        shared.add(section);
        block("The command takes the [connection options](#connection-options).");
      } else {
        table(section, "`%s`");
      }
    }
    block("```sh");
    lines.addAll(page.examples());
    lines.add("```");
  }

  private void table(HelpPage.Section section, String termFormat) {
    List<String> rows =
        section.items().stream()
            .filter(item -> !item.term().endsWith("--help"))
            .map(item ->
                "| %s | %s |"
                    .formatted(
                        termFormat.formatted(item.term().replace("|", "\\|")),
                        markdown(item.text())))
            .toList();
    if (!rows.isEmpty()) {
      block("| " + section.heading() + " | Description |", "| --- | --- |");
      lines.addAll(rows);
    }
  }

  private static String markdown(String text) {
    return text.replaceAll("(?<!\\w)'([^']+)'", "`$1`")
        .replaceAll("(?<= )--[a-z-]+(?=[^`]*(`[^`]*`[^`]*)*$)", "`$0`");
  }

  private void block(String... block) {
    lines.add("");
    lines.addAll(List.of(block));
  }
}
