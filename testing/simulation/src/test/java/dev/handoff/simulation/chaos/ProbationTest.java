package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The healthy owner a gives its group away, and a patch has broken its successor b. */
final class ProbationTest extends ScriptedCluster {

  private static final OperatorCommand STANDBY = TestRecords.standby("a");
  private static final String PAIR =
      """
      cluster: c
      link: {}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd], monitor: {tcp: 80, interval: 1s}}
      """;
  private static final String TRIO =
      PAIR.replace("groups:", "  c: {instance: i-3, interface: eni-3}\ngroups:");

  /** Returns as soon as b has begun to serve. */
  private void handOver() {
    operate(STANDBY);
    while (!"b".equals(events(ClusterEvent.OwnerChanged.class).getLast().to())) {
      pass(Duration.ofMillis(100));
    }
  }

  @Test
  void theProbationOfAHealthySuccessorEndsSoonAfterTenSeconds() {
    start(PAIR);
    handOver();

    pass(Duration.ofSeconds(9));
    assertTrue(record().hasActiveProbation());
    pass(Duration.ofSeconds(4));

    assertNull(record().group("web").probation());
  }

  @Test
  void aHealthySuccessorKeepsTheGroup() {
    start(PAIR);
    handOver();

    pass(Duration.ofMinutes(2));

    assertEquals(List.of("b"), running("httpd"));
  }

  @ParameterizedTest
  @EnumSource(names = {"START_FAILS", "START_HANGS"})
  void aGroupThatCannotStartReturnsAndStays(FaultKind fault) {
    start(PAIR);
    begin("b", fault);

    operate(STANDBY);
    pass(Duration.ofHours(1));

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(3, events(ClusterEvent.HandoverBegun.class).size());
    assertTrue(failure().startsWith("httpd failed on b"), this::failure);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVICE_CRASH", "SERVICE_HANGS", "NODE_CRASH", "NODE_LEAVE"})
  void aGroupReturnsIfItsNewOwnerFailsWithinTenSeconds(FaultKind fault) {
    start(PAIR);
    handOver();
    pass(Duration.ofSeconds(6));

    begin("b", fault);
    pass(Duration.ofSeconds(45));

    assertTrue(isServed());
    assertEquals(List.of("a"), running("httpd"));
  }

  @ParameterizedTest
  @ValueSource(ints = {11, 30})
  void afterTenSecondsNothingReturns(int seconds) {
    start(PAIR);
    handOver();
    pass(Duration.ofSeconds(seconds));

    begin("b", FaultKind.SERVICE_AILS);

    assertFalse(running("httpd").contains("a"));
  }

  @Test
  void aReturningProgramStartsOnlyOnceItHasItsAddress() {
    start(PAIR);
    handOver();

    begin("b", FaultKind.SERVICE_CRASH);
    while (!Objects.requireNonNull(machines.get("a")).runs("httpd")) {
      pass(Duration.ofMillis(10));
    }

    var back = assertInstanceOf(Phase.Starting.class, record().group("web").phase());
    assertInstanceOf(Cause.TakeoverFailed.class, back.handover().cause());
  }

  @Test
  void aGroupReturnsIfItsNewOwnerDropsTheClients() {
    start(PAIR + "    outside-check: {tcp: 80}\n");
    begin("b", FaultKind.DROPS_CLIENTS);

    operate(STANDBY);

    assertEquals(List.of("a"), running("httpd"));
    assertTrue(failure().contains("outside-check"));
  }

  @Test
  void aNewOwnerThatHasDiedUnnoticedHasNotServedForTenSeconds() {
    start(PAIR.replace("link: {}", "heartbeat: {interval: 2s, timeout: 20s}"));
    handOver();
    pass(Duration.ofSeconds(6));

    begin("b", FaultKind.NODE_CRASH);

    assertEquals(List.of("a"), running("httpd"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void aNewOwnerThatRebootsIsABackupAgainWhetherOrNotItWasMissed(int secondsOff) {
    start(PAIR.replace("link: {}", "defaults: {when-all-fail: stop, failure-timeout: 0s}"));
    handOver();
    Runnable boot = begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(secondsOff));
    boot.run();
    assertEquals(List.of("a"), running("httpd"));

    begin("a", FaultKind.NODE_CRASH);
    assertEquals(List.of("b"), running("httpd"));
  }

  /** Pacemaker, whose defaults these are, holds nothing against a node that has rejoined. */
  @ParameterizedTest
  @EnumSource(names = {"NODE_PAUSE", "PARTITION"})
  void aNewOwnerThatWasOnlyUnreachableTakesOverWhenTheOwnerDiesLater(FaultKind fault) {
    start(PAIR.replace("link: {}", "defaults: {when-all-fail: stop, failure-timeout: 0s}"));
    handOver();
    fault("b", fault).run();
    assertEquals(List.of("a"), running("httpd"));

    begin("a", FaultKind.NODE_CRASH);

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void nothingFailsBackToANewOwnerThatWasUnreachable() {
    start(PAIR);
    handOver();
    fault("b", FaultKind.PARTITION).run();

    apply(PAIR + "constraints:\n  - {type: location, group: web, node: b, score: INFINITY}\n");
    pass(Duration.ofHours(2));

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void aQuickRebootIsRolledBackEvenToANodeThatWouldLoseATie() {
    start(PAIR.replace("link: {}", ""));
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(2));
    operate(TestRecords.move("web", "a", null));
    while (!"a".equals(events(ClusterEvent.OwnerChanged.class).getLast().to())) {
      pass(Duration.ofMillis(100));
    }
    begin("a", FaultKind.NODE_REBOOT);

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void anotherNodeComesBeforeTheOneOnStandby() {
    start(TRIO);
    handOver();

    begin("b", FaultKind.SERVICE_CRASH);

    assertEquals(List.of("c"), running("httpd"));
  }

  @Test
  void theGroupReturnsWhenEveryOtherNodeHasFailed() {
    start(TRIO);
    begin("b", FaultKind.START_FAILS);
    begin("c", FaultKind.START_FAILS);

    operate(STANDBY);

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void theGroupReturnsIfEachPreferredNodeFreezesAsSoonAsItServes() {
    start(TRIO);
    freezeWheneverServing("b");
    freezeWheneverServing("c");

    apply(
        TRIO
            + """
            constraints:
              - {type: location, group: web, node: b, score: 2000}
              - {type: location, group: web, node: c, score: 1000}
            """);
    pass(Duration.ofMinutes(20));

    assertEquals(
        List.of("a", "b", "c", "a"),
        events(ClusterEvent.HandoverBegun.class).stream()
            .map(ClusterEvent.HandoverBegun::to)
            .toList());
  }

  @Test
  void theFailureOfASecondSuccessorDoesNotShortenTheBanOfTheFirst() {
    start(TRIO);
    begin("b", FaultKind.START_FAILS);
    freezeWheneverServing("c");

    operate(STANDBY);

    assertEquals(List.of("a"), running("httpd"));
    assertTrue(record().constraints().stream().anyMatch(ban -> ban.isFailedStartOn("b")));
  }

  private void freezeWheneverServing(String node) {
    Assignment web = record().group("web");
    boolean serves = node.equals(web.owner()) && web.phase().handoverUnderWay() == null;
    if (serves) {
      queue.after(Duration.ofSeconds(5), begin(node, FaultKind.NODE_FREEZE));
    }
    queue.after(Duration.ofMillis(serves ? 8000 : 200), () -> freezeWheneverServing(node));
  }

  @Test
  void aSecondSuccessorThatTheCloudOnceRefusedTakesOverWhenTheOwnerDiesLater() {
    start(TRIO.replace("link: {}", "defaults: {when-all-fail: stop, failure-timeout: 0s}"));
    begin("b", FaultKind.START_FAILS);
    Fault refusal = new Fault(FaultKind.CLOUD_REFUSES, queue.nowNanos(), 0, 0, 0, 1, 0);
    history.emit(new Fact.FaultBegan("c", refusal, "the cloud refuses moves to c"));
    cloud.addresses().forbid("eni-3");
    operate(STANDBY);
    assertEquals(List.of("a"), running("httpd"));
    cloud.addresses().permit("eni-3");

    begin("a", FaultKind.NODE_CRASH);

    assertEquals(List.of("c"), running("httpd"));
  }

  @Test
  void nothingReturnsToABannedNode() {
    start(PAIR);
    handOver();
    operate(TestRecords.ban("web", "a", null));

    begin("b", FaultKind.SERVICE_AILS);

    assertFalse(running("httpd").contains("a"));
  }

  @Test
  void nothingReturnsToANodeThatHasShutDownSince() {
    start(PAIR);
    handOver();
    Runnable boot = begin("a", FaultKind.NODE_LEAVE);
    pass(Duration.ofSeconds(1));

    fault("b", FaultKind.SERVICE_AILS);
    boot.run();

    assertFalse(running("httpd").contains("a"));
  }

  @Test
  void aGroupThatWasLeftStoppedStaysSo() {
    start(PAIR);
    fault("b", FaultKind.NODE_CRASH);

    operate(STANDBY.withConsent());

    assertEquals(List.of(), running("httpd"));
  }

  @Test
  void aStandbyCanBeRepeatedAfterTheRepair() {
    start(PAIR);
    Runnable repair = begin("b", FaultKind.START_FAILS);
    operate(STANDBY);
    pass(Duration.ofMinutes(2));
    repair.run();

    operate(new OperatorCommand.Cleanup("web", null));
    operate(STANDBY);

    assertEquals(List.of("b"), running("httpd"));
    assertNull(record().group("web").probation());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: colocation, group: web, with: db, score: INFINITY}",
        "{type: colocation, group: db, with: web, score: INFINITY}",
        "{type: order, first: db, then: web}",
        "{type: order, first: web, then: db}"
      })
  void aGroupThatIsTiedToOneThatReturnsStaysServed(String constraint) {
    start(
        PAIR
            + """
              db: {resources: {sql: {type: process, command: [/bin/sql]}}}
            constraints:
            - {type: location, group: web, node: a, score: 10}
            - {type: location, group: db, node: a, score: 10}
            - %s
            """
                .formatted(constraint));
    begin("b", FaultKind.START_FAILS);

    operate(STANDBY);

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(1, running("sql").size());
    assertFalse(record().hasActiveProbation());
  }

  @Test
  void aFailedStandbyIsWithdrawnSoThatACleanupStopsNothing() {
    start(PAIR);
    handOver();
    fault("b", FaultKind.NODE_CRASH);

    operate(new OperatorCommand.Cleanup("web", null));

    assertEquals(List.of("a"), running("httpd"));
    assertFalse(record().node("a").standby());
  }

  @Test
  void twoStandbysAtOnceLeaveOneServer() {
    start(PAIR);
    List<Operator.Reply> replies = new ArrayList<>();

    functions.operate("c", STANDBY, replies::add);
    functions.operate("c", TestRecords.standby("b"), replies::add);

    assertEquals(1, running("httpd").size());
    assertEquals(1, replies.stream().filter(Operator.Reply.Refused.class::isInstance).count());
  }

  @Test
  void aMoveAwayTriesAnotherNodeBeforeItRollsBack() {
    start(TRIO + "    outside-check: {tcp: 80}\n");
    begin("b", FaultKind.DROPS_CLIENTS);

    operate(TestRecords.move("web", null, null));

    assertEquals(List.of("c"), running("httpd"));
  }

  @Test
  void theProbationWaitsForASlowCheckToFail() {
    start(PAIR + "    outside-check: {tcp: 80, interval: 20s, timeout: 10s}\n");
    begin("b", FaultKind.DROPS_CLIENTS);

    operate(TestRecords.move("web", "b", null));

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void aSlowCheckThatFailedBeforeTheNewOwnerServedRollsNothingBack() {
    start(PAIR + "    outside-check: {tcp: 80, interval: 40s}\n");
    Runnable open = begin("b", FaultKind.DROPS_CLIENTS);
    queue.after(Duration.ofSeconds(10), open);

    operate(TestRecords.move("web", "b", null));

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void aColocatedGroupIsRolledBackWithOneThatIsNotReached() {
    start(
        PAIR
            + """
                outside-check: {tcp: 80}
              db: {resources: {sql: {type: process, command: [/bin/sql]}}}
            constraints: [{type: colocation, group: web, with: db, score: INFINITY}]
            """);
    begin("b", FaultKind.DROPS_CLIENTS);

    operate(TestRecords.move("db", "b", null));

    assertEquals(List.of("a"), running("httpd"));
    assertEquals(List.of("a"), running("sql"));
  }

  @Test
  void aFailedStartKeepsWarningButNoLongerBarsAFailover() {
    start(PAIR);
    Runnable repair = begin("b", FaultKind.START_FAILS);
    operate(STANDBY);
    pass(Duration.ofMinutes(20));
    boolean warned = warnsOfAFailedTakeover();
    repair.run();

    begin("a", FaultKind.NODE_CRASH);

    assertTrue(warned);
    assertEquals(List.of("b"), running("httpd"));
    assertFalse(warnsOfAFailedTakeover());
  }

  @Test
  void aMoveAwayFromAClosedOwnerIsNotRolledBackIntoTheOutage() {
    start(PAIR + "    outside-check: {tcp: 80}\n");
    fault("a", FaultKind.DROPS_CLIENTS);
    handOver();
    pass(Duration.ofSeconds(3));

    begin("b", FaultKind.SERVICE_CRASH);

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void aFailedOutsideCheckIsNoConsentToStopTheLastServer() {
    start(PAIR + "    outside-check: {tcp: 80, on-fail: alert}\n");
    fault("b", FaultKind.PORT_BLOCKED);
    operate(TestRecords.standby("b"));

    assertInstanceOf(Operator.Reply.Refused.class, operate(STANDBY));
  }

  @Test
  void oneCleanupFreesTheNodeForAllColocatedGroups() {
    start(
        PAIR
            + """
              mail: {resources: {ip2: {type: route, destination: 192.168.2.1/32, tables: [rtb-2]}}}
            constraints: [{type: colocation, group: mail, with: web, score: INFINITY}]
            """);
    Runnable repair = begin("b", FaultKind.START_FAILS);
    operate(STANDBY);
    pass(Duration.ofMinutes(1));
    repair.run();

    operate(new OperatorCommand.Cleanup("web", null));

    assertEquals(List.of(), record().constraints());
  }

  @Test
  void aSecondCommandDuringTheProbationKeepsTheWayBack() {
    start(TRIO + "    outside-check: {tcp: 80}\n");
    begin("b", FaultKind.DROPS_CLIENTS);
    begin("c", FaultKind.DROPS_CLIENTS);
    handOver();

    operate(TestRecords.standby("b"));

    assertEquals(List.of("a"), running("httpd"));
  }

  @Test
  void maintenanceIsRefusedDuringTheProbation() {
    start(PAIR);
    handOver();
    pass(Duration.ofSeconds(3));

    assertInstanceOf(
        Operator.Reply.Refused.class, operate(OperatorCommand.Maintenance.ofDefaultLifetime(true)));
  }

  @Test
  void theDurationOfARollbackIncludesTheTimeBehindTheClosedPort() {
    start(PAIR + "    outside-check: {tcp: 80}\n");
    begin("b", FaultKind.DROPS_CLIENTS);

    operate(STANDBY);
    pass(Duration.ofMinutes(1));

    Duration unnoticed = events(ClusterEvent.OwnerChanged.class).getLast().detect();
    assertTrue(unnoticed.toSeconds() >= 14, unnoticed::toString);
  }

  @Test
  void aClosedNodeIsReportedAsABackupOnlyAfterTheRollback() {
    start(PAIR + "    outside-check: {tcp: 80}\n");
    begin("b", FaultKind.DROPS_CLIENTS);

    operate(STANDBY);
    pass(Duration.ofMinutes(1));

    List<ClusterEvent> events =
        events(ClusterEvent.class).stream()
            .filter(event -> !(event instanceof ClusterEvent.OutageEnded))
            .toList();
    var last = assertInstanceOf(ClusterEvent.WarningRaised.class, events.getLast());
    assertEquals(WarningKind.BACKUP_OUTSIDE_CHECK_FAILED, last.warning().kind());
  }

  private boolean warnsOfAFailedTakeover() {
    return ActiveWarning.findRaised(record(), WarningKind.TAKEOVER_FAILED, "web").isPresent();
  }

  private String failure() {
    return String.valueOf(Objects.requireNonNull(record().group("web").probation()).failure());
  }

  @Test
  void theStandbyThatCancelledAMoveHoldsIfTheOwnerThenReboots() {
    start(PAIR);
    operate(TestRecords.move("web", "b", null));
    while (!"b".equals(record().group("web").owner())) {
      pass(Duration.ofMillis(1));
    }
    operate(TestRecords.standby("b"));
    while (record().isHandingOver()) {
      pass(Duration.ofMillis(100));
    }

    fault("a", FaultKind.NODE_REBOOT);

    assertTrue(record().node("b").standby());
    assertEquals(List.of("a"), running("httpd"));
  }
}
