package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy that runs on both nodes, with the settings that {@code init} writes. */
class ProxyPairTest extends ScriptedCluster {

  static final String ELASTIC = "type: elastic-ip, allocation: eipalloc-1";
  private static final String PRIVATE = "type: private-ip, address: 10.0.0.50, prefix: 24";
  private static final String ROUTE =
      "type: route, destination: 192.168.100.1/32, tables: [rtb-1], loopback: true";
  private static final Place AT_B = new Place.AtNode("b");

  static final String SPEC =
      """
      cluster: c
      link: {}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {ADDRESS}
            httpd:
              type: systemd
              unit: httpd
              monitor: {tcp: 80, interval: 1s}
              stop-timeout: 2s
              runs: everywhere
              migration-threshold: 1
      """;

  /** Where the address was whenever a began to stop something. */
  private final List<Place> addressAtStop = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.StopBegun(_, String node, _) && node.equals("a")) {
      addressAtStop.add(place());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE})
  void anOwnerThatShutsDownStopsNothingBeforeItsAddressHasLeft(String address) {
    serve(address);

    fault("a", FaultKind.NODE_LEAVE);

    assertEquals(List.of(AT_B), addressAtStop.stream().distinct().toList());
    assertEquals(
        new Cause.NodeShutDown("a"), events(ClusterEvent.OwnerChanged.class).getLast().cause());
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE})
  void aShutdownDoesNotWaitIfNoNodeMayTakeOver(String address) {
    serve(address);
    operate(TestRecords.standby("b"));

    Duration untilTheStop = timeOf(() -> begin("a", FaultKind.NODE_LEAVE), () -> !runsOn("a"));

    assertTrue(untilTheStop.compareTo(Duration.ofSeconds(5)) < 0, untilTheStop::toString);
  }

  @Test
  void theGroupReturnsToANodeThatShutDownWithoutASuccessor() {
    serve(PRIVATE);
    operate(TestRecords.standby("b"));

    fault("a", FaultKind.NODE_LEAVE).run();

    assertEquals(List.of("a"), running("ip"));
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE, ROUTE})
  void aFrozenProxyLosesTheAddressWithoutAWaitForItsStop(String address) {
    serve(address);
    begin("a", FaultKind.STOP_HANGS, indexOfTheProxy());

    Duration untilTheHandover =
        timeOf(
            () -> begin("a", FaultKind.SERVICE_HANGS, indexOfTheProxy()),
            () -> "b".equals(record().group("web").destination()));

    // Three checks of a second each, the first of which begins within a second.
    assertTrue(untilTheHandover.compareTo(Duration.ofSeconds(5)) < 0, untilTheHandover::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE})
  void theReportedOutageOfAFrozenProxyIncludesItsThreeFailedChecks(String address) {
    serve(address);

    begin("a", FaultKind.SERVICE_HANGS, indexOfTheProxy());
    pass(Duration.ofMinutes(2));

    Duration detect = events(ClusterEvent.OwnerChanged.class).getLast().detect();
    assertEquals(3, detect.toSeconds(), detect::toString);
  }

  @Test
  void theReportedOutageOfAShutdownIncludesTheStopOfAnExclusiveProxy() {
    apply(boot(SPEC.replace("ADDRESS", ELASTIC).replace("runs: everywhere", "")));
    pass(Duration.ofMinutes(1));
    begin("a", FaultKind.STOP_HANGS);

    fault("a", FaultKind.NODE_LEAVE);

    Duration detect = events(ClusterEvent.OwnerChanged.class).getLast().detect();
    assertTrue(detect.toSeconds() >= 2, detect::toString);
  }

  @Test
  void theReportedOutageOfAHangThatIsRepairedInPlaceIncludesThemToo() {
    apply(boot(SPEC.replace("ADDRESS", ELASTIC).replace("threshold: 1", "threshold: 3")));
    pass(Duration.ofMinutes(1));

    fault("a", FaultKind.SERVICE_HANGS);

    Duration lasted = events(ClusterEvent.ResourceRecovered.class).getLast().lasted();
    assertTrue(lasted.toSeconds() >= 3, lasted::toString);
  }

  @Test
  void afterACrashTheAddressStaysAndTheRepairedNodeIsABackupAgain() {
    serve(ELASTIC);

    fault("a", FaultKind.SERVICE_CRASH).run();
    pass(Duration.ofMinutes(2));

    assertEquals(AT_B, place());
    assertTrue(runsOn("a"));

    begin("b", FaultKind.SERVICE_HANGS);
    pass(Duration.ofSeconds(10));

    assertEquals(new Place.AtNode("a"), place());
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE, ROUTE})
  void aRestartedProxyServesUntilTheCloudHasMovedItsAddress(String address) {
    serve(address);

    crashWhileTheCloudIsDown();
    pass(Duration.ofSeconds(10));
    Duration served = timeOf(() -> {}, () -> !answers("a"));
    cloud.faults().clear();
    pass(Duration.ofMinutes(1));

    assertEquals(Duration.ofMinutes(1), served);
    assertTrue(answers("b"));
  }

  @Test
  void aFailoverIsNotReportedAsAFailureOnAllNodes() {
    serve(PRIVATE);

    crashWhileTheCloudIsDown();
    pass(Duration.ofSeconds(20));

    assertEquals(
        List.of(),
        events(ClusterEvent.WarningRaised.class).stream()
            .filter(raised -> raised.warning().kind() == WarningKind.FAILS_EVERYWHERE)
            .toList());
  }

  @Test
  void aRestartDoesNotCallOffAFailoverToTheLastResort() {
    serve(PRIVATE);
    begin("b", FaultKind.SERVICE_CRASH, indexOfTheProxy()).run();
    pass(Duration.ofMinutes(3));

    crashWhileTheCloudIsDown();
    pass(Duration.ofSeconds(20));
    cloud.faults().clear();
    pass(Duration.ofMinutes(1));

    assertTrue(answers("b"));
  }

  @Test
  void aRestartedProxyGetsBackAnAddressThatTheSpecListsAfterIt() {
    String ip = "      ip: {ADDRESS}\n";
    apply(
        boot(
            (SPEC.replace(ip, "") + "        start-timeout: 3s\n" + ip)
                .replace("ADDRESS", PRIVATE)));
    pass(Duration.ofMinutes(2));

    Duration untilTheRestart = timeOf(this::crashWhileTheCloudIsDown, () -> runsOn("a"));
    pass(Duration.ofSeconds(20));

    assertTrue(untilTheRestart.compareTo(Duration.ofSeconds(4)) < 0, untilTheRestart::toString);
    assertTrue(answers("a"));
  }

  @Test
  void aFailoverGoesOnIfTheOldOwnerDiesBeforeTheAddressHasMoved() {
    serve(PRIVATE);
    crashWhileTheCloudIsDown();
    pass(Duration.ofSeconds(20));

    fault("a", FaultKind.NODE_CRASH);
    cloud.faults().clear();
    pass(Duration.ofMinutes(1));

    assertTrue(answers("b"));
  }

  private void crashWhileTheCloudIsDown() {
    cloud.faults().begin(new Fault(FaultKind.CLOUD_DOWN, queue.nowNanos(), 0, 0, 0, 1, 0));
    begin("a", FaultKind.SERVICE_CRASH, indexOfTheProxy()).run();
  }

  private int indexOfTheProxy() {
    return record().spec().groups().getFirst().services().stream()
        .map(Service::name)
        .toList()
        .indexOf("httpd");
  }

  /** Returns whether a client of the address gets an answer from this node. */
  private boolean answers(String node) {
    Machine machine = Objects.requireNonNull(machines.get(node));
    return place().equals(new Place.AtNode(node))
        && record().spec().groups().getFirst().services().stream()
            .allMatch(s -> machine.hasStarted(s.name()));
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 400, 700})
  void aNodeOnStandbyKeepsTheGroupIfTheOtherProxyFailsBeforeTheHandover(int millis) {
    serve(PRIVATE);
    queue.after(
        Duration.ofMillis(millis), () -> begin("b", FaultKind.SERVICE_FLAPS, indexOfTheProxy()));

    operate(TestRecords.standby("a"));

    assertEquals(List.of("a"), running("ip"));
    assertTrue(isServed());
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE})
  void aRepeatedStandbyDoesNotCancelTheReturnFromAFailedProxy(String address) {
    serve(address);
    operate(TestRecords.standby("a"));
    pass(Duration.ofSeconds(4));
    timeOf(
        () -> begin("b", FaultKind.SERVICE_AILS, indexOfTheProxy()),
        () -> "a".equals(record().group("web").destination()));

    operate(TestRecords.standby("a"));
    pass(Duration.ofMinutes(2));

    assertEquals("a", record().group("web").owner());
    assertEquals(new Place.AtNode("a"), place());
  }

  private void serve(String address) {
    apply(boot(SPEC.replace("ADDRESS", address)));
    // Otherwise the first owner is whichever node is ready first.
    pass(Duration.ofSeconds(1));
    operate(new OperatorCommand.Standby("b", true));
    pass(Duration.ofMinutes(1));
    operate(new OperatorCommand.Online("b"));
    assertEquals(List.of("a", "b"), running("httpd"));
    assertEquals(new Place.AtNode("a"), place());
  }

  private boolean runsOn(String node) {
    return Objects.requireNonNull(machines.get(node)).runs("httpd");
  }

  private Duration timeOf(Runnable cause, BooleanSupplier effect) {
    long beganNanos = queue.nowNanos();
    cause.run();
    for (int i = 0; i < 600 && !effect.getAsBoolean(); i++) {
      pass(Duration.ofMillis(100));
    }
    return Duration.ofNanos(queue.nowNanos() - beganNanos);
  }

  private Place place() {
    ClusterSpec spec = record().spec();
    return cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow());
  }

  private List<Severity> severitiesOfFailingEverywhere() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .map(ClusterEvent.WarningRaised::warning)
        .filter(warning -> warning.kind() == WarningKind.FAILS_EVERYWHERE)
        .map(Warning::severity)
        .toList();
  }

  private void crashTheLastProxy() {
    begin("a", FaultKind.SERVICE_CRASH, indexOfTheProxy()).run();
    pass(Duration.ofSeconds(30));
  }

  @Test
  void oneCrashBesideANodeOnStandbyOnlyWarns() {
    serve(ELASTIC);
    operate(TestRecords.standby("b"));

    crashTheLastProxy();

    assertEquals(List.of(Severity.WARNING), severitiesOfFailingEverywhere());
  }

  @Test
  void severalCrashesBesideANodeOnStandbyWarnOnce() {
    serve(ELASTIC);
    operate(TestRecords.standby("b"));

    crashTheLastProxy();
    crashTheLastProxy();
    crashTheLastProxy();

    assertEquals(List.of(Severity.WARNING), severitiesOfFailingEverywhere());
  }

  @Test
  void anOwnerThatCanNeitherRestartNorCheckItsProxyLosesToANodeThatPassesAgain() {
    serve(ELASTIC);
    apply(SPEC.replace("ADDRESS", ELASTIC).replace("threshold: 1", "threshold: 3"));
    fault("b", FaultKind.SERVICE_AILS).run();
    pass(Duration.ofMinutes(3));

    fault("a", FaultKind.NO_PROCESSES);

    assertEquals(AT_B, place());
  }
}
