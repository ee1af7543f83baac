package dev.handoff.placement;

/**
 * A colocation between two ends. An end is the index of a member, or that of a group counted on
 * after the members.
 *
 * @param score not 0
 * @param influence whether the dependent's scores reach a primary that runs already
 */
record Link(String id, int dependent, int primary, int score, boolean influence) {

  /** The part of the dependent's scores that reaches the primary, from -1 to 1. */
  float factor() {
    return score / (float) Sum.INFINITY;
  }

  boolean isMandatory() {
    return score >= Sum.INFINITY;
  }

  /** Whether the score is plus or minus infinity. */
  boolean hasInfiniteScore() {
    return Math.abs(score) >= Sum.INFINITY;
  }

  /** Returns a copy whose primary is one clone instance. */
  Link withPrimary(int instance) {
    return new Link(id, dependent, instance, score, influence);
  }
}
