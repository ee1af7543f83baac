package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.JournalEntry;
import dev.handoff.events.Orders;
import dev.handoff.events.json.Json;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.NodeFaultInjector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Upgrades a cluster that version 0.1.0 has left running. Node a has leased private IPs and a
 * fenced external service, and two groups are stopped. See stored/0.1.0/running.
 */
@ParameterizedClass
@EnumSource(names = {"AWS", "OCI"})
final class UpgradeTest {

  private final RunningRelease cluster;
  private final List<Fact> disturbances = new ArrayList<>();

  UpgradeTest(Provider provider) throws IOException {
    cluster = new RunningRelease(provider);
    cluster.history.watch(
        "c",
        fact -> {
          if (fact instanceof Fact.StopBegun
              || fact instanceof Fact.ServiceChanged
              || fact instanceof Fact.MoveRequested
              || fact instanceof Fact.PowerOffRequested
              || fact instanceof Fact.Received) {
            disturbances.add(fact);
          }
        });
  }

  @AfterEach
  void nothingHasCrashed() {
    cluster.close();
    assertEquals(List.of(), cluster.history.violations());
  }

  /** A recorded beacon cannot react, so what it would read must stay the same. */
  @Test
  void theNewFunctionGivesTheOldBeaconsTheSameOrdersAndReportsNothing() {
    List<String> instructions = instructions();
    List<JournalEntry> journal = journal();

    cluster.runWithTheOldBeacons();

    assertEquals(List.of(), disturbances);
    assertEquals(instructions, instructions());
    assertEquals(journal, journal());
    assertEquals(List.of(), cluster.record().warnings());
    assertTrue(cluster.record().availabilityOf("data").isPresent(), "the function has not run");
  }

  @Test
  void theNewBeaconsStopNothingAndNothingMovesOrIsReported() {
    List<JournalEntry> journal = journal();

    cluster.upgradeTheBeacons();

    assertEquals(List.of(), disturbances);
    assertEquals(journal, journal());
    assertEquals(List.of(), cluster.record().warnings());
    assertEquals(
        List.of("proxy-ip", "haproxy", "data-ip", "postgresql", "appliance", "unbound"),
        cluster.runningOn("a"));
  }

  @Test
  void afterwardsOnlyTheDatabaseAndItsAddressAreLeased() {
    cluster.upgradeTheBeacons();

    begin("a", FaultKind.BEACON_CRASH);
    begin("b", FaultKind.BEACON_CRASH);
    cluster.pass(Duration.ofSeconds(30));

    assertEquals(List.of("proxy-ip", "haproxy", "appliance", "unbound"), cluster.runningOn("a"));
  }

  @Test
  void afterwardsTheExternalServiceFailsOverOnlyOnceItsOwnerIsFenced() {
    cluster.upgradeTheBeacons();
    List<Boolean> wasOwnerOnAtMove = new ArrayList<>();
    cluster.history.watch(
        "c",
        fact -> {
          if (fact instanceof Fact.MoveRequested move && move.group().equals("foreign")) {
            wasOwnerOnAtMove.add(cluster.machine("a").isOn());
          }
        });

    begin("a", FaultKind.PARTITION);
    cluster.pass(Duration.ofMinutes(2));

    assertEquals(List.of(false), wasOwnerOnAtMove);
    assertEquals(
        List.of("proxy-ip", "haproxy", "data-ip", "postgresql", "appliance", "unbound"),
        cluster.runningOn("b"));
  }

  private void begin(String node, FaultKind kind) {
    new NodeFaultInjector(cluster.machine(node), cluster.cloud, cluster.spec)
        .begin(new Fault(kind, cluster.queue.nowNanos(), 0, 0, 0, 1, 0));
  }

  private List<JournalEntry> journal() {
    return List.copyOf(cluster.cloud.journal("c"));
  }

  /** Returns each node's plan and orders, without the revision of the record. */
  private List<String> instructions() {
    List<String> all = new ArrayList<>();
    for (String node : cluster.machines.keySet()) {
      Orders orders = Objects.requireNonNull(cluster.mailbox(node).orders());
      all.add(Json.write(orders).replaceFirst("\"revision\":\\d+", ""));
      all.add(Json.write(Objects.requireNonNull(cluster.mailbox(node).plan())));
    }
    return all;
  }
}
