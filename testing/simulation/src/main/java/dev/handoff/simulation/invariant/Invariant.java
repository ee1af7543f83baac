package dev.handoff.simulation.invariant;

/**
 * A checker of one guarantee over the facts of one cluster, in the order in which they happened.
 */
public interface Invariant {

  /** Number and name, as in internals/invariants.md. */
  String name();

  /** Checks a fact. */
  void observe(Fact fact, GroundTruth truth, Violations violations);

  /** Whether this checker still waits for something that may be in flight. */
  default boolean hasPending() {
    return false;
  }

  /** Called at the end of the simulation. Whatever is still pending counts as lost. */
  default void end(GroundTruth truth, Violations violations) {}

  /** Receives violations. */
  interface Violations {

    /** The moment of the fact, in nanoseconds. */
    long nowNanos();

    void report(String message);

    /** Counts one case that would be a violation without this exception. */
    void excuse(Excuse excuse);
  }
}
