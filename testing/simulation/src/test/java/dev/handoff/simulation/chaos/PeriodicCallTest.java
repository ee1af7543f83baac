package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.History;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * On Oracle Cloud, the nodes' periodic calls are the schedule. They go on while the nodes send
 * urgent beats about a dead peer.
 */
class PeriodicCallTest {

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 12s}
      nodes:
        a: {instance: ocid1.instance.oc1..a, interface: ocid1.vnic.oc1..a}
        b: {instance: ocid1.instance.oc1..b, interface: ocid1.vnic.oc1..b}
        c: {instance: ocid1.instance.oc1..c, interface: ocid1.vnic.oc1..c}
        d: {instance: ocid1.instance.oc1..d, interface: ocid1.vnic.oc1..d}
      groups:
        web: {resources: {ip: {type: private-ip, address: 10.0.0.5}}}
      constraints: [{type: location, group: web, node: a, score: 100}]
      """;

  @Test
  void anAddressThatStraysIsFoundWhileTwoBackupsAreDead() {
    Fault stray = new Fault(FaultKind.ADDRESS_STRAYS, 2 * MINUTE_NANOS, 0, 0, 0, 1, 0);

    long foundNanos = firstLine("DriftFound", crash(2), crash(3), stray);

    assertTrue(foundNanos < 3 * MINUTE_NANOS, () -> Duration.ofNanos(foundNanos).toString());
  }

  /** Node b watches only c and d. */
  @Test
  void anOwnerWhoseWatchersDieWithItIsReplacedAfterOneCall() {
    long begunNanos = firstLine("from=a, to=b", crash(0), crash(2), crash(3));

    assertTrue(begunNanos < 2.5 * MINUTE_NANOS, () -> Duration.ofNanos(begunNanos).toString());
  }

  private static Fault crash(int node) {
    return new Fault(FaultKind.NODE_CRASH, MINUTE_NANOS, 4 * MINUTE_NANOS, 0, node, 1, 0);
  }

  /** Returns the time of the first line of the timeline that has these words. */
  private static long firstLine(String message, Fault... faults) {
    SpecResult read = SpecReader.read("spec", SPEC);
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
    ChaosScenario scenario =
        new ChaosScenario(
            1, Provider.OCI, List.of(spec), List.of(faults), 5 * MINUTE_NANOS, Set.of(), false);
    Result result = new Chaos(Provider.OCI, Set.of(), 1).simulate(scenario, true);
    assertEquals(List.of(), result.violations());
    return result.lines().stream()
        .filter(line -> line.message().contains(message))
        .mapToLong(History.Line::atNanos)
        .findFirst()
        .orElseThrow();
  }
}
