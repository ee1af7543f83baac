package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.memory.MemoryClusterStore;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Invariants;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The checks that the simulation makes itself: for crashes, and for convergence. */
class SimulationTest {

  private static final String YAML =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}}
      groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}}
      """;
  private static final ClusterSpec SPEC = ((SpecResult.Valid) SpecReader.read("spec", YAML)).spec();

  /** When the faults stop. Convergence is checked every minute from then on. */
  private static final Duration HEALED = Duration.ofMinutes(5);

  @Test
  void healthyClusterViolatesNothing() {
    assertEquals(List.of(), Simulation.run(scenario(), ports -> ports).violations());
  }

  @Test
  void clusterThatNeverConvergesIsReported() {
    Result result =
        Simulation.run(scenario(), from(HEALED.minusMinutes(2), SimulationTest::loseAddress));

    assertReported(result, Invariants.ACTIVE_IN_TIME, "after PT");
  }

  @Test
  void clusterThatDivergesAgainIsReported() {
    Result result =
        Simulation.run(scenario(), from(HEALED.plusSeconds(90), SimulationTest::loseAddress));

    assertReported(result, Invariants.ACTIVE_IN_TIME, "converged, then diverged");
  }

  @Test
  void exceptionInAFunctionIsReported() {
    UnaryOperator<Ports> crash =
        _ -> {
          throw new IllegalStateException("planted");
        };

    assertReported(
        Simulation.run(scenario(), from(HEALED.plusSeconds(90), crash)),
        Invariants.NOTHING_CRASHES,
        "planted");
  }

  @Test
  void exceptionOutsideAFunctionIsReported() {
    Fault ofUnknownCluster = new Fault(FaultKind.CUT, 0, 1, 7, 0, 1, 0);

    Result result = new Chaos(Set.of(), 1).simulate(scenario(ofUnknownCluster), false);

    assertReported(result, Invariants.NOTHING_CRASHES, "IndexOutOfBounds");
  }

  private static ChaosScenario scenario(Fault... faults) {
    return new ChaosScenario(
        1, Provider.AWS, List.of(SPEC), List.of(faults), HEALED.toNanos(), Set.of(), false);
  }

  private static UnaryOperator<Ports> from(Duration time, UnaryOperator<Ports> change) {
    return ports -> ports.time().nanos() < time.toNanos() ? ports : change.apply(ports);
  }

  /** Releases the address, and hides the cluster so that the function does not move it back. */
  private static Ports loseAddress(Ports ports) {
    ports.addresses().release(SPEC, SPEC.addresses().toList(), () -> true);
    return Ports.withoutPools(
        new MemoryClusterStore(),
        ports.channel(),
        ports.addresses(),
        ports.journal(),
        ports.notifier(),
        ports.fence(),
        ports.time());
  }

  private static void assertReported(Result result, String invariant, String text) {
    assertTrue(
        result.violations().stream()
            .anyMatch(v -> v.invariant().equals(invariant) && v.message().contains(text)),
        result.violations()::toString);
  }
}
