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
    return new ManPage(command).renderPage();
  }

  private String renderPage() {
    String version = String.join(" ", command.root().version());
    lines.add(
        ".TH \"%s\" 1 \"\" \"%s\" \"Handoff\""
            .formatted(escapeRoff(name.toUpperCase(Locale.ROOT)), escapeRoff(version)));
    HelpPage help = HelpPage.of(command);
    appendHeading("NAME");
    appendText(name + " - " + help.paragraphs().getFirst());
    appendHeading("SYNOPSIS");
    appendText(help.synopsis());
    appendHeading("DESCRIPTION");
    help.paragraphs().forEach(this::appendParagraph);
    help.sections().forEach(this::appendSection);
    if (!help.sections().contains(HelpPage.EXIT_CODES)) {
      appendSection(HelpPage.EXIT_CODES);
    }
    appendHeading("EXAMPLES");
    lines.add(".nf");
    help.examples().forEach(this::appendText);
    lines.add(".fi");
    appendSeeAlso();
    return String.join("\n", lines) + "\n";
  }

  private void appendHeading(String title) {
    lines.add(".SH " + title);
  }

  private void appendText(String text) {
    String line = escapeRoff(text);
    lines.add(line.startsWith(".") || line.startsWith("'") ? "\\&" + line : line);
  }

  private void appendParagraph(String text) {
    lines.add(".PP");
    appendText(text);
  }

  private void appendSection(HelpPage.Section section) {
    appendHeading(section.heading().toUpperCase(Locale.ROOT));
    for (HelpPage.Item item : section.items()) {
      lines.add(".TP");
      lines.add("\\fB" + escapeRoff(item.term()) + "\\fR");
      appendText(item.text());
    }
  }

  private void appendSeeAlso() {
    appendHeading("SEE ALSO");
    CommandSpec root = command.root();
    appendText(
        command.parent() == null
            ? "Each command has its own page, such as handoff-status(1)."
            : root.name() + "(1)");
  }

  private static String escapeRoff(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-");
  }
}
