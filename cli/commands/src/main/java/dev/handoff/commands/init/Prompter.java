package dev.handoff.commands.init;

import dev.handoff.commands.account.CloudResource;
import dev.handoff.config.Formats;
import dev.handoff.ui.InvalidInputException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets a value from a command-line option, or prompts the user if the option was omitted. After an
 * invalid answer, it prompts again.
 */
final class Prompter {

  private static final int MAX_CHOICES = 30;

  /** Validates and converts the text of an option or of the user's answer. */
  interface Parser<T> {
    T parse(String text) throws InvalidInputException, IOException;
  }

  private final @Nullable BufferedReader terminal;
  private final PrintWriter out;

  Prompter(@Nullable BufferedReader terminal, PrintWriter out) {
    this.terminal = terminal;
    this.out = out;
  }

  /**
   * Returns the parsed value of an option. If the option was omitted and there is a terminal,
   * prompts the user until the answer is valid.
   *
   * @param optionValue the value of the option, or an empty string if the option was omitted
   * @param parser converts the value. It receives an empty string if there is no answer, and must
   *     then return a default or throw
   */
  <T> T getOrAsk(String option, String optionValue, String question, Parser<T> parser)
      throws InvalidInputException, IOException {
    if (!optionValue.isEmpty() || terminal == null) {
      try {
        return parser.parse(optionValue);
      } catch (InvalidInputException e) {
        throw new InvalidInputException(
            optionValue.isEmpty()
                ? option + " is missing. " + question
                : option + ": " + e.getMessage());
      }
    }
    out.println("\n" + question);
    while (true) {
      out.print("> ");
      out.flush();
      String answer = terminal.readLine();
      if (answer == null) {
        throw new InvalidInputException(
            "the input ended before " + option + "; nothing was written");
      }
      try {
        return parser.parse(answer.strip());
      } catch (InvalidInputException e) {
        out.println(answer.isBlank() ? "This question needs an answer." : e.getMessage());
      }
    }
  }

  /** Returns an indented line for each choice, to append to a question. */
  static String formatChoices(List<CloudResource> choices) {
    StringBuilder text = new StringBuilder();
    choices.stream()
        .map(CloudResource::describe)
        .sorted(String.CASE_INSENSITIVE_ORDER)
        .limit(MAX_CHOICES)
        .forEach(choice -> text.append("\n  ").append(choice));
    if (choices.size() > MAX_CHOICES) {
      text.append("\n  and ").append(choices.size() - MAX_CHOICES).append(" more");
    }
    return choices.isEmpty()
        ? "\n  (none found; check the region and the account)"
        : text.toString();
  }

  /** Splits an answer at commas and spaces. */
  static List<String> splitWords(String text) {
    return Stream.of(text.split("[,\\s]+", -1)).filter(word -> !word.isEmpty()).toList();
  }

  static String requireValid(String text, Formats format) throws InvalidInputException {
    return requireValid(text, format.matches(text), format.describeAllowedValues());
  }

  static String requireValid(String text, boolean valid, String expected)
      throws InvalidInputException {
    if (!valid) {
      throw new InvalidInputException("'" + text + "' is not valid; expected: " + expected);
    }
    return text;
  }
}
