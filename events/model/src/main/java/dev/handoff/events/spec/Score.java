package dev.handoff.events.spec;

/**
 * A placement score with Pacemaker's infinity arithmetic: integers between {@link #MINUS_INFINITY}
 * and {@link #INFINITY}, where infinity is one million.
 *
 * @param value the score, clamped to the range from -1,000,000 to 1,000,000
 */
public record Score(int value) implements Comparable<Score> {

  private static final int LIMIT = 1_000_000;

  public static final Score INFINITY = new Score(LIMIT);
  public static final Score MINUS_INFINITY = new Score(-LIMIT);
  public static final Score ZERO = new Score(0);

  public Score {
    value = Math.clamp(value, -LIMIT, LIMIT);
  }

  public static Score of(long value) {
    return new Score(Math.clamp(value, -LIMIT, LIMIT));
  }

  /**
   * Returns the sum of two scores by Pacemaker's rules. If either score is minus infinity, so is
   * the sum, so that a ban always overrides a preference. Otherwise, if either score is infinity,
   * so is the sum. Finite sums are clamped to the valid range.
   */
  public Score plus(Score other) {
    if (isMinusInfinity() || other.isMinusInfinity()) {
      return MINUS_INFINITY;
    }
    if (isInfinity() || other.isInfinity()) {
      return INFINITY;
    }
    return of((long) value + other.value);
  }

  public Score negated() {
    return new Score(-value);
  }

  public boolean isInfinity() {
    return value == LIMIT;
  }

  public boolean isMinusInfinity() {
    return value == -LIMIT;
  }

  @Override
  public int compareTo(Score other) {
    return Integer.compare(value, other.value);
  }

  /** Returns the score for a message: {@code +50}, {@code (always)} or {@code (never)}. */
  public String describe() {
    if (isInfinity() || isMinusInfinity()) {
      return isInfinity() ? "(always)" : "(never)";
    }
    return (value >= 0 ? "+" : "") + value;
  }

  /** Returns the score in the spec's syntax: a number, {@code INFINITY} or {@code -INFINITY}. */
  @Override
  public String toString() {
    return isInfinity() ? "INFINITY" : isMinusInfinity() ? "-INFINITY" : Integer.toString(value);
  }
}
