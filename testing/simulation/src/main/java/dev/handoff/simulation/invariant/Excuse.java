package dev.handoff.simulation.invariant;

import java.util.Locale;

/**
 * An exception that internals/invariants.md makes to a guarantee. A checker that accepts something
 * only because of one reports that, and a run prints the counts. So nobody has to guess how much a
 * clean run owes to its exceptions.
 */
public enum Excuse {
  BLOCKED_GROUP("eligible-target-only"),
  FAILED_MOVE("eligible-target-only"),
  WRONG_CLOCK("eligible-target-only"),
  PAUSED_MACHINE("never-twice"),
  UNKILLABLE("never-twice"),
  STOP_SCRIPT("never-twice"),
  LOST_TRACK("never-twice"),
  UNMANAGED("never-twice"),
  BEFORE_SELF_FENCING("never-twice"),
  MAY_RUN_ELSEWHERE("served-during-faults"),
  KEPT_DOWN("served-during-faults"),
  UNPROVEN_CHECK("served-during-faults"),
  RESTART_BACKOFF("served-during-faults"),
  RETRY_PAUSE("served-during-faults"),
  ONLY_ALERTS("served-during-faults"),
  HELD_BY_SCORE("served-during-faults"),
  FALSE_ALARM("no-move-without-reason"),
  FALSE_REPORT("no-move-without-reason"),
  EARLY_DEADLINE("no-move-without-reason"),
  TOPIC_REFUSES("no-alert-lost"),
  RESTORED_RECORD("no-alert-lost"),
  OVERTAKEN_BEAT("no-move-without-reason");

  private final String invariant;

  Excuse(String invariant) {
    this.invariant = invariant;
  }

  /** Returns the name of the checker that grants the excuse. */
  public String invariant() {
    return invariant;
  }

  /**
   * Returns the excuse's name on the page and in the summary of a run, such as {@code wrong-clock}.
   */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
