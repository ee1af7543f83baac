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

/** Gets a value from its option, or else asks for it. A wrong answer repeats the question. */
final class Prompter {

  private static final int MAX_CHOICES = 30;

  /** Checks and converts a value. */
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
   * Returns a value.
   *
   * @param optionValue the value of the option; empty if it was left out
   * @param parser gets an empty text for no answer, and rejects it if there is no default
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
