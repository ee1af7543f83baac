package dev.handoff.ui.help;

import dev.handoff.ui.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The help of one command. It is the source of {@code --help}, the man page and the reference.
 *
 * @param synopsis the command line with its required options and its arguments
 * @param paragraphs the {@code description} of the command; the first is a one-sentence summary
 * @param sections the lists of commands, arguments and options; none is empty
 * @param examples example shell commands, taken from the command's {@code footer}
 */
public record HelpPage(
    String synopsis, List<String> paragraphs, List<Section> sections, List<String> examples) {

  /** The exit codes that all commands share. */
  public static final Section EXIT_CODES =
      new Section(
          "Exit codes",
          List.of(
              exitCodeItem(ExitCode.DONE, "The command succeeded."),
              exitCodeItem(
                  ExitCode.FAILED,
                  "A check failed, the request was refused, or the output could not be"
                      + " written."),
              exitCodeItem(ExitCode.BAD_INPUT, "The command line or an input file is invalid."),
              exitCodeItem(
                  ExitCode.UNREACHABLE, "The cloud or the lab is unreachable or denied access."),
              exitCodeItem(ExitCode.DIFFERS, "A dry run with --exit-code found a difference."),
              exitCodeItem(ExitCode.CRASHED, "Handoff crashed. Please report this as a bug.")));

  /** A section of the help: a heading and a list of items. */
  public record Section(String heading, List<Item> items) {}

  /** A command, argument or option with its explanation. */
  public record Item(String term, String text) {}

  /** Collects the help from the annotations of a command. */
  public static HelpPage of(CommandSpec command) {
    List<Section> sections = new ArrayList<>();
    if (command.userObject() instanceof CommandIndex index) {
      sections.addAll(index.commandGroups());
    }
    List<Item> arguments = new ArrayList<>();
    for (PositionalParamSpec argument : command.positionalParameters()) {
      arguments.add(new Item(argument.paramLabel(), String.join(" ", argument.description())));
    }
    sections.add(new Section("Arguments", arguments));
    sections.addAll(buildOptionSections(command));
    if (command.parent() == null) {
      sections.add(EXIT_CODES);
    }
    sections.removeIf(section -> section.items().isEmpty());
    return new HelpPage(
        formatSynopsis(command),
        List.of(command.usageMessage().description()),
        List.copyOf(sections),
        List.of(command.usageMessage().footer()));
  }

  private static List<Section> buildOptionSections(CommandSpec command) {
    List<Section> sections = new ArrayList<>();
    List<OptionSpec> generalOptions = new ArrayList<>(command.options());
    for (CommandSpec mixin : command.mixins().values()) {
      if (mixin.userObject() instanceof OptionSection section) {
        generalOptions.removeAll(mixin.options());
        sections.add(buildOptionSection(section.heading(), mixin.options()));
      }
    }
    sections.addFirst(buildOptionSection("Options", generalOptions));
    return sections;
  }

  private static Section buildOptionSection(String heading, List<OptionSpec> options) {
    return new Section(
        heading,
        options.stream()
            .filter(option -> !option.hidden())
            .map(option ->
                new Item(formatOptionSyntax(option), String.join(" ", option.description())))
            .toList());
  }

  private static String formatOptionSyntax(OptionSpec option) {
    String names = String.join(", ", option.names());
    int values = option.arity().max();
    return values == 0 ? names : names + " " + option.paramLabel() + (values > 1 ? "..." : "");
  }

  private static String formatSynopsis(CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
    if (command.userObject() instanceof CommandIndex) {
      words.add("COMMAND");
    }
    for (PositionalParamSpec argument : command.positionalParameters()) {
      String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
      words.add(argument.arity().min() == 0 ? "[" + label + "]" : label);
    }
    for (OptionSpec option : command.options()) {
      if (option.required() && option.group() == null) {
        words.add(formatOptionSyntax(option));
      }
    }
    words.add("[OPTIONS]");
    return String.join(" ", words);
  }

  private static Item exitCodeItem(int code, String meaning) {
    return new Item(Integer.toString(code), meaning);
  }
}
