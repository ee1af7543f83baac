package dev.handoff.placement;

/**
 * A dependency between two steps of a transition: the step {@code then} waits for the step {@code
 * first}.
 *
 * @param flags the effects of the ordering, as a bit mask of this class's constants
 */
record Ordering(int first, int then, int flags) {

  /** Flag that makes the second step required if the first step is required. */
  static final int IMPLIES_THEN = 1;

  /**
   * Flag that orders the stops of a mandatory order constraint, which run in reverse. If a failure
   * blocks the first stop, the second stop cannot run. The name comes from Pacemaker.
   */
  static final int IMPLIES_FIRST = 2;

  /** Flag that makes the second step runnable only if the first step is runnable. */
  static final int NEEDS_RUNNABLE_FIRST = 4;

  /**
   * Flag that orders a resource's stop before its own start, or before the stop of the previous
   * member of its group. The stop is required if the second step is.
   */
  static final int RESTART = 8;

  /**
   * Flag for a mandatory order that is not symmetrical. If the first step cannot run, the second
   * resource cannot start, but keeps running if it already runs on its chosen node.
   */
  static final int ASYMMETRICAL = 16;

  /**
   * Flag that orders the stop of a resource before the start of an anti-colocated resource. It
   * applies only if both steps are on the same node.
   */
  static final int ANTI_COLOCATION = 32;

  /**
   * Flag that adds the first step to the transition graph if the second step is required. The first
   * step is a group's pseudo-step, and the second is the start or stop of a member.
   */
  static final int INCLUDES_FIRST = 64;

  /**
   * Flag that adds the second step to the transition graph if the first step is required and
   * runnable. The first step is the start or stop of a member, and the second is its group's
   * pseudo-step.
   */
  static final int INCLUDES_THEN = 128;

  /** Flag that orders two steps only if both are executed, like an optional order in Pacemaker. */
  static final int OPTIONAL = 256;

  private static final int MANDATORY_FLAGS = INCLUDES_FIRST - 1;

  boolean hasAnyFlag(int mask) {
    return (flags & mask) != 0;
  }

  /**
   * Returns whether the ordering can require or block a step, and does not merely set the sequence
   * of two steps that are executed anyway.
   */
  boolean isMandatory() {
    return (flags & MANDATORY_FLAGS) != 0;
  }
}
