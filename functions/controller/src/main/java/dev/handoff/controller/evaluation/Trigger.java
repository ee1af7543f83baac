package dev.handoff.controller.evaluation;

import dev.handoff.events.Beat;

/** The kind of event that started an evaluation. A trigger carries no other information. */
public enum Trigger {
  /**
   * The periodic schedule. A scheduled evaluation also asks the cloud where all addresses point.
   */
  SCHEDULE,
  /** An urgent heartbeat, or a node's report that a peer has missed heartbeats. */
  BEAT,
  /** An urgent heartbeat from a node that has no plan yet, and so may be a new member of a pool. */
  FIRST_BEAT,
  /** An operator's command has just been stored. */
  OPERATOR;

  /**
   * Returns the trigger for an urgent heartbeat: {@link #FIRST_BEAT} if the node has no plan, and
   * otherwise {@link #BEAT}.
   */
  public static Trigger of(Beat beat) {
    return beat.planVersion().isEmpty() ? FIRST_BEAT : BEAT;
  }

  /**
   * Merges the triggers of two heartbeats of the same cluster, so that one evaluation handles both.
   * {@link #FIRST_BEAT} takes precedence over {@link #BEAT}.
   */
  public Trigger merge(Trigger other) {
    return this == BEAT ? other : this;
  }
}
