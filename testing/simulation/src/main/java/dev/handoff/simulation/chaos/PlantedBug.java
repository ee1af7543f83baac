package dev.handoff.simulation.chaos;

import dev.handoff.simulation.invariant.Invariants;

/** A planted bug. The checkers must report it, or else a clean run proves nothing. */
public enum PlantedBug {
  /** The store accepts a record regardless of its version. */
  BLIND_SWAPS("one-owner-per-epoch"),
  /** The address port says that an address is where it was last asked to move, without looking. */
  SKIPS_VERIFY(Invariants.ACTIVE_IN_TIME),
  /** The controller does not wait for acknowledgements: a stop order counts as carried out. */
  FORGETS_ACKS("never-twice"),
  /** Nodes whose beats have stopped appear to have a fresh beat. */
  DEAD_LOOK_ALIVE("eligible-target-only"),
  /** Alerts are reported as delivered, but are dropped. */
  MUTE_NOTIFIER("no-alert-lost");

  private final String invariant;

  PlantedBug(String invariant) {
    this.invariant = invariant;
  }

  /** Name of the checker that must report the bug, as {@link Invariants#names} has it. */
  public String invariant() {
    return invariant;
  }
}
