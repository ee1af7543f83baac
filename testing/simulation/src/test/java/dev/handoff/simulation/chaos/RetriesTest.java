package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.record.Page;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.RetryBegun;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.TimeText;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.testing.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** While the owner is failing, a node that has failed before is tried again. */
final class RetriesTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      link: {}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}, start-timeout: 20s, stop-timeout: 3s}
      """;

  private static final String CHECKED =
      SPEC.replace("    resources:", "    outside-check: {tcp: 80}\n    resources:");

  private static final String COLOCATED =
      SPEC
          + """
            db:
              resources:
                ip2: {type: private-ip, address: 10.0.1.60}
                store: {type: systemd, unit: store, stop-timeout: 3s}
          constraints: [{type: colocation, group: db, with: web, score: INFINITY}]
          """;

  private final List<Alert> mails = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received) {
      mails.add(received.alert());
    }
  }

  private String owner() {
    return Objects.requireNonNull(record().group("web").owner());
  }

  private List<String> triedNodes() {
    return events(RetryBegun.class).stream().map(RetryBegun::node).toList();
  }

  /** Returns the times at which web began to move from one node to another. */
  private List<Instant> moveTimes() {
    return cloud.journal("c").stream()
        .filter(entry ->
            entry.details() instanceof ClusterEvent.HandoverBegun begun
                && begun.group().equals("web")
                && begun.from() != null)
        .map(JournalEntry::at)
        .toList();
  }

  /** Returns the whole minutes between consecutive moves. */
  private List<Long> minutesBetweenMoves() {
    List<Instant> moves = moveTimes();
    return IntStream.range(1, moves.size())
        .mapToObj(i -> Duration.between(moves.get(i - 1), moves.get(i)).toMinutes())
        .toList();
  }

  /** Lets a switchover to b fail, and repairs b without a cleanup. */
  private void failSwitchover() {
    Runnable repair = begin("b", FaultKind.SERVICE_AILS);
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(1));
    repair.run();
    pass(Duration.ofMinutes(2));
    assertEquals("a", owner());
  }

  /** Waits for the monitor, the owner's 50 s to recover, and the next scheduled run. */
  private void failOwnerUntilAnAttemptIsDue() {
    begin("a", FaultKind.SERVICE_AILS);
    pass(Duration.ofSeconds(140));
  }

  /** Breaks b for good, and a until the result is run. The group ends up on b. */
  private Runnable strandOnBrokenBackup() {
    begin("b", FaultKind.SERVICE_AILS);
    Runnable repair = begin("a", FaultKind.SERVICE_AILS);
    pass(Duration.ofSeconds(150));
    assertEquals("b", owner());
    return repair;
  }

  @Test
  void aNodeThatHasFailedReplacesAFailingOwner() {
    start(SPEC);
    failSwitchover();

    failOwnerUntilAnAttemptIsDue();

    assertEquals(
        List.of(new RetryBegun("web", "b", 1, "httpd has failed on a")), events(RetryBegun.class));
    assertEquals("b", owner());
  }

  @Test
  void aMoveBeforeTheOutageDoesNotDelayAnAttempt() {
    start(SPEC);
    // Only an automatic move could delay an attempt, so let a preference move the group.
    apply(SPEC + "constraints: [{type: location, group: web, node: b, score: INFINITY}]\n");
    pass(Duration.ofSeconds(8));
    assertEquals("b", owner());
    Runnable repair = begin("b", FaultKind.SERVICE_CRASH);
    pass(Duration.ofSeconds(20));
    repair.run();

    fault("a", FaultKind.SERVICE_AILS);

    assertEquals(List.of("b"), triedNodes());
  }

  @Test
  void theReportedDowntimeIncludesTheWaitForAnAttempt() {
    start(SPEC.replace("unit: httpd", "unit: httpd, migration-threshold: 1"));
    failSwitchover();

    failOwnerUntilAnAttemptIsDue();

    Duration reported = events(ClusterEvent.OwnerChanged.class).getLast().detect();
    assertTrue(reported.toSeconds() >= 50, reported::toString);
  }

  @Test
  void anOwnerThatRecoversSoonKeepsTheGroup() {
    start(SPEC.replace("unit: httpd", "unit: httpd, migration-threshold: 1"));
    failSwitchover();

    fault("a", FaultKind.SERVICE_CRASH);

    assertEquals(List.of(), triedNodes());
    assertEquals("a", owner());
  }

  @Test
  void anOwnerThatCrashesSoonAfterItsRecoveryMayRestart() {
    start(SPEC.replace("unit: httpd", "unit: httpd, migration-threshold: 1"));
    failSwitchover();

    begin("a", FaultKind.SERVICE_CRASH).run();
    pass(Duration.ofSeconds(55));
    fault("a", FaultKind.SERVICE_CRASH);

    assertEquals(List.of(), triedNodes());
  }

  @Test
  void anOwnerThatWasRepairedDuringMaintenanceGetsItsStart() {
    start(SPEC);
    begin("a", FaultKind.SERVICE_AILS);
    Runnable repair = fault("b", FaultKind.SERVICE_AILS);
    maintenance(true);
    pass(Duration.ofMinutes(4));
    repair.run();
    fault("b", FaultKind.SERVICE_CRASH);

    maintenance(false);

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(List.of(), triedNodes());
  }

  @Test
  void aCommandThatResetsTheMoveLimitDoesNotEndThePause() {
    start(SPEC);
    strandOnBrokenBackup();

    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofSeconds(30));

    assertEquals(List.of(), triedNodes());
  }

  @Test
  void aServiceThatCrashesAfterEachStartCountsAsFailing() {
    start(SPEC);
    failSwitchover();

    fault("a", FaultKind.SERVICE_FLAPS);

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void anAttemptLowersTheFailCountToOneBelowItsThreshold() {
    start(SPEC);
    strandOnBrokenBackup().run();

    pass(Duration.ofMinutes(2));

    assertEquals("a", owner());
    assertEquals(2, record().node("a").failures("httpd").count());
  }

  @Test
  @Slow
  void thePauseDoublesUpToHalfAnHourDespiteTheMoveLimit() {
    start(SPEC + "heartbeat: {interval: 10s, timeout: 40s}");
    strandOnBrokenBackup();

    pass(Duration.ofMinutes(80));

    List<Long> pauses = minutesBetweenMoves();
    List<Long> expected = List.of(3L, 6L, 12L, 24L, 30L);
    assertEquals(expected.size(), pauses.size(), pauses::toString);
    for (int i = 0; i < pauses.size(); i++) {
      // An attempt waits for the next evaluation, and for the end of a restart.
      long late = pauses.get(i) - expected.get(i);
      assertTrue(late == 0 || late == 1, pauses::toString);
    }
  }

  @Test
  void theNextOutageBeginsWithTheShortestPause() {
    start(SPEC);
    strandOnBrokenBackup().run();
    pass(Duration.ofMinutes(5));

    fault("a", FaultKind.SERVICE_AILS);

    assertEquals(
        List.of(1, 1), events(RetryBegun.class).stream().map(RetryBegun::attempt).toList());
  }

  @Test
  void threeNodesTakeTurns() {
    start(SPEC.replace("groups:", "  c: {instance: i-3, interface: eni-3}\ngroups:"));
    List.of("c", "b", "a").forEach(node -> begin(node, FaultKind.SERVICE_AILS));

    pass(Duration.ofMinutes(13));

    assertEquals(List.of("a", "b"), triedNodes());
  }

  @Test
  void anAttemptDoesNotOverrideAStandby() {
    start(SPEC);
    failSwitchover();
    operate(new OperatorCommand.Standby("b", true));
    int failCount = record().node("b").failures("httpd").count();

    fault("a", FaultKind.SERVICE_AILS);

    assertEquals(List.of(), triedNodes());
    assertEquals(failCount, record().node("b").failures("httpd").count());
  }

  @Test
  void nothingIsTriedAgainWithWhenAllFailStop() {
    start(SPEC + "defaults: {when-all-fail: stop, failure-timeout: 0s}");
    failSwitchover();

    fault("a", FaultKind.SERVICE_AILS);

    assertEquals(List.of(), running("httpd"));
  }

  @Test
  void aColocatedGroupMovesAlongWithAnAttempt() {
    start(COLOCATED);
    failSwitchover();

    fault("a", FaultKind.SERVICE_AILS);

    assertEquals(List.of("b"), running("store"));
    assertEquals(List.of("b"), triedNodes());
  }

  @Test
  void theOperatorIsToldWhenTheNextAttemptIsDue() {
    start(SPEC);

    strandOnBrokenBackup();

    String due =
        "the next attempt on a is due at "
            + TimeText.formatTimestamp(moveTimes().getLast().plus(Duration.ofMinutes(3)));
    List<String> why = Explain.explainGroup(evidence(), List.of(), "web").orElseThrow().why();
    assertTrue(why.toString().contains(due), why::toString);
    assertTrue(pages().getLast().text().contains(due), pages()::toString);
  }

  @Test
  void attemptsDoNotPageAgain() {
    start(SPEC);
    strandOnBrokenBackup();
    List<Alert> before = pages();

    pass(Duration.ofMinutes(10));

    assertEquals(List.of("a", "b"), triedNodes());
    assertEquals(before, pages());
  }

  private List<Alert> pages() {
    return mails.stream()
        .filter(mail -> "critical".equals(mail.attributes().get("severity")))
        .toList();
  }

  /** Crashes the service on a. Its start is slow on both nodes, and is under way on b. */
  private void beginSlowRecovery() {
    begin("a", FaultKind.START_SLOW);
    begin("b", FaultKind.START_SLOW);
    fault("a", FaultKind.SERVICE_CRASH).run();
    assertEquals("b", owner());
  }

  @Test
  void aSlowStartIsNotAbortedForANodeThatFailedInThisOutage() {
    // A slow start takes five times its timeout, so it outlasts a's failure and the first pause.
    start(
        CHECKED.replace("start-timeout: 20s", "start-timeout: 60s")
            + "defaults: {failure-timeout: 30s}");
    beginSlowRecovery();

    pass(Duration.ofMinutes(7));

    assertTrue(isServed());
    assertEquals(1, moveTimes().size());
  }

  @Test
  void aSlowStartIsAbortedForANodeThatFailedBeforeThisOutage() {
    start(SPEC);
    failSwitchover();
    begin("a", FaultKind.START_SLOW);

    fault("a", FaultKind.SERVICE_CRASH);

    assertEquals("b", owner());
  }

  @Test
  void aSlowStartIsAbortedForANodeThatHasRebooted() {
    start(SPEC);
    beginSlowRecovery();

    begin("a", FaultKind.NODE_CRASH).run();
    pass(Duration.ofMinutes(1));

    assertEquals("a", owner());
  }

  @Test
  void aCleanupDoesNotAbortASlowStart() {
    start(SPEC);
    beginSlowRecovery();

    String reply = operate(new OperatorCommand.Cleanup("web", null)).toString();
    pass(Duration.ofMinutes(7));

    assertTrue(reply.contains("the start of web on b continues"), reply);
    assertTrue(isServed());
    assertEquals(1, moveTimes().size());
  }

  /** Fails over to b, and lets a return while its port is closed in both directions. */
  private void returnBlockedNode() {
    Runnable powerOn = fault("a", FaultKind.NODE_CRASH);
    begin("a", FaultKind.PORT_BLOCKED);
    begin("a", FaultKind.DROPS_CLIENTS);
    powerOn.run();
    pass(Duration.ofMinutes(10));
  }

  @Test
  void aWrongGuessIsUndoneAndNotRepeated() {
    start(CHECKED);

    returnBlockedNode();

    assertEquals("b", owner());
    assertEquals(3, moveTimes().size());
  }

  @Test
  void aGuessIsNotRepeatedIfTheServiceDidNotStartThere() {
    start(CHECKED);
    Runnable powerOn = fault("a", FaultKind.NODE_CRASH);
    begin("a", FaultKind.PORT_BLOCKED);
    begin("a", FaultKind.START_FAILS);

    powerOn.run();
    pass(Duration.ofMinutes(10));

    assertEquals("b", owner());
    assertEquals(3, moveTimes().size());
  }

  @Test
  void aThirdNodeStillGetsTheGroupAfterAGuessIsUndone() {
    start(CHECKED.replace("groups:", "  c: {instance: i-3, interface: eni-3}\ngroups:"));
    begin("b", FaultKind.DROPS_CLIENTS);
    begin("c", FaultKind.DROPS_CLIENTS);
    Runnable powerOn = fault("a", FaultKind.NODE_CRASH);
    assertEquals(3, moveTimes().size());

    powerOn.run();
    pass(Duration.ofMinutes(2));

    assertEquals("a", owner());
  }

  @Test
  void aNewOwnerHasItsStartTimeoutToAnswerFromOutsideDespiteACleanup() {
    start(CHECKED.replace("start-timeout: 20s", "start-timeout: 60s"));
    Runnable getReady = begin("b", FaultKind.DROPS_CLIENTS);
    Runnable powerOn = begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(10));

    powerOn.run();
    operate(new OperatorCommand.Cleanup("web", null));
    pass(Duration.ofSeconds(45));
    getReady.run();
    pass(Duration.ofMinutes(2));

    assertEquals(1, moveTimes().size());
  }

  @Test
  void thePageStaysOpenAfterAGuessIsUndone() {
    start(CHECKED);

    returnBlockedNode();

    assertTrue(Page.find(record(), WarningKind.GROUP_DOWN, "web").isPresent());
  }

  @Test
  void aCleanupLetsTheCheckMoveTheGroupAgain() {
    start(CHECKED);
    returnBlockedNode();

    operate(new OperatorCommand.Cleanup("web", null));
    pass(Duration.ofMinutes(3));

    assertEquals(5, moveTimes().size());
  }

  @Test
  void anOwnerThatCannotReachTheReportingNodeEitherKeepsTheGroup() {
    apply(boot(CHECKED.replace("unit: httpd", "unit: httpd, runs: everywhere")));
    pass(Duration.ofMinutes(2));

    returnBlockedNode();

    assertEquals(1, moveTimes().size());
  }

  @Test
  void anAttemptOnABackupThatIsStillClosedIsUndone() {
    start(CHECKED);
    begin("b", FaultKind.DROPS_CLIENTS);
    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofMinutes(3));

    fault("a", FaultKind.DROPS_CLIENTS);
    pass(Duration.ofMinutes(1));

    assertEquals(List.of("b", "a"), triedNodes());
    assertEquals("a", owner());
  }
}
