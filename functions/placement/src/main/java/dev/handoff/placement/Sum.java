package dev.handoff.placement;

/**
 * Pacemaker's score arithmetic on plain integers; the same rules as {@link
 * dev.handoff.events.spec.Score#plus}.
 */
final class Sum {

  static final int INFINITY = 1_000_000;

  /**
   * The value that marks a node on which a resource has no score and may not run, because the
   * cluster is opt-in and no location constraint names the node.
   */
  static final int ABSENT = Integer.MIN_VALUE;

  private Sum() {}

  static int of(int a, int b) {
    if (a <= -INFINITY || b <= -INFINITY) {
      return -INFINITY;
    }
    if (a >= INFINITY || b >= INFINITY) {
      return INFINITY;
    }
    int sum = a + b;
    return sum > INFINITY ? INFINITY : sum < -INFINITY ? -INFINITY : sum;
  }

  /**
   * Returns {@code score} times a factor, rounded to the nearest integer. A nonzero product that
   * rounds to 0 becomes 1, or -1 for a negative factor, whatever the sign of the score. It uses
   * single precision like Pacemaker, so that the last digit agrees.
   */
  static int scaleScore(int score, float factor) {
    float exact = factor * score;
    int rounded = (int) (exact < 0 ? exact - 0.5 : exact + 0.5);
    if (rounded == 0 && score != 0 && factor != 0) {
      return factor > 0 ? 1 : -1;
    }
    return rounded;
  }
}
