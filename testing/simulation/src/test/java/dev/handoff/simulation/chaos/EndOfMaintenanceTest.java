package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.adoption.MaintenanceEnd;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Election;
import dev.handoff.simulation.node.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maintenance ends by adopting what an operator has moved, if that is complete and allowed. */
class EndOfMaintenanceTest extends ScriptedCluster {

  private static final String SINGLE =
      """
      cluster: c
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: private-ip, address: 10.0.1.50, prefix: 24}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}, stop-timeout: 3s}
      """;
  private static final String PROXY = SINGLE.replace("3s}", "3s, runs: everywhere}");
  private static final String PREFERS_A =
      "constraints: [{type: location, group: web, node: a, score: 5000}]\n";
  private static final String LEASED =
      "heartbeat: {interval: 2s, timeout: 20s}\nself-fencing: {after: 4s, do: stop}\n";
  private static final String WITH_DATABASE =
      """
        data:
          resources:
            db: {type: systemd, unit: db}
      constraints:
        - {type: colocation, group: web, with: data, score: INFINITY}
        - {type: order, first: data, then: web}
      """;
  private static final String OLD_COPY_WARNING =
      "maintenance is still on: its end will UNDO the manual move of web to b, unless you first stop httpd on a";

  /** The starts and stops on node b since the manual move. */
  private final List<Fact> changesOnB = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged changed && changed.node().equals("b")) {
      changesOnB.add(fact);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "link: {}\n", LEASED, LEASED + "fence: stop\n", PREFERS_A, WITH_DATABASE})
  void adoptsAMoveThatNoBeatHasReportedYet(String more) {
    beginMaintenance(SINGLE + more);
    moveManually();

    maintenance(false);

    assertAdopted();
  }

  @Test
  void adoptsWhenTheLifetimeIsOver() {
    beginMaintenance(PROXY);
    moveManually();

    operate(new OperatorCommand.Maintenance(true, new Lifetime(Duration.ofMinutes(1))));

    assertAdopted();
  }

  @Test
  void theReplyNamesTheNewOwner() {
    beginMaintenance(SINGLE);
    moveManually();

    assertEquals(
        new Operator.Reply.Done(
            "maintenance is off; web stays on b, which replaces a as its owner; a failback waits for 'handoff cleanup web'"),
        operate(OperatorCommand.Maintenance.ofDefaultLifetime(false)));
  }

  @Test
  void theFailbackWaitsForACleanupEvenAfterAReboot() {
    beginMaintenance(SINGLE + PREFERS_A);
    moveManually();
    maintenance(false);
    machine("a").powerOff("is off");
    machine("a").powerOn();
    assertAdopted();

    operate(new OperatorCommand.Cleanup("web", null));

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void theFormerOwnerStillTakesOverAfterAFailure() {
    beginMaintenance(SINGLE);
    moveManually();
    maintenance(false);

    machine("b").powerOff("is off");

    assertServedWithOwner("a");
  }

  @Test
  void anEarlierMoveToTheFormerOwnerIsWithdrawn() {
    start(SINGLE);
    operate(TestRecords.move("web", "a", null));
    maintenance(true);
    moveManually();

    maintenance(false);

    assertAdopted();
    assertEquals(List.of(), record().constraints());
  }

  @Test
  void adoptsFromAnOwnerThatHasShutDownWithItsServicesStopped() {
    beginMaintenance(PROXY);
    moveManually();
    machine("a").leave();
    pass(Duration.ofSeconds(30));

    maintenance(false);

    assertAdopted();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotAdoptOnANodeThatIsBannedOrOnStandby(boolean banned) {
    beginMaintenance(SINGLE);
    operate(banned ? TestRecords.ban("web", "b", null) : TestRecords.standby("b"));
    moveManually();

    maintenance(false);

    assertServedWithOwner("a");
    assertFalse(hasAdopted());
  }

  @Test
  void anAddressReturnsToThePrimaryThatItFollows() {
    ClusterSpec spec = boot(PROXY + "    follows: {http: 'http://127.0.0.1:8008/primary'}\n");
    Election.start(queue, spec, List.copyOf(machines.values()));
    apply(spec);
    assertServedWithOwner("a");
    maintenance(true);
    moveManually();

    Operator.Reply reply = operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));

    assertServedWithOwner("a");
    assertEquals(
        new Operator.Reply.Done(
            "maintenance is off; web is restored on its owner a, because no other eligible node is known to have its addresses and to be the only one that runs it"),
        reply);
  }

  @Test
  void theOutsideCheckOfASickFormerOwnerDoesNotUndoTheMove() {
    apply(boot(PROXY + "    outside-check: {tcp: 80}\nlink: {}\n"));
    assertServedWithOwner("a");
    fault("a", FaultKind.PORT_BLOCKED);
    fault("a", FaultKind.DROPS_CLIENTS);
    maintenance(true);
    moveManually();

    maintenance(false);

    assertAdopted();
  }

  @Test
  void doesNotAdoptASecondCopy() {
    beginMaintenance(SINGLE);
    serveOnB();

    maintenance(false);

    assertServedWithOwner("a");
    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void warnsBeforehandThatARunningOldCopyUndoesTheMove() {
    beginMaintenance(SINGLE);
    serveOnB();

    assertEquals(List.of(OLD_COPY_WARNING), warningsAfterAMinute());
  }

  @Test
  void warnsOfAnOldCopyThatHangs() {
    beginMaintenance(SINGLE);
    begin("a", FaultKind.SERVICE_HANGS, services().size() - 1);
    serveOnB();

    assertEquals(List.of(OLD_COPY_WARNING), warningsAfterAMinute());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", runs: everywhere"})
  void doesNotWarnOfACompleteMove(String runs) {
    beginMaintenance(SINGLE.replace("3s}", "3s" + runs + "}"));
    moveManually();

    assertEquals(List.of(), warningsAfterAMinute());
  }

  private List<String> warningsAfterAMinute() {
    pass(Duration.ofMinutes(1));
    return MaintenanceEnd.findMovesItWouldUndo(
            record(), Liveness.judge(evidence()), Map.of("ip", new Place.AtNode("b")))
        .map(Warning::describe)
        .toList();
  }

  @Test
  void anUnreachableOwnerGetsAnOrdinaryFailover() {
    beginMaintenance(SINGLE);
    moveManually();
    fault("a", FaultKind.PARTITION);

    maintenance(false);

    assertServedWithOwner("b");
    assertFalse(hasAdopted());
  }

  @Test
  void waitsForACloudThatDoesNotAnswer() {
    beginMaintenance(PROXY);
    moveManually();
    Fault outage = beginCloudOutage();

    maintenance(false);
    pass(Duration.ofMinutes(3));
    cloud.faults().end(outage);

    assertAdopted();
  }

  @Test
  void theWaitForTheCloudIsLimited() {
    beginMaintenance(PROXY);
    moveManually();
    beginCloudOutage();

    maintenance(false);
    pass(Duration.ofMinutes(17));

    assertFalse(record().maintenance());
  }

  @Test
  void aStoppedServiceDoesNotWaitForTheCloud() {
    beginMaintenance(PROXY);
    serveOnB();
    stopOnA(1);
    beginCloudOutage();

    maintenance(false);

    assertEquals(List.of("a", "b"), running("httpd"));
  }

  private void beginMaintenance(String spec) {
    apply(boot(spec));
    assertServedWithOwner("a");
    maintenance(true);
  }

  /** Moves everything to node b, but leaves the private IP on the interface of node a. */
  private void moveManually() {
    for (Service service : services()) {
      if (service.kind() instanceof ServiceType.Systemd && service.runs() == Service.Runs.ACTIVE) {
        stopOnA(services().indexOf(service));
      }
    }
    serveOnB();
  }

  private void stopOnA(int service) {
    begin("a", FaultKind.SERVICE_CRASH, service).run();
  }

  private void serveOnB() {
    record().spec().addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-2"));
    services().forEach(machine("b")::runsAlready);
    changesOnB.clear();
  }

  private Fault beginCloudOutage() {
    var outage =
        new Fault(
            FaultKind.CLOUD_DOWN, queue.nowNanos(), Duration.ofHours(1).toNanos(), 0, 0, 1, 0);
    history.emit(new Fact.FaultBegan("c", outage, outage.kind().phrase()));
    cloud.faults().begin(outage);
    return outage;
  }

  private void assertAdopted() {
    assertServedWithOwner("b");
    assertTrue(hasAdopted());
    assertEquals(List.of(), changesOnB);
  }

  private void assertServedWithOwner(String node) {
    pass(Duration.ofMinutes(5));
    assertEquals(node, record().group("web").owner());
    assertTrue(isServed());
  }

  private boolean hasAdopted() {
    return events(ClusterEvent.OwnerChanged.class).stream()
        .anyMatch(changed -> changed.cause() instanceof Cause.Adopted);
  }

  private List<Service> services() {
    return record().spec().groups().stream().flatMap(group -> group.services().stream()).toList();
  }

  private Machine machine(String node) {
    return Objects.requireNonNull(machines.get(node));
  }
}
