package dev.handoff.config;

import dev.handoff.events.text.PlainText;
import java.util.Comparator;

/**
 * One thing that is wrong with a file.
 *
 * @param file the file name that was given to the reader
 * @param line counted from one
 * @param column in characters, counted from one
 * @param message what is wrong, without line breaks or control characters
 * @param hint what would be right; empty when {@code message} says it all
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

  /** Returns {@code file:line:column: what is wrong; what is allowed}, which editors can parse. */
  @Override
  public String toString() {
    String head = file + ":" + line + ":" + column + ": " + message;
    return hint.isEmpty() ? head : head + "; " + hint;
  }
}
