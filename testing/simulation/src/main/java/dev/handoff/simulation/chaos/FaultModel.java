package dev.handoff.simulation.chaos;

import dev.handoff.simulation.invariant.AlertWithinThreeMinutes;
import dev.handoff.simulation.invariant.DowntimeLimitAfterOneFault;
import dev.handoff.simulation.invariant.HealthyOwnerKeepsServing;
import dev.handoff.simulation.invariant.Invariant;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.invariant.NoRestartLoop;
import dev.handoff.simulation.invariant.NoSplitBrain;
import dev.handoff.simulation.invariant.RecoversAutomatically;
import dev.handoff.simulation.invariant.SlowStartFinishes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The assumptions under which a promise of docs/handbook/guarantees.md is made. {@link ModelFaults}
 * draws only faults that meet them, so the promise's checker needs no exception.
 */
public enum FaultModel {
  /** Every fault of the catalogue. Only the invariants are checked, with their exceptions. */
  ANYTHING,
  /** Any honest faults of the node that does not serve, of the functions and of the cloud. */
  OWNER_IS_WELL,
  /** One fault of the owner at a time, while everything else works. */
  SINGLE_FAULTS,
  /** The owner fails and no node can take over. The store, the functions and the topic work. */
  NO_TAKEOVER,
  /**
   * With self-fencing or fencing, any honest faults. Those that keep a node from stopping need a
   * fence.
   */
  SELF_FENCING,
  /** Any honest faults, which all end. No operator helps. */
  PASSING_FAULTS,

  /** The monitors fail on all nodes for a long time, while the service works. */
  FAILING_MONITORS,
  /** A unit crashes or loses its node, and is slow to start and to stop on every node. */
  SLOW_UNITS;

  /** Returns a new checker of the promise that is made under these faults; empty: there is none. */
  public Optional<Invariant> promise() {
    return switch (this) {
      case ANYTHING -> Optional.empty();
      case OWNER_IS_WELL -> Optional.of(new HealthyOwnerKeepsServing());
      case SINGLE_FAULTS -> Optional.of(new DowntimeLimitAfterOneFault());
      case NO_TAKEOVER -> Optional.of(new AlertWithinThreeMinutes());
      case SELF_FENCING -> Optional.of(new NoSplitBrain());
      case PASSING_FAULTS -> Optional.of(new RecoversAutomatically());
      case SLOW_UNITS -> Optional.of(new SlowStartFinishes());
      case FAILING_MONITORS -> Optional.of(new NoRestartLoop());
    };
  }

  /** Returns the name in the manual and in the summary of a run, such as {@code no-takeover}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Creates the checkers of one cluster. The invariants hold under every model. */
  List<Invariant> checkers() {
    return Stream.concat(Invariants.all().stream(), promise().stream()).toList();
  }
}
