package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.serving.ServiceStatus.State;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.port.Cloud;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator takes a group from an owner that drops its clients, or whose start hangs. */
class LeaveSickOwnerTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      link: {}
      groups:
        web:
          outside-check: {tcp: 80, on-fail: alert}
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd:
              type: systemd
              unit: httpd
              monitor: {tcp: 80, interval: 1s}
              runs: everywhere
              migration-threshold: 1
      """;

  private static final OperatorCommand MOVE_TO_B = TestRecords.move("web", "b", null);
  private static final OperatorCommand CLEANUP = new OperatorCommand.Cleanup("web", null);

  @Test
  void aCleanupDoesNotMakeTheGroupCountAsServed() {
    blockTheOwnerBothWays(SPEC);

    operate(CLEANUP);
    pass(Duration.ofSeconds(2));

    assertEquals(State.NOT_SERVED, shownState());
  }

  @Test
  void theFailedCheckOutlastsAMaintenance() {
    blockTheOwnerBothWays(SPEC);

    maintenance(true);
    pass(Duration.ofMinutes(1));
    State during = shownState();
    maintenance(false);
    pass(Duration.ofSeconds(4));

    assertEquals(List.of(State.UNKNOWN, State.NOT_SERVED), List.of(during, shownState()));
  }

  @Test
  void theSickNodesReportAboutTheNewOwnerOnlyCastsDoubt() {
    blockTheOwnerBothWays(SPEC);

    operate(MOVE_TO_B);
    pass(Duration.ofMinutes(3));

    assertEquals(State.UNKNOWN, shownState());
  }

  @Test
  void aCleanupAfterTheMoveDoesNotSendTheGroupBack() {
    blockTheOwnerBothWays(SPEC.replace("runs: everywhere", "start-timeout: 20s"));
    operate(TestRecords.move("web", null, null));
    pass(Duration.ofMinutes(1));

    operate(CLEANUP);
    pass(Duration.ofMinutes(5));

    assertEquals("b", record().group("web").owner());
  }

  @Test
  void afterAnAutomaticMoveTheSickNodeGetsTheGroupBackNeitherByACleanupNorByACrash() {
    blockTheOwnerBothWays(
        SPEC.replace(", on-fail: alert", "").replace("runs: everywhere", "start-timeout: 20s"));
    assertEquals(State.UNKNOWN, shownState());

    operate(CLEANUP);
    fault("b", FaultKind.SERVICE_CRASH);

    assertEquals(
        List.of("a", "b"),
        events(ClusterEvent.OwnerChanged.class).stream()
            .map(ClusterEvent.OwnerChanged::to)
            .toList());
  }

  @Test
  void laterCrashesDoNotSendTheGroupBack() {
    leaveTheBlockedOwner(SPEC);

    fault("b", FaultKind.SERVICE_CRASH);
    fault("b", FaultKind.SERVICE_CRASH);

    assertEquals("b", record().group("web").owner());
  }

  @Test
  void aLaterOutagePagesAgain() {
    leaveTheBlockedOwner(SPEC);

    fault("b", FaultKind.NODE_CRASH);

    assertEquals(
        2,
        events(ClusterEvent.WarningRaised.class).stream()
            .filter(raised -> raised.warning().kind() == WarningKind.GROUP_DOWN)
            .count());
  }

  @Test
  void aFailbackWaitsUntilTheSickNodeReachesTheOwner() {
    leaveTheBlockedOwner(
        SPEC.replace("runs: everywhere", "start-timeout: 20s")
            + "constraints: [{type: location, group: web, node: a, score: 500}]");

    operate(CLEANUP);
    operate(new OperatorCommand.Clear("web", null));

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void aDeadThirdNodeDoesNotPreventTheAdoptionOfAProxy() {
    apply(boot(SPEC.replace("eni-2}", "eni-2}, c: {instance: i-3, interface: eni-3}")));
    pass(Duration.ofMinutes(2));
    fault("c", FaultKind.NODE_CRASH);
    maintenance(true);
    record().spec().addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-2"));

    maintenance(false);
    pass(Duration.ofMinutes(2));

    assertEquals("b", record().group("web").owner());
  }

  @Test
  void aColocatedGroupLeavesToo() {
    blockTheOwnerBothWays(
        SPEC
            + """
              mail:
                outside-check: {tcp: 25, on-fail: alert}
                resources:
                  mx: {type: elastic-ip, allocation: eipalloc-2, private-ip: {a: 10.0.1.11, b: 10.0.2.11}}
                  smtp: {type: systemd, unit: smtp, runs: everywhere}
            constraints: [{type: colocation, group: mail, with: web, score: INFINITY}]
            """);

    operate(MOVE_TO_B);
    pass(Duration.ofMinutes(5));

    assertEquals("b", record().group("web").owner());
    assertEquals("b", record().group("mail").owner());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "a")
  void aMoveRedirectsAStartThatHangs(@Nullable String target) {
    moveIntoAHangingStart();

    operate(TestRecords.move("web", target, null));
    pass(Duration.ofSeconds(5));

    assertEquals("a", record().group("web").owner());
  }

  @Test
  void maintenanceIsAcceptedOnceAHandoverHasPaged() {
    moveIntoAHangingStart();

    maintenance(true);
    boolean beforeThePage = record().maintenance();
    pass(Duration.ofMinutes(1));
    maintenance(true);

    assertEquals(List.of(false, true), List.of(beforeThePage, record().maintenance()));
  }

  private void blockTheOwnerBothWays(String yaml) {
    apply(boot(yaml));
    pass(Duration.ofMinutes(2));
    begin("a", FaultKind.DROPS_CLIENTS);
    fault("a", FaultKind.PORT_BLOCKED);
  }

  private void leaveTheBlockedOwner(String yaml) {
    blockTheOwnerBothWays(yaml);
    operate(MOVE_TO_B);
    pass(Duration.ofMinutes(3));
  }

  private void moveIntoAHangingStart() {
    start(SPEC.replace("runs: everywhere", "start-timeout: 5m"));
    begin("b", FaultKind.START_HANGS);
    operate(MOVE_TO_B);
    pass(Duration.ofSeconds(30));
  }

  private State shownState() {
    return new Serving(record(), readings(), Map.of(), Cloud.BEGINNING.plusNanos(queue.nowNanos()))
        .statusOf(record().spec().groups().getFirst())
        .state();
  }
}
