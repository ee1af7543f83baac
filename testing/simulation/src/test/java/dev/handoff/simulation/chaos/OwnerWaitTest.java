package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.explain.Explain;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.WarningKind;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At the move limit, a group waits for a faulty owner for as long as its last start took. */
class OwnerWaitTest extends ScriptedCluster {

  private static final String LINK = "link: {}\n";

  private static final String SELF_FENCING =
      "heartbeat: {interval: 2s, timeout: 12s}\nself-fencing: {after: 4s, do: stop}\n";

  private static final String PROBE =
      """
      probes: {uplink: {type: ping, hosts: [10.0.0.1], interval: 2s, timeout: 1s, dampen: 0s}}
      constraints: [{type: location, group: web, rule: "uplink < 1", score: -INFINITY}]
      """;

  private static final String SERVER =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      limits: {max-moves: 1}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {tcp: 80}, stop-timeout: 5s}
      """;

  /** A second group, which has nothing to start. It prefers a, but does not go back there. */
  private static final String GATEWAY =
      """
        gateway:
          resource-stickiness: 1000
          resources: {route: {type: route, destination: 0.0.0.0/0, tables: [rtb-1]}}
      constraints:
        - {type: location, group: gateway, node: a, score: 10}
        - {type: location, group: web, node: a, score: 10}
      """;

  @Test
  void shortPausesOfTheOwnerMoveNothing() {
    reachMoveLimitOnB(SERVER + LINK);
    int handovers = countHandovers();

    for (int i = 0; i < 5; i++) {
      faultFor(5, "b", FaultKind.NODE_FREEZE);
    }

    assertEquals(handovers, countHandovers());
  }

  @Test
  void withoutTheLinkAShortLossOfTheStoreMovesNothing() {
    reachMoveLimitOnB(SERVER);
    int handovers = countHandovers();

    faultFor(11, "b", FaultKind.CUT);

    assertEquals("b", events(ClusterEvent.NodeUnreachable.class).getLast().node());
    assertEquals(handovers, countHandovers());
  }

  @Test
  void belowTheLimitAShortPauseMovesTheGroup() {
    reachMoveLimitOnB(SERVER.replace("max-moves: 1", "max-moves: 2") + LINK);

    faultFor(5, "b", FaultKind.NODE_FREEZE);

    assertEquals("a", ownerOf("web"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{max-moves: 1}", "{max-moves: 1, failback-delay: 0s}"})
  void anOwnerWhoseShortFaultsHavePagedLosesTheGroupToAStableBackup(String limits) {
    reachMoveLimitOnB(SERVER.replace("{max-moves: 1}", limits) + LINK);

    for (int i = 0; i < 20; i++) {
      pause("b", 9, 25);
    }

    assertEquals("a", ownerOf("web"));
  }

  @Test
  void anOwnerWhoseFaultsAreTooRareToPageAlsoLosesTheGroupToAStableBackup() {
    reachMoveLimitOnB(SERVER + LINK);

    for (int i = 0; i < 5; i++) {
      pause("b", 8, 170);
    }

    assertEquals(List.of(), criticalWarnings());
    assertEquals("a", ownerOf("web"));
  }

  @Test
  void afterThePageTheGroupStillWaitsIfTheBackupHasTheSameFaults() {
    reachMoveLimitOnB(SERVER + LINK);
    int handovers = countHandovers();

    for (int i = 0; i < 20; i++) {
      pause("a", 5, 10);
      pause("b", 9, 20);
    }

    assertFalse(criticalWarnings().isEmpty());
    assertEquals(handovers, countHandovers());
  }

  @Test
  void aProbeThatFailsBrieflyMovesNothing() {
    reachMoveLimitOnB(SERVER + LINK + PROBE);

    faultFor(5, "b", FaultKind.GATEWAY_LOST);

    assertEquals("b", ownerOf("web"));
  }

  /** The group counts as served meanwhile, so no pending page makes the nodes send reminders. */
  @Test
  void theWaitForAProbeEndsBeforeTheNextScheduledRun() {
    startWithSlowServer(SERVER + LINK + PROBE, 20);
    failOverToB();

    for (String owner : List.of("b", "a", "b")) {
      Runnable end = begin(owner, FaultKind.GATEWAY_LOST);
      pass(Duration.ofSeconds(26));
      assertNotEquals(owner, ownerOf("web"));
      end.run();
      pass(Duration.ofMinutes(10));
    }
  }

  @Test
  void failedReadsDoNotProlongTheWaitForAProbe() {
    reachMoveLimitOnB(SERVER + LINK + PROBE);
    begin("b", FaultKind.GATEWAY_LOST);

    disturbCloud(FaultKind.STORE_THROTTLES, 0.25);
    pass(Duration.ofSeconds(35));

    assertEquals("a", ownerOf("web"));
  }

  @Test
  void aProbeThatHasFailedEverywhereForLongCausesNoWait() {
    reachMoveLimitOnB(SERVER + LINK + PROBE);
    Runnable endOnA = fault("a", FaultKind.GATEWAY_LOST);
    fault("b", FaultKind.GATEWAY_LOST);

    endOnA.run();
    pass(Duration.ofSeconds(5));

    assertEquals("a", ownerOf("web"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        LINK,
        "",
        LINK + SELF_FENCING,
        SELF_FENCING,
        LINK + SELF_FENCING + "fence: stop",
        LINK + "fence: stop",
        "fence: stop"
      })
  void aDeadOwnerIsStillReplacedWithinThePromisedTime(String settings) {
    reachMoveLimitOnB(SERVER + settings);

    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(45));

    assertEquals("a", ownerOf("web"));
    assertTrue(isServed());
  }

  @Test
  void theWaitEndsWhenTheFaultIsFifteenSecondsOldHoweverSlowTheStartIs() {
    startWithSlowServer(SERVER + LINK, 40);
    failOverToB();

    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(18));

    assertEquals("a", ownerOf("web"));
  }

  @Test
  void aProxyDoesNotWait() {
    apply(boot(SERVER.replace("stop-timeout: 5s", "runs: everywhere") + LINK));
    pass(Duration.ofMinutes(2));
    failOverToB();

    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(3));

    assertEquals("a", ownerOf("web"));
  }

  @Test
  void pausesThatAreCloserTogetherThanAStartLetTheStartFinish() {
    start(SERVER + LINK);
    slowDownStarts(40);

    for (int i = 0; i < 12; i++) {
      pause(ownerOf("web"), 4, 16);
    }

    assertTrue(isServed());
  }

  @Test
  void anOwnerThatHasFencedItselfIsNotWaitedFor() {
    reachMoveLimitOnB(SERVER + SELF_FENCING.replace("12s", "10s"));

    begin("b", FaultKind.CUT);

    assertFalse(waitsWithinHalfAMinute());
  }

  @Test
  void anOwnerThatIsDueToBePoweredOffIsNotWaitedFor() {
    reachMoveLimitOnB(SERVER + "fence: stop");

    begin("b", FaultKind.NODE_CRASH);

    assertFalse(waitsWithinHalfAMinute());
  }

  @Test
  void anOwnerThatDiesDuringItsShutdownIsNotWaitedFor() {
    reachMoveLimitOnB(SERVER + LINK);
    // Keep the controller from seeing the shutdown before the node is lost.
    Runnable endOutage = disturbCloud(FaultKind.STORE_DOWN, 1);
    begin("b", FaultKind.STOP_HANGS);
    begin("b", FaultKind.NODE_LEAVE);
    pass(Duration.ofSeconds(1));
    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(3));

    endOutage.run();

    assertFalse(waitsWithinHalfAMinute());
    assertInstanceOf(
        Cause.NodeUnreachable.class, events(ClusterEvent.HandoverBegun.class).getLast().cause());
  }

  @Test
  void anOwnerOnStandbyIsNotWaitedFor() {
    beginWaitForDeadOwner();

    operate(new OperatorCommand.Standby("b", true));
    pass(Duration.ofSeconds(1));

    assertEquals("a", ownerOf("web"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: colocation, group: gateway, with: web, score: INFINITY}",
        "{type: order, first: gateway, then: web}"
      })
  void aTiedGroupWaitsAsLongAsTheServer(String constraint) {
    reachMoveLimitOnB(SERVER + GATEWAY + "  - " + constraint + "\n" + LINK);
    int handovers = countHandovers();

    faultFor(5, "b", FaultKind.NODE_FREEZE);

    assertEquals(handovers, countHandovers());
  }

  @Test
  void noTiedGroupWaitsIfOneOfThemMustMove() {
    reachMoveLimitOnB(
        SERVER
            + GATEWAY
            + "  - {type: colocation, group: gateway, with: web, score: INFINITY}\n"
            + LINK);
    operate(new OperatorCommand.Cleanup("gateway", null));

    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(3));

    assertEquals(List.of("a", "a"), List.of(ownerOf("web"), ownerOf("gateway")));
  }

  @Test
  void anIndependentGatewayDoesNotWaitWithTheServer() {
    reachMoveLimitOnB(SERVER + GATEWAY + LINK);

    faultFor(5, "b", FaultKind.NODE_FREEZE);

    assertEquals(List.of("b", "a"), List.of(ownerOf("web"), ownerOf("gateway")));
  }

  @Test
  void aManualMoveEndsTheWait() {
    beginWaitForDeadOwner();

    operate(TestRecords.move("web", "a", null));
    pass(Duration.ofSeconds(1));

    assertEquals("a", ownerOf("web"));
  }

  @Test
  void explainSaysWhatTheGroupWaitsFor() {
    beginWaitForDeadOwner();

    String why = Explain.explainGroup(evidence(), List.of(), "web").orElseThrow().why().toString();

    assertTrue(why.contains("for b to recover, and then fails over"), why);
  }

  @Test
  void noWarningSaysThatNoNodeCanTakeOver() {
    beginWaitForDeadOwner();

    pass(Duration.ofMinutes(1));

    assertTrue(
        events(ClusterEvent.WarningRaised.class).stream()
            .noneMatch(raised -> raised.warning().kind() == WarningKind.OWNER_UNREACHABLE));
  }

  @Test
  void theReportedDurationOfTheFailoverIncludesTheWait() {
    beginWaitForDeadOwner();
    Duration waited =
        Duration.between(
            Objects.requireNonNull(record().group("web").ownerWait()).faultSince(),
            Objects.requireNonNull(record().group("web").ownerWait()).until());

    pass(Duration.ofMinutes(1));

    Duration detect = events(ClusterEvent.OwnerChanged.class).getLast().detect();
    assertTrue(detect.compareTo(waited) >= 0, detect + " < " + waited);
  }

  private void beginWaitForDeadOwner() {
    reachMoveLimitOnB(SERVER + LINK);
    begin("b", FaultKind.NODE_CRASH);
    assertTrue(waitsWithinHalfAMinute());
  }

  private boolean waitsWithinHalfAMinute() {
    for (int i = 0; i < 300 && record().group("web").ownerWait() == null; i++) {
      pass(Duration.ofMillis(100));
    }
    return record().group("web").ownerWait() != null;
  }

  /** The server needs 8 to 15 s to start, because the simulation adds up to 7 s to each start. */
  private void reachMoveLimitOnB(String yaml) {
    startWithSlowServer(yaml, 8);
    failOverToB();
  }

  private void startWithSlowServer(String yaml, int seconds) {
    start(yaml);
    slowDownStarts(seconds);
  }

  private void slowDownStarts(int seconds) {
    // A strength of 1 makes a start take five times its timeout of 60 s.
    Fault slow = new Fault(FaultKind.START_SLOW, queue.nowNanos(), 0, 0, 0, seconds / 300.0, 0);
    history.emit(new Fact.FaultBegan("c", slow, slow.kind().phrase()));
    machines.keySet().forEach(node -> injector(node).begin(slow));
  }

  private void failOverToB() {
    faultFor(40, "a", FaultKind.NODE_LEAVE);
    assertEquals("b", ownerOf("web"));
    assertTrue(isServed());
  }

  private void pause(String node, int seconds, int secondsAfterwards) {
    Runnable end = begin(node, FaultKind.NODE_FREEZE);
    pass(Duration.ofSeconds(seconds));
    end.run();
    pass(Duration.ofSeconds(secondsAfterwards));
  }

  private void faultFor(int seconds, String node, FaultKind kind) {
    Runnable end = begin(node, kind);
    pass(Duration.ofSeconds(seconds));
    end.run();
    pass(Duration.ofSeconds(90));
  }

  private int countHandovers() {
    return events(ClusterEvent.HandoverBegun.class).size();
  }

  private String ownerOf(String group) {
    return Objects.requireNonNull(record().group(group).owner());
  }
}
