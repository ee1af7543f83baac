package dev.handoff.controller.evaluation;

import dev.handoff.events.Beat;

/** What started an evaluation. A trigger carries no other information. */
public enum Trigger {
  /** The schedule: also asks the cloud where the addresses are. */
  SCHEDULE,
  /** An urgent beat, or a report of missed beats. */
  BEAT,
  /** An urgent beat of a node without a plan, which may be new in a pool. */
  FIRST_BEAT,
  /** An operator's command has just been stored. */
  OPERATOR;

  /** Returns the trigger that an urgent beat is. */
  public static Trigger of(Beat beat) {
    return beat.planVersion().isEmpty() ? FIRST_BEAT : BEAT;
  }

  /** Returns the one trigger for two beats of a cluster. */
  public Trigger merge(Trigger other) {
    return this == BEAT ? other : this;
  }
}
