package dev.handoff.events.spec;

import org.jspecify.annotations.Nullable;

/** A constraint on where groups run, or in which order. Names refer to groups or resources. */
public sealed interface Constraint {

  /** Adds {@code score} to {@code group} on {@code node}. */
  record OnNode(String group, String node, Score score) implements Constraint {}

  /** Adds {@code score} to {@code group} on every node where {@code rule} holds. */
  record ByRule(String group, Rule rule, Score score) implements Constraint {}

  /**
   * {@code group} runs where {@code with} runs, as far as {@code score} demands.
   *
   * @param influence whether the scores of {@code group} may move {@code with}; null: its
   *     resources' {@code critical} decides
   */
  record Colocation(String group, String with, Score score, @Nullable Boolean influence)
      implements Constraint {}

  /**
   * {@code then} runs only when {@code first} runs.
   *
   * @param mandatory false: only the order of starts and stops that happen anyway
   * @param symmetrical whether {@code then} also stops before {@code first} does; null: it does
   */
  record Order(String first, String then, boolean mandatory, @Nullable Boolean symmetrical)
      implements Constraint {

    /** Whether stops happen in reverse order. */
    public boolean isSymmetrical() {
      return symmetrical == null || symmetrical;
    }
  }
}
