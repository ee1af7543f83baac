package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.Provider;
import java.util.List;
import java.util.Set;

/**
 * A scenario: the clusters and faults that one seed determines.
 *
 * @param provider the simulated cloud
 * @param specs of its clusters
 * @param faults in the order of their time
 * @param safetyNanos how long faults go on, in nanoseconds
 * @param lost nodes that never come back, as {@code cluster/node}
 * @param repaired whether, when faults have stopped, an operator also cleans up after them
 * @param model the assumptions that the faults meet
 */
public record ChaosScenario(
    long seed,
    Provider provider,
    List<ClusterSpec> specs,
    List<Fault> faults,
    long safetyNanos,
    Set<String> lost,
    boolean repaired,
    FaultModel model) {

  public ChaosScenario {
    specs = List.copyOf(specs);
    faults = List.copyOf(faults);
  }

  /** Creates a scenario whose faults meet no assumptions. */
  public ChaosScenario(
      long seed,
      Provider provider,
      List<ClusterSpec> specs,
      List<Fault> faults,
      long safetyNanos,
      Set<String> lost,
      boolean repaired) {
    this(seed, provider, specs, faults, safetyNanos, lost, repaired, FaultModel.ANYTHING);
  }

  /** Returns a copy with other faults. */
  ChaosScenario with(List<Fault> others) {
    return new ChaosScenario(seed, provider, specs, others, safetyNanos, lost, repaired, model);
  }

  /** Returns a copy with other clusters. */
  ChaosScenario withSpecs(List<ClusterSpec> others) {
    return new ChaosScenario(seed, provider, others, faults, safetyNanos, lost, repaired, model);
  }

  /** Returns a copy with other permanently lost nodes. */
  ChaosScenario withLost(Set<String> others) {
    return new ChaosScenario(seed, provider, specs, faults, safetyNanos, others, repaired, model);
  }

  /** Returns a copy with another length of the safety phase. */
  ChaosScenario withSafetyNanos(long nanos) {
    return new ChaosScenario(seed, provider, specs, faults, nanos, lost, repaired, model);
  }

  /** Returns a copy with or without an operator who cleans up. */
  ChaosScenario withRepaired(boolean byOperator) {
    return new ChaosScenario(seed, provider, specs, faults, safetyNanos, lost, byOperator, model);
  }
}
