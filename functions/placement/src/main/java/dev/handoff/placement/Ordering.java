package dev.handoff.placement;

/**
 * One step waits for another.
 *
 * @param flags the effects: a sum of the constants of this class
 */
record Ordering(int first, int then, int flags) {

  /** If the first is required, so is the other. */
  static final int IMPLIES_THEN = 1;

  /** If the second step is required, so is the first. */
  static final int IMPLIES_FIRST = 2;

  /** The other is runnable only if the first is. */
  static final int NEEDS_RUNNABLE_FIRST = 4;

  /** A stop that goes before the same resource's start, or before the stop of its predecessor. */
  static final int RESTART = 8;

  /** Holds in one direction only. */
  static final int ASYMMETRICAL = 16;

  /**
   * An ordering between resources that are kept apart. It matters only where they meet on a node.
   */
  static final int ANTI_COLOCATION = 32;

  /** A group's pseudo-step is part of the graph because a member's step is. */
  static final int INCLUDES_FIRST = 64;

  static final int INCLUDES_THEN = 128;

  /** Orders two steps only if both happen. Pacemaker calls this optional. */
  static final int OPTIONAL = 256;

  private static final int MANDATORY_FLAGS = INCLUDES_FIRST - 1;

  boolean hasAnyFlag(int mask) {
    return (flags & mask) != 0;
  }

  /** Returns whether the ordering does more than order two steps that both happen. */
  boolean isMandatory() {
    return (flags & MANDATORY_FLAGS) != 0;
  }
}
