package dev.handoff.simulation.invariant;

import java.util.Locale;

/**
 * A documented exception to an invariant: a situation in which Handoff cannot keep the invariant,
 * and in which the checker therefore reports no violation. internals/invariants.md gives the exact
 * conditions of each.
 *
 * <p>A checker counts every case that it accepts only because of an exception, and {@code handoff
 * chaos} prints the counts. They show how much a run without violations relied on exceptions.
 */
public enum Excuse {
  /** {@code on-fail: block} keeps a group's addresses on a node that is otherwise ineligible. */
  BLOCKED_GROUP("eligible-target-only"),
  /** The cloud failed a switchover, so the addresses return to the old owner despite a ban. */
  FAILED_MOVE("eligible-target-only"),
  /** The controller's clock was wrong, so a dead node still looked alive. */
  WRONG_CLOCK("eligible-target-only"),
  /** A paused machine could not stop its service. */
  PAUSED_MACHINE("never-twice"),
  /** A service survived SIGKILL. */
  UNKILLABLE("never-twice"),
  /** A service needs its beacon to stop it, and the beacon was not working. */
  STOP_SCRIPT("never-twice"),
  /** The state store no longer shows that a node runs the service. */
  LOST_TRACK("never-twice"),
  /** Handoff does not manage one of the two running copies of a service. */
  UNMANAGED("never-twice"),
  /** The controller moved the group off a lost node before the spec had any protection. */
  BEFORE_PROTECTION("never-twice"),
  /** The group stays down because another node cannot prove that it has stopped the group. */
  MAY_RUN_ELSEWHERE("served-during-faults"),
  /** A setting or constraint in the spec keeps the group down. */
  KEPT_DOWN("served-during-faults"),
  /** The service was already broken when a spec added its check, so Handoff only warns. */
  UNPROVEN_CHECK("served-during-faults"),
  /** A failing service is waiting for the three-minute pause between restarts to end. */
  RESTART_BACKOFF("served-during-faults"),
  /** The only nodes that could take over have failed before, and the next attempt is not due. */
  RETRY_PAUSE("served-during-faults"),
  /**
   * The owner drops client traffic, but the outside check may only alert and not move the group.
   */
  ONLY_ALERTS("served-during-faults"),
  /**
   * The owner has lost its gateway, but other scores outweigh the rule that would move the group.
   */
  HELD_BY_SCORE("served-during-faults"),
  /** An outside check failed only between the nodes, while clients were still served. */
  FALSE_ALARM("no-move-without-reason"),
  /** A peer falsely reported a healthy node as lost. */
  FALSE_REPORT("no-move-without-reason"),
  /** A wrong controller clock made a node that was still stopping appear to be overdue. */
  EARLY_DEADLINE("no-move-without-reason"),
  /** The notification topic did not accept an alert, and the controller was allowed to drop it. */
  TOPIC_REFUSES("no-alert-lost"),
  /** Unsent alerts were lost when the record was replaced by a backup. */
  RESTORED_RECORD("no-alert-lost"),
  /** A delayed heartbeat from before a reboot looked like another reboot. */
  OVERTAKEN_BEAT("no-move-without-reason"),
  /** The controller could not see an outage for up to two scheduled runs. */
  SHORT_GAP("outage-recorded"),
  /** Another move brought a strayed address back before a scheduled run had looked it up. */
  UNSEEN_DRIFT("outage-recorded"),
  /** A wrong clock dated an outage. */
  MISDATED("outage-recorded"),
  /** The record was restored or deleted before a power-off had its entry. */
  REPLACED_RECORD("power-off-recorded"),
  /** A wrong clock made the controller forget a power-off early, so a retry got a second entry. */
  FORGOTTEN_EARLY("power-off-recorded");

  private final String invariant;

  Excuse(String invariant) {
    this.invariant = invariant;
  }

  /** Returns the printed name of the checker that allows this exception. */
  public String invariant() {
    return invariant;
  }

  /**
   * Returns the name that internals/invariants.md and the summary of a run use for this exception,
   * such as {@code wrong-clock}.
   */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
