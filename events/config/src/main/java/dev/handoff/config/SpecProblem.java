package dev.handoff.config;

import dev.handoff.events.text.PlainText;
import java.util.Comparator;

/**
 * An error or warning at a position in a configuration file.
 *
 * @param file the file name that was given to the reader
 * @param line the line number, starting at 1
 * @param column the column in characters, starting at 1
 * @param message the description of the mistake, without line breaks or control characters
 * @param hint the allowed values or a suggested fix, or an empty string if the message needs no
 *     hint
 */
public record SpecProblem(String file, int line, int column, String message, String hint)
    implements Comparable<SpecProblem> {

  private static final Comparator<SpecProblem> BY_PLACE =
      Comparator.comparingInt(SpecProblem::line)
          .thenComparingInt(SpecProblem::column)
          .thenComparing(SpecProblem::message)
          .thenComparing(SpecProblem::hint)
          .thenComparing(SpecProblem::file);

  private static final int MAX_LENGTH = 1_000;

  public SpecProblem {
    message = PlainText.line(message, MAX_LENGTH);
    hint = PlainText.line(hint, MAX_LENGTH);
  }

  @Override
  public int compareTo(SpecProblem other) {
    return BY_PLACE.compare(this, other);
  }

  /** Returns {@code file:line:column: message; hint}, which editors can parse. */
  @Override
  public String toString() {
    String head = file + ":" + line + ":" + column + ": " + message;
    return hint.isEmpty() ? head : head + "; " + hint;
  }
}
