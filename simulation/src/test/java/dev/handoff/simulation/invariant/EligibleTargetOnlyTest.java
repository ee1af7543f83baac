package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.OperatorConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.link.LinkReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The address is moved to node-b, by a record in which node-b is fit, or is not. */
class EligibleTargetOnlyTest {

  private static final String CALL = "call   by function 1: eip to node-b";
  private static final NodeRecord PRESENT = NodeRecord.UNSEEN.present(Presence.PRESENT);

  private final CheckedCluster cluster = new CheckedCluster(new EligibleTargetOnly());

  @Test
  void healthyTargetIsAccepted() {
    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aCallWithoutARecordIsReported() {
    cluster.asksFor("node-b", null, Map.of());

    assertEquals(List.of("function 1 calls without a record"), cluster.broken());
  }

  @ParameterizedTest
  @EnumSource(value = Presence.class, mode = EnumSource.Mode.EXCLUDE, names = "PRESENT")
  void aNodeThatIsNotPresentIsReported(Presence presence) {
    cluster.with("node-b", PRESENT.present(presence)).asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is " + presence), cluster.broken());
  }

  @Test
  void aNodeOnStandbyIsReported() {
    cluster.with("node-b", PRESENT.withStandby(true)).asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is on standby"), cluster.broken());
  }

  @ParameterizedTest
  @EnumSource(
      value = OperatorConstraint.Kind.class,
      names = {"BAN", "START_FAILED"})
  void aBannedNodeIsReported(OperatorConstraint.Kind kind) {
    OperatorConstraint ban = new OperatorConstraint("web", "node-b", kind, null);
    cluster.record = cluster.record.withConstraints(List.of(ban));

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but it is banned: " + ban), cluster.broken());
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
    Failures two = Failures.NONE.reporting(2, Instant.EPOCH);

    cluster.with("node-b", PRESENT.withFailures(Map.of("httpd", two))).asksFor("node-b");

    assertEquals(List.of(CALL + ", but httpd failed 2 of 2 there"), cluster.broken());
  }

  @Test
  void aNodeWhoseNewestBeatHasBeenKnownForLongerThanTheTimeoutIsReported() {
    silent("node-b");
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(CALL + ", but that node was known to be unreachable"), cluster.broken());
  }

  @Test
  void silentNodeIsAcceptedWithinTheTimeout() {
    silent("node-b");
    cluster.nowNanos = 12 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void afterAHoldANodeHasTheTimeoutAgain() {
    silent("node-b");
    cluster.nowNanos = 10 * CheckedCluster.SECOND_NANOS;
    cluster.record = cluster.record.graceSince(Instant.EPOCH.plusSeconds(10));
    cluster.truth.committed(cluster.record, cluster.nowNanos);
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aFunctionWithAWrongClockIsExcused() {
    silent("node-b");
    cluster.truth.clocksWrong(CheckedCluster.SECOND_NANOS);
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void backupFromBeforeTheFirstBeatKnowsNoSilence() {
    silent("node-b");
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;
    cluster.truth.committed(cluster.record.withNodes(Map.of()), cluster.nowNanos);
    cluster.commits();

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @ParameterizedTest
  @CsvSource({"ACTIVE, FAILSAFE, 0", "STANDBY, FAILSAFE, 1", "ACTIVE, UP, 1"})
  void silentNodeIsAcceptedOnlyIfItServesInFailsafe(
      Progress progress, LinkReport.State link, int violations) {
    silent("node-b");
    cluster.nowNanos = 14 * CheckedCluster.SECOND_NANOS;

    cluster.asksFor(
        "node-b",
        cluster.record,
        Map.of(
            "node-a", linked("node-a", Progress.STANDBY, new LinkReport.Peer("node-b", link, null)),
            "node-b", linked("node-b", progress)));

    assertEquals(violations, cluster.broken().size());
  }

  @Test
  void aNodeThatRefusesThePlanIsReported() {
    NodeReading refusing =
        CheckedCluster.heard("node-b", List.of(), Map.of(Beat.REFUSED_PLAN, "no"), null);

    cluster.asksFor("node-b", cluster.record, Map.of("node-b", refusing));

    assertEquals(List.of(CALL + ", but it cannot use its plan"), cluster.broken());
  }

  private static NodeReading linked(String node, Progress progress, LinkReport.Peer... peers) {
    return CheckedCluster.heard(
        node, List.of(new GroupReport("web", 2, progress)), new LinkReport(null, List.of(peers)));
  }

  /** Its last beat arrives, and is committed, at once. */
  private void silent(String node) {
    cluster.truth.node(node).arrived("boot", 1, false, 0);
    cluster.with(node, PRESENT.withLastBeat(new LastBeat("boot", 1, Instant.EPOCH)));
    cluster.truth.committed(cluster.record, 0);
  }
}
