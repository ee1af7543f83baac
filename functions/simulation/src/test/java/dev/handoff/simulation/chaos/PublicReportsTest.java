package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.Operator;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.yaml.SpecReader;
import dev.handoff.events.yaml.SpecResult;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.promise.Fact;
import dev.handoff.simulation.promise.History;
import dev.handoff.simulation.promise.Invariants;
import dev.handoff.simulation.promise.Truth;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Situations from the bug trackers of other failover tools, with the real controller and the real
 * beacon loop in virtual time. The safety invariants are checked throughout.
 */
class PublicReportsTest {

  private static final String SPEC =
      """
      cluster: c
      beat: {interval: 2s, timeout: 15s}
      isolation: {after: 5s, do: ISOLATION}
      defaults: {resource-stickiness: INFINITY}
      nodes: {a: {}, b: {}}
      groups:
        web: {resources: {httpd: {type: systemd, unit: httpd, stop-timeout: 2s}}}
        vpn: {resources: {tunnel: {type: systemd, unit: tunnel, stop-timeout: 2s}}}
      probes: {ping: {type: ping, hosts: [192.168.0.1]}}
      constraints:
        - {type: location, group: web, node: a, score: 100}
        - {type: location, group: web, rule: "not defined ping or ping < 1", score: -INFINITY}
        - {type: colocation, group: vpn, with: web, score: INFINITY}
      """;

  private final EventQueue queue = new EventQueue();
  private final History history = new History(queue, false, Invariants::all);
  private final SeededRandom random = new SeededRandom(1);
  private final Map<String, Machine> machines = new TreeMap<>();
  private final Cloud cloud =
      new Cloud(
          Provider.AWS,
          queue,
          new ActiveFaults(),
          history,
          new PowerSwitch(Map.of("c", machines), queue, random, Set.of()),
          false);
  private final Functions functions = new Functions(cloud, random, ports -> ports);

  /** Reported as keepalived issue 1371. */
  @Test
  void groupReturnsWhenItsProbeRecoversOnAnyNode() {
    serveOnA("stop");

    fault("a", FaultKind.GATEWAY_LOST);
    Runnable end = fault("b", FaultKind.GATEWAY_LOST);
    assertEquals(List.of(), running("httpd"));
    end.run();

    assertEquals(List.of("b"), running("httpd"));
  }

  /** Reported as keepalived issue 1532. */
  @Test
  void colocatedGroupsReturnTogether() {
    serveOnA("stop");

    fault("b", FaultKind.NODE_CRASH);
    Runnable end = fault("a", FaultKind.GATEWAY_LOST);
    assertEquals(List.of(), running("tunnel"));
    end.run();

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(List.of("a"), running("tunnel"));
  }

  /** Reported as keepalived issue 2379. */
  @Test
  void stickinessDoesNotKeepAGroupOnAFailedNode() {
    serveOnA("stop");

    fault("a", FaultKind.START_FAILS);
    fault("a", FaultKind.SERVICE_CRASH);

    assertEquals(List.of("b"), running("httpd"));
  }

  /** Reported as keepalived issue 2032. */
  @Test
  void rebootedNodeDoesNotTakeAStickyGroupBack() {
    serveOnA("stop");

    fault("a", FaultKind.NODE_LEAVE).run();

    assertEquals(List.of("b"), running("httpd"));
  }

  /** Reported as keepalived issue 2174 and kube-vip issue 1385. */
  @Test
  void reconnectedNodeGivesTheGroupUp() {
    serveOnA("ignore");

    fault("a", FaultKind.CUT).run();

    assertEquals(List.of("b"), running("httpd"));
  }

  /** Reported as kube-keepalived-vip issue 65. */
  @Test
  void restartedBeaconStopsWhatItsKilledPredecessorLeft() {
    serveOnA("stop");

    fault("a", FaultKind.BEACON_CRASH).run();

    assertEquals(List.of("b"), running("httpd"));
  }

  /** Reported as Patroni issue 2919. */
  @Test
  void rebootInMaintenanceChangesNoRole() {
    serveOnA("stop");

    maintenance(true);
    fault("a", FaultKind.NODE_CRASH).run();
    assertEquals(List.of(), running("httpd"));
    maintenance(false);

    assertEquals(List.of("a"), running("httpd"));
  }

  /** Reported as Patroni issue 1406. */
  @Test
  void maintenanceIsInForceOnTheNodesWhenTheCommandReturns() {
    serveOnA("stop");

    maintenance(true);

    Machine owner = Objects.requireNonNull(machines.get("a"));
    assertTrue(owner.hasUnmanagedGroup());
    fault("a", FaultKind.SERVICE_CRASH);
    assertEquals(List.of(), running("httpd"));
  }

  /** Reported as Patroni pull request 668. */
  @Test
  void lossOfTheStoreInMaintenanceRebootsNoNode() {
    serveOnA("reboot");

    maintenance(true);
    fault("a", FaultKind.CUT);

    assertEquals(List.of("a"), running("httpd"));
  }

  /** Reported as Patroni pull request 2776. */
  @Test
  void switchByHandInMaintenanceEndsWithOneInstance() {
    serveOnA("stop");

    maintenance(true);
    fault("a", FaultKind.SERVICE_CRASH);
    fault("b", FaultKind.FOREIGN_START);
    assertEquals(List.of("b"), running("httpd"));
    maintenance(false);

    assertEquals(List.of("a"), running("httpd"));
  }

  /** needrestart does this after every update of a library. */
  @Test
  void restartOfTheBeaconMovesNothingWhileItsProbeIsStillRunning() {
    serveOnA("stop");
    long before = history.tally().failovers();
    Fault crash = new Fault(FaultKind.BEACON_CRASH, 0, 0, 0, 0, 1, 0);

    for (int i = 0; i < 20; i++) {
      injector("a").begin(crash);
      injector("a").end(crash);
      pass(Duration.ofMinutes(1));
    }

    assertEquals(before, history.tally().failovers());
  }

  @AfterEach
  void noInvariantIsBroken() {
    functions.end();
    assertEquals(List.of(), history.violations());
  }

  private void serveOnA(String isolation) {
    SpecResult read = SpecReader.read("spec", SPEC.replace("ISOLATION", isolation));
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
    history.add(new Truth(spec));
    for (String node : List.of("a", "b")) {
      machines.put(node, new Machine(cloud, "c", node, random.fork(node), functions));
    }
    machines.values().forEach(Machine::powerOn);
    functions.operate("c", new OperatorCommand.Apply(spec), _ -> {});
    functions.schedule("c");
    assertEquals(List.of("a"), running("httpd"));
  }

  /** Returns as soon as the operator has the reply. */
  private void maintenance(boolean on) {
    List<Operator.Reply> replies = new ArrayList<>();
    functions.operate("c", new OperatorCommand.Maintenance(on), replies::add);
    while (replies.isEmpty()) {
      pass(Duration.ofMillis(10));
    }
  }

  /** Begins a fault of a node or of its httpd, lets it take effect, and returns what ends it. */
  private Runnable fault(String node, FaultKind kind) {
    Fault fault = new Fault(kind, queue.now(), 0, 0, 0, 1, 0);
    NodeFaultInjector injector = injector(node);
    history.emit(new Fact.FaultBegan("c", fault, kind.phrase()));
    injector.begin(fault);
    pass(Duration.ofMinutes(2));
    return () -> injector.end(fault);
  }

  /** Returns the nodes that run a service two minutes from now. */
  private List<String> running(String service) {
    pass(Duration.ofMinutes(2));
    return machines.values().stream().filter(m -> m.runs(service)).map(Machine::name).toList();
  }

  private void pass(Duration time) {
    queue.runUntil(queue.now() + time.toNanos());
  }

  private NodeFaultInjector injector(String node) {
    return new NodeFaultInjector(
        Objects.requireNonNull(machines.get(node)), cloud, history.truth("c").spec());
  }
}
