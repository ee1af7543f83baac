package dev.handoff.ui.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/** Renders a command's {@code --help} as a man page. */
final class ManPage {

  private final CommandSpec command;
  private final String name;
  private final List<String> lines = new ArrayList<>();

  private ManPage(CommandSpec command) {
    this.command = command;
    this.name = command.qualifiedName("-");
  }

  static String of(CommandSpec command) {
    return new ManPage(command).page();
  }

  private String page() {
    String version = String.join(" ", command.root().version());
    lines.add(
        ".TH \"%s\" 1 \"\" \"%s\" \"Handoff\""
            .formatted(escaped(name.toUpperCase(Locale.ROOT)), escaped(version)));
    HelpPage help = HelpPage.of(command);
    section("NAME");
    text(name + " - " + help.paragraphs().getFirst());
    section("SYNOPSIS");
    text(help.synopsis());
    section("DESCRIPTION");
    help.paragraphs().forEach(this::paragraph);
    help.sections().forEach(this::list);
    if (!help.sections().contains(HelpPage.EXIT_CODES)) {
      list(HelpPage.EXIT_CODES);
    }
    section("EXAMPLES");
    lines.add(".nf");
    help.examples().forEach(this::text);
    lines.add(".fi");
    seeAlso();
    return String.join("\n", lines) + "\n";
  }

  private void section(String title) {
    lines.add(".SH " + title);
  }

  private void text(String text) {
    String line = escaped(text);
    lines.add(line.startsWith(".") || line.startsWith("'") ? "\\&" + line : line);
  }

  private void paragraph(String text) {
    lines.add(".PP");
    text(text);
  }

  private void list(HelpPage.Section list) {
    section(list.heading().toUpperCase(Locale.ROOT));
    for (HelpPage.Item item : list.items()) {
      lines.add(".TP");
      lines.add("\\fB" + escaped(item.term()) + "\\fR");
      text(item.text());
    }
  }

  private void seeAlso() {
    section("SEE ALSO");
    CommandSpec root = command.root();
    text(
        command.parent() == null
            ? "Each command has its own page, such as handoff-status(1)."
            : root.name() + "(1)");
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-");
  }
}
