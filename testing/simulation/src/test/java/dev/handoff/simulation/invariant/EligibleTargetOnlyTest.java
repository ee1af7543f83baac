package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address is moved to node-b, which is fit, or is not. */
class EligibleTargetOnlyTest {

  private static final String CALL = "call   by function 1: eip to node-b";

  private final CheckedCluster cluster = new CheckedCluster(new EligibleTargetOnly());

  @Test
  void healthyTargetIsAccepted() {
    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aCallWithoutARecordIsReported() {
    cluster.asksFor("node-b", 0, Map.of());

    assertEquals(List.of("function 1 calls without a record"), cluster.broken());
  }

  @Test
  void aNodeThatWasDeclaredUnreachableIsReported() {
    cluster.commits(new ClusterEvent.NodeUnreachable("node-b", Duration.ofSeconds(8)));

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is UNREACHABLE"), cluster.broken());
  }

  @Test
  void aNodeThatHasShutDownIsReported() {
    cluster.commits(new ClusterEvent.NodeShutDown("node-b"));

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is SHUT_DOWN"), cluster.broken());
  }

  @Test
  void aNodeOnStandbyIsReported() {
    cluster.grants(TestRecords.standby("node-b"));
    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is on standby"), cluster.broken());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "5, 1"})
  void anAddressReturnsToABannedNodeOnlyIfTheCloudHasFailedSinceTheCommand(
      int minutesBefore, int violations) {
    cluster.settles("node-b");
    Fault down = new Fault(FaultKind.CLOUD_DOWN, cluster.nowNanos, 1, 0, 0, 1, 0);
    cluster.see(new Fact.FaultBegan("shop", down, ""));
    cluster.pass(Duration.ofMinutes(minutesBefore));
    cluster.grants(TestRecords.ban("web", "node-b", null));

    cluster.asksFor("node-b");

    assertEquals(violations, cluster.broken().size());
  }

  @Test
  void aBannedNodeKeepsItsAddressesIfTheCloudRefusesTheDryRun() {
    cluster.settles("node-b");
    cluster.pass(Duration.ofMinutes(5));
    cluster.grants(TestRecords.ban("web", "node-b", null));
    cluster.see(new Fact.DryRunFailed("shop"));

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aBannedNodeIsReported() {
    cluster.grants(TestRecords.ban("web", "node-b", null));

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is banned"), cluster.broken());
  }

  @Test
  void aCallThatWasPermittedBeforeTheBanIsAccepted() {
    long permitted = cluster.version;
    cluster.grants(TestRecords.ban("web", "node-b", null));

    cluster.asksFor("node-b", permitted, cluster.readings);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aNodeOnWhichTheStartHasFailedIsReported() {
    cluster.commits(new ClusterEvent.StartFailed("web", "node-b", 2, "too late"));
    cluster.pass(Duration.ofMinutes(5));

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but web has failed there"), cluster.broken());
  }

  @ParameterizedTest
  @CsvSource({"'start-timeout: 20s', 'start-timeout: 30s', 0", "'threshold: 2', 'threshold: 3', 1"})
  void aSpecClearsAFailedStartOnlyIfItChangesAService(String was, String becomes, int violations) {
    cluster.commits(new ClusterEvent.StartFailed("web", "node-b", 2, "too late"));
    var changed =
        new CheckedCluster(
            new EligibleTargetOnly(),
            yaml ->
                yaml.replace(was, becomes)
                    + "defaults: {failure-timeout: 0s, when-all-fail: stop}");
    cluster.grants(OperatorCommand.Apply.ofSpec(changed.truth.initialSpec()));
    cluster.pass(Duration.ofMinutes(5));

    cluster.asksFor("node-b");

    assertEquals(violations, cluster.broken().size());
  }

  @ParameterizedTest
  @CsvSource({"retry, 0", "stop, 1"})
  void anAttemptLiftsAFailedStartOnlyIfTheSpecKeepsTrying(String whenAllFail, int violations) {
    var tried =
        new CheckedCluster(
            new EligibleTargetOnly(), "defaults: {when-all-fail: " + whenAllFail + "}");
    tried.truth.node("node-a").setOutOfContact(false, 0);
    tried.commits(new ClusterEvent.StartFailed("web", "node-b", 2, "too late"));
    tried.pass(Duration.ofMinutes(5));
    tried.commits(new ClusterEvent.RetryBegun("web", "node-b", 1, "uplink fails"));

    tried.asksFor("node-b");

    assertEquals(violations, tried.broken().size());
  }

  @ParameterizedTest
  @CsvSource({"cannot fork, 0", ", 1"})
  void aFailedNodeIsTheLastResortOnlyIfTheOtherReportsThatItCannotStart(
      @Nullable String obstacle, int violations) {
    var retrying = new CheckedCluster(new EligibleTargetOnly(), "defaults: {when-all-fail: retry}");
    retrying.truth.node("node-a").setOutOfContact(false, 0);
    retrying.commits(new ClusterEvent.StartFailed("web", "node-b", 2, "too late"));
    retrying.pass(Duration.ofMinutes(5));
    var httpd =
        new ResourceReport(
            "httpd", State.UNKNOWN, 0, null, null, obstacle, null, null, false, null, null);

    retrying.asksFor(
        "node-b", retrying.version, Map.of("node-a", CheckedCluster.heard("node-a", httpd)));

    assertEquals(violations, retrying.broken().size());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 1"})
  void aFailedPrimaryIsTheLastResortOnlyIfTheOtherIsNoPrimary(String result, int violations) {
    var retrying =
        new CheckedCluster(
            new EligibleTargetOnly(),
            yaml ->
                yaml.replace(
                        "migration-threshold: 2", "follows: {http: 'http://127.0.0.1/primary'}")
                    .replace(
                        "      httpd: {type: systemd, unit: httpd, start-timeout: 20s}\n", ""));
    retrying.truth.node("node-a").setOutOfContact(false, 0);
    retrying.commits(new ClusterEvent.StartFailed("web", "node-b", 2, "too late"));
    retrying.pass(Duration.ofMinutes(5));
    String check = retrying.truth.initialSpec().followedBy("web").orElseThrow().name();
    Beat other = Beat.builder("shop", "node-a", "boot").attributes(Map.of(check, result)).build();

    retrying.asksFor(
        "node-b", retrying.version, Map.of("node-a", new NodeReading.Heard(other, null)));

    assertEquals(violations, retrying.broken().size());
  }

  @Test
  void aNodeThatTheSpecForbidsIsReported() {
    String forbidden =
        "constraints: [{type: location, group: web, node: node-b, score: -INFINITY}]\n";
    CheckedCluster bound = new CheckedCluster(new EligibleTargetOnly(), forbidden);

    bound.asksFor("node-b");

    assertEquals(List.of(CALL + ", but the spec forbids it"), bound.broken());
  }

  @Test
  void aNodeOnWhichAServiceReachedItsThresholdIsReported() {
    cluster.fails("node-b", 2, null);
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 2, 2, null, null));
    cluster.pass(Duration.ofMinutes(5));

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but httpd has failed there"), cluster.broken());
  }

  @Test
  void aNodeWhoseOwnBeatCorrectsAForgedFailCountIsAccepted() {
    cluster.fails("node-b", 1000, null);
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 1000, 2, null, null));
    cluster.reports("node-b", 1, null);
    cluster.pass(Duration.ofMinutes(5));

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aNodeWhoseNewestBeatHasBeenKnownForLongerThanTheTimeoutIsReported() {
    unreachable("node-b");
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but that node was known to be unreachable"), cluster.broken());
  }

  @Test
  void unreachableNodeIsAcceptedWithinTheTimeout() {
    unreachable("node-b");
    cluster.nowNanos = 12 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void aLongerTimeoutAppliesUntilTheNodeHasReadALaterPlan(boolean readsPlans, int violations) {
    ClusterSpec spec = cluster.truth.initialSpec();
    BeatSpec slow = BeatSpec.withoutLink(Duration.ofSeconds(2), Duration.ofSeconds(60));
    appliesPlan("node-b", "first");
    for (ClusterSpec next : List.of(spec.withBeat(slow), spec)) {
      cluster.pass(Duration.ofMinutes(1));
      cluster.grants(OperatorCommand.Apply.ofSpec(next));
    }
    if (readsPlans) {
      appliesPlan("node-b", "third");
    }
    cluster.pass(Duration.ofMinutes(10));
    cluster.truth.node("node-b").recordGenuineBeat("boot", 1, false, cluster.nowNanos);
    cluster.commits(new ClusterEvent.NodeReturned("node-a"));
    cluster.pass(Duration.ofSeconds(20));

    cluster.asksFor("node-b");

    assertEquals(violations, cluster.broken().size(), cluster.broken()::toString);
  }

  private void appliesPlan(String node, String version) {
    ClusterSpec spec = cluster.truth.initialSpec();
    Plan plan =
        new Plan(
            version,
            spec.cluster(),
            node,
            spec.beat(),
            spec.selfFencing(),
            spec.groups(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of());
    cluster.truth.node(node).recordAppliedPlan(plan, cluster.nowNanos);
  }

  @Test
  void afterAHoldANodeHasTheTimeoutAgain() {
    unreachable("node-b");
    cluster.nowNanos = 10 * CheckedCluster.SECOND_NANOS;
    cluster.commits(new ClusterEvent.HoldEnded(null, new Hold.AllUnreachable()));
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aFunctionWithAWrongClockIsExcused() {
    unreachable("node-b");
    cluster.truth.recordWrongControllerClock(CheckedCluster.SECOND_NANOS);
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void backupFromBeforeTheFirstBeatKnowsNoSilence() {
    unreachable("node-b");
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;
    cluster.see(new Fact.RecordRestored("shop", cluster.version - 1, null));
    cluster.commits();

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @ParameterizedTest
  @CsvSource({"ACTIVE, FAILSAFE, 0", "BACKUP, FAILSAFE, 1", "ACTIVE, UP, 1"})
  void unreachableNodeIsAcceptedOnlyIfItServesInFailsafe(
      Progress progress, LinkReport.State link, int violations) {
    unreachable("node-b");
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor(
        "node-b",
        cluster.version,
        Map.of(
            "node-a", linked("node-a", Progress.BACKUP, new LinkReport.Peer("node-b", link, null)),
            "node-b", linked("node-b", progress)));

    assertEquals(violations, cluster.broken().size());
  }

  @Test
  void aNodeThatRefusesThePlanIsReported() {
    NodeReading refusing =
        CheckedCluster.heard("node-b", List.of(), BeaconReport.EMPTY.withPlanRefusal("no"), null);

    cluster.asksFor("node-b", cluster.version, Map.of("node-b", refusing));

    assertEquals(List.of(CALL + ", but it cannot use its plan"), cluster.broken());
  }

  private static NodeReading linked(String node, Progress progress, LinkReport.Peer... peers) {
    return CheckedCluster.heard(
        node, List.of(new GroupReport("web", 2, progress)), new LinkReport(null, List.of(peers)));
  }

  /** Its last beat arrives, and an evaluation reads it at once. */
  private void unreachable(String node) {
    cluster.truth.node(node).recordGenuineBeat("boot", 1, false, 0);
    cluster.commits();
  }

  @Test
  void aStandbyMayNotBeWithdrawnWithoutAFailure() {
    cluster.settles("node-a");
    cluster.truth.node("node-b").setOutOfContact(false, 0);
    cluster.pass(Duration.ofMinutes(5));
    cluster.grants(TestRecords.standby("node-a"));

    cluster.commits(
        new ClusterEvent.OperatorActed(new OperatorCommand.Online("node-a"), "the controller"));

    assertEquals(1, cluster.broken().size());
  }

  @ParameterizedTest
  @CsvSource({"120, 0", "131, 1"})
  void slowHeartbeatsExtendTheTimeInWhichAStandbyMayBeWithdrawn(int seconds, int violations) {
    CheckedCluster slow =
        new CheckedCluster(
            new EligibleTargetOnly(),
            yaml -> yaml.replace("interval: 2s, timeout: 8s", "interval: 30s, timeout: 90s"));
    slow.settles("node-a");
    slow.truth.node("node-b").setOutOfContact(true, 0);
    slow.pass(Duration.ofMinutes(5));
    slow.grants(TestRecords.standby("node-a"));
    slow.moves("node-a", "node-b", new Cause.NodeStandby("node-a"));
    slow.pass(Duration.ofSeconds(seconds));

    slow.commits(
        new ClusterEvent.OperatorActed(new OperatorCommand.Online("node-a"), "the controller"));

    assertEquals(violations, slow.broken().size());
  }

  /** The owner seems to be lost before its switchover can begin. */
  @ParameterizedTest
  @CsvSource({"2, 0", "71, 1"})
  void aStandbyThatEndsInAFailoverMayBeWithdrawnOnlyDuringTheProbation(
      int secondsServed, int violations) {
    cluster.settles("node-a");
    cluster.truth.node("node-b").setOutOfContact(true, 0);
    cluster.pass(Duration.ofMinutes(5));
    cluster.grants(TestRecords.standby("node-a"));
    cluster.moves("node-a", "node-b", new Cause.NodeUnreachable("node-a"));
    cluster.pass(Duration.ofSeconds(secondsServed));

    cluster.commits(
        new ClusterEvent.OperatorActed(new OperatorCommand.Online("node-a"), "the controller"));

    assertEquals(violations, cluster.broken().size());
  }
}
