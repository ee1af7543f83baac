package dev.handoff.simulation.chaos;

import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;

/**
 * A fault that keeps returning until its story ends.
 *
 * @param length how long it lasts each time
 * @param gap the time between its end and its return
 */
record RecurringFault(FaultKind kind, Seconds length, Seconds gap, Target target) {

  /** What the fault strikes. */
  enum Target {
    NODE_A,
    NODE_B,
    /** Both nodes, each at its own times. */
    EACH_NODE,
    /** Both nodes at the same moment. */
    BOTH_AT_ONCE,
    /** The node that has the address at that moment, as with a fault that the load causes. */
    OWNER,
    /** One in fifty of the controller's calls to the store. */
    SOME_STORE_CALLS
  }

  /** A range of seconds that includes both ends. */
  record Seconds(int min, int max) {

    static Seconds exactly(int seconds) {
      return new Seconds(seconds, seconds);
    }

    static Seconds between(int min, int max) {
      return new Seconds(min, max);
    }

    Duration draw(SeededRandom random) {
      return min == max
          ? Duration.ofSeconds(min)
          : random.between(Duration.ofSeconds(min), Duration.ofSeconds(max));
    }
  }

  /** Returns a fault that begins at once, and outlasts its story. */
  static RecurringFault lasting(FaultKind kind, Target target) {
    int day = (int) Duration.ofDays(1).toSeconds();
    return new RecurringFault(kind, Seconds.exactly(day), Seconds.exactly(0), target);
  }
}
