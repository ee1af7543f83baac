package dev.handoff.ui.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses an operator command, such as {@code cleanup front srv-lb01}. */
public final class OperatorLine {

  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

  private OperatorLine() {}

  /** Result of parsing a line. */
  public sealed interface Result {

    record Parsed(OperatorVerb verb) implements Result {}

    /** The line is invalid. The message says what is allowed. */
    record ParseError(String message) implements Result {}
  }

  @Command(name = "handoff")
  private static final class Root {}

  /** Parses a line, with shell-like word splitting and quotes. */
  public static Result parse(String line) {
    return parse(line, List.of());
  }

  /**
   * Parses a line for a caller that has commands of its own.
   *
   * @param otherVerbs the caller's commands; they are listed if the command is unknown
   */
  public static Result parse(String line, List<String> otherVerbs) {
    List<String> words = splitIntoWords(line);
    CommandLine grammar = new CommandLine(new Root()).setExpandAtFiles(false);
    OperatorVerbs.all().forEach(grammar::addSubcommand);
    if (words.isEmpty()) {
      return new Result.ParseError(
          "no command; allowed: " + formatCommandNames(grammar, otherVerbs));
    }
    if (!grammar.getSubcommands().containsKey(words.getFirst())) {
      return new Result.ParseError(
          "unknown command '"
              + words.getFirst()
              + "'; allowed: "
              + formatCommandNames(grammar, otherVerbs));
    }
    try {
      ParseResult parsed = grammar.parseArgs(words.toArray(String[]::new));
      Object leaf = parsed.subcommand().commandSpec().userObject();
      return new Result.Parsed((OperatorVerb) leaf);
    } catch (ParameterException e) {
      String synopsis = e.getCommandLine().getHelp().synopsis(0).strip();
      return new Result.ParseError(e.getMessage() + "; usage: " + synopsis);
    }
  }

  private static String formatCommandNames(CommandLine grammar, List<String> otherVerbs) {
    List<String> names = new ArrayList<>(grammar.getSubcommands().keySet());
    names.addAll(otherVerbs);
    return String.join(", ", names);
  }

  private static List<String> splitIntoWords(String line) {
    List<String> words = new ArrayList<>();
    Matcher matcher = WORD.matcher(line);
    while (matcher.find()) {
      for (int group = 1; group <= matcher.groupCount(); group++) {
        String word = matcher.group(group);
        if (word != null) {
          words.add(word);
        }
      }
    }
    return words;
  }
}
