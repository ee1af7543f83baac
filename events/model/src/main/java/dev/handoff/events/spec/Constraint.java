package dev.handoff.events.spec;

import org.jspecify.annotations.Nullable;

/** A constraint on where groups run, or in which order. Names refer to groups or resources. */
public sealed interface Constraint {

  /** Adds {@code score} to {@code group} on {@code node}. */
  record OnNode(String group, String node, Score score) implements Constraint {}

  /** Adds {@code score} to {@code group} on every node where {@code rule} holds. */
  record ByRule(String group, Rule rule, Score score) implements Constraint {}

  /**
   * Places {@code group} on the same node as {@code with}, or on a different node if {@code score}
   * is negative. An infinite score is mandatory, and a finite score is a preference.
   *
   * @param influence whether the scores of {@code group} may cause {@code with} to move, or null to
   *     use the {@code critical} setting of the resources in {@code group}
   */
  record Colocation(String group, String with, Score score, @Nullable Boolean influence)
      implements Constraint {}

  /**
   * An order constraint: {@code then} runs only while {@code first} runs.
   *
   * @param mandatory whether {@code then} requires {@code first}. If false, the constraint only
   *     orders the starts and stops that happen anyway
   * @param symmetrical whether {@code then} also stops before {@code first} stops. Null means true
   */
  record Order(String first, String then, boolean mandatory, @Nullable Boolean symmetrical)
      implements Constraint {

    /** Returns whether the constraint also applies to stops, which then happen in reverse order. */
    public boolean isSymmetrical() {
      return symmetrical == null || symmetrical;
    }
  }
}
