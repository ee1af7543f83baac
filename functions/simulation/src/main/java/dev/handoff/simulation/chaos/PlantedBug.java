package dev.handoff.simulation.chaos;

import dev.handoff.simulation.promise.Invariants;

/** A planted bug. The checkers must report it, else their silence proves nothing. */
public enum PlantedBug {
  /** The store takes a record whatever its version. */
  BLIND_SWAPS("one-owner-per-epoch"),
  /** The address port says that an address is where it was last asked to move, without looking. */
  SKIPS_VERIFY(Invariants.ACTIVE_IN_TIME),
  /**
   * The controller does not wait for acknowledgements: a node that was asked to stop has stopped.
   */
  FORGETS_ACKS("never-twice"),
  /** Nodes whose beats have stopped look as if they had just beaten. */
  DEAD_LOOK_ALIVE("only-to-the-fit"),
  /** Alerts are said to be delivered and are not. */
  MUTE_NOTIFIER("no-alert-lost");

  private final String promise;

  PlantedBug(String promise) {
    this.promise = promise;
  }

  /** Name of the checker that must report it, as {@link Invariants#names} has it. */
  public String promise() {
    return promise;
  }
}
