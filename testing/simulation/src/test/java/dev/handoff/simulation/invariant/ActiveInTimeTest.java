package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Order;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor.OnFail;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Node-b serves what it took over from node-a, on which something may be left. */
class ActiveInTimeTest {
  private static final String BLOCKING = "unit: httpd, monitor: {interval: 5s, on-fail: block}";
  private static final String STOPPING = "unit: httpd, monitor: {interval: 5s, on-fail: stop}";
  private static final String DATABASE =
      "groups:\n  db: {resources: {mysql: {type: systemd, unit: mysql}}}\n";
  private static final String ORDER = "{type: order, first: db, then: web}";
  private static final String STOPPED = "web is STOPPED on null, though [node-a] may run it";

  private CheckedCluster cluster = servedByB(yaml -> yaml);
  private String lost = "";
  private String pointsTo = "node-b";

  @Test
  void singleInstanceIsAccepted() {
    assertEquals(List.of(), problems());
  }

  @Test
  void secondInstanceIsAProblem() {
    cluster.truth.node("node-a").setRunning("httpd", true);

    assertEquals(List.of("httpd runs on node-a as well"), problems());
  }

  @Test
  void blockedSecondInstanceIsAccepted() {
    cluster = servedByB(yaml -> yaml.replace("unit: httpd", BLOCKING));
    cluster.truth.node("node-a").setRunning("httpd", true);
    cluster.fails("node-a", 1, OnFail.BLOCK);

    assertEquals(List.of(), problems());
  }

  @Test
  void failedSecondInstanceWithOnFailRestartIsAProblem() {
    cluster.truth.node("node-a").setRunning("httpd", true);
    cluster.fails("node-a", 1, null);

    assertEquals(List.of("httpd runs on node-a as well"), problems());
  }

  @Test
  void addressThatPointsElsewhereIsAProblem() {
    pointsTo = "node-a";

    assertEquals(List.of("eip is AtNode[node=node-a], not at node-b"), problems());
  }

  @Test
  void anAddressMayStayAtItsGatewayOnlyWhileTheOwnersServiceFails() {
    Supplier<List<String>> problems =
        () ->
            ActiveInTime.findViolations(
                cluster.truth, _ -> true, _ -> new Place.AtFallback("nat-1"), cluster.nowNanos);
    assertEquals(1, problems.get().size());

    cluster.truth.node("node-b").setFailing("httpd", true);

    assertEquals(List.of(), problems.get());
  }

  @Test
  void aServiceThatDoesNotRunIsAProblem() {
    cluster.truth.node("node-b").setRunning("httpd", false);

    assertEquals(List.of("httpd does not run on node-b"), problems());
  }

  @Test
  void onFailStopIsNoReasonForAServiceThatHasNeverFailed() {
    cluster = servedByB(yaml -> yaml.replace("unit: httpd", STOPPING));
    cluster.truth.node("node-b").setRunning("httpd", false);

    assertEquals(List.of("httpd does not run on node-b"), problems());
  }

  @Test
  void onFailStopIsAReasonForAServiceThatHasFailed() {
    cluster = servedByB(yaml -> yaml.replace("unit: httpd", STOPPING));
    cluster.truth.node("node-b").setRunning("httpd", false);
    cluster.fails("node-b", 1, OnFail.STOP);

    assertEquals(List.of(), problems());
  }

  @Test
  void serviceIsFoundByTheNameOfItsUnit() {
    cluster = servedByB(yaml -> yaml.replace("httpd: {", "server: {"));
    cluster.truth.node("node-a").setRunning("httpd", true);

    assertEquals(List.of("server runs on node-a as well"), problems());
  }

  @Test
  void optionalServiceMayStayStoppedAtItsThreshold() {
    servesWithoutOptionalServiceAfterFailures(2);

    assertEquals(List.of(), problems());
  }

  @Test
  void optionalServiceMayNotStayStoppedBelowItsThreshold() {
    servesWithoutOptionalServiceAfterFailures(1);

    assertEquals(
        List.of("web is PARTLY_SERVED on node-b, though [node-a, node-b] may run it"), problems());
  }

  @Test
  void stoppedOptionalServiceDoesNotExcuseTheRestOfItsGroup() {
    servesWithoutOptionalServiceAfterFailures(2);
    cluster.truth.node("node-b").setRunning("httpd", false);

    assertEquals(List.of("httpd does not run on node-b"), problems());
  }

  @Test
  void aStoppedGroupIsAProblemWhileANodeMayRunIt() {
    stopsWithOnlyNodeA();

    assertEquals(List.of(STOPPED), problems());
  }

  @Test
  void aBanIsAReasonOnlyUntilItsLifetimeIsOver() {
    stopsWithOnlyNodeA();
    cluster.grants(TestRecords.ban("web", "node-a", null));
    assertEquals(List.of(), problems());

    cluster.pass(Duration.ofMinutes(61));
    cluster.commits();
    assertEquals(List.of(STOPPED), problems());
  }

  @Test
  void aFailureIsAReasonOnlyUntilItIsForgiven() {
    cluster = servedByB(yaml -> yaml + "defaults: {when-all-fail: stop}");
    stopsWithOnlyNodeA();
    cluster.fails("node-a", 2, null);
    assertEquals(List.of(), problems());

    cluster.orders(
        "node-a",
        "boot",
        cluster.version,
        Order.forWholeGroup("web", 3, Role.BACKUP, Map.of("httpd", 2L)));
    cluster.pass(Duration.ofSeconds(1));
    assertEquals(List.of(STOPPED), problems());
  }

  @Test
  void aHoldForALostNodeThatCannotRunTheGroupIsNoReason() {
    stopsWithOnlyNodeA();
    Hold hold = new Hold.StopFailed("node-b");
    cluster.commits(new ClusterEvent.Held("web", hold));

    assertEquals(List.of(STOPPED + "; held: " + hold.describe()), problems());
  }

  @Test
  void aGroupOnALostNodeIsAProblem() {
    lost = "node-b";

    assertEquals(List.of("web is settled on node-b, which is lost"), problems());
  }

  @Test
  void aClusterOnHoldIsAProblem() {
    Hold hold = new Hold.AllUnreachable();
    cluster.commits(new ClusterEvent.Held(null, hold));

    assertEquals(List.of("the cluster is held: " + hold.describe()), problems());
  }

  @Test
  void groupColocatedWithAStoppedOneMayRunPartially() {
    withDatabase("{type: colocation, group: web, with: db, score: 300}");
    List<String> none = List.of();
    cluster.commits(
        new ClusterEvent.GroupPartiallyActive(
            "web", "node-b", 2, none, none, none, new Cause.NoEligibleNode(), none, false));

    assertEquals(List.of("db is NEW on null, though [node-a, node-b] may run it"), problems());
  }

  @Test
  void aGroupMayWaitForItsPredecessor() {
    withDatabase(ORDER);
    stopsWithOnlyNodeA();

    assertEquals(List.of("db is NEW on null, though [node-a] may run it"), problems());
  }

  @Test
  void aGroupMayStayWithItsLostOwnerWhileItsPredecessorDoesNotRun() {
    withDatabase(ORDER);
    lost = "node-b";

    assertEquals(List.of("db is NEW on null, though [node-a] may run it"), problems());
  }

  @Test
  void aSettledGroupIsJudgedAlthoughItsPredecessorIsStopped() {
    withDatabase(ORDER);
    cluster.truth.node("node-a").setRunning("httpd", true);

    assertTrue(problems().contains("httpd runs on node-a as well"), problems()::toString);
  }

  @Test
  void aNodeInContactThatCountsAsOfflineIsAProblem() {
    cluster.commits(new ClusterEvent.NodeUnreachable("node-a", Duration.ofSeconds(8)));

    assertEquals(List.of("node-a is in contact, but counts as UNREACHABLE"), problems());
  }

  private static CheckedCluster servedByB(UnaryOperator<String> change) {
    CheckedCluster cluster = new CheckedCluster(new NoDecisionLoop(), change);
    cluster.truth.machines().forEach(node -> cluster.truth.node(node).setOutOfContact(false, 0));
    cluster.truth.node("node-b").setRunning("httpd", true);
    cluster.settles("node-b");
    return cluster;
  }

  private void servesWithoutOptionalServiceAfterFailures(int count) {
    cluster = servedByB(CheckedCluster::withOptionalService);
    cluster.exporterFails("node-b", count);
    cluster.commits(
        new ClusterEvent.GroupPartiallyActive(
            "web",
            "node-b",
            2,
            List.of("httpd", "eip"),
            List.of("exporter"),
            List.of(),
            new Cause.NoEligibleNode(),
            List.of(),
            false));
  }

  private void withDatabase(String constraint) {
    cluster =
        servedByB(
            yaml -> yaml.replace("groups:\n", DATABASE) + "constraints: [" + constraint + "]");
  }

  private void stopsWithOnlyNodeA() {
    lost = "node-b";
    cluster.commits(new ClusterEvent.GroupStopped("web", 3, new Cause.NoEligibleNode(), List.of()));
  }

  private List<String> problems() {
    return ActiveInTime.findViolations(
        cluster.truth,
        node -> !node.equals(lost),
        _ -> new Place.AtNode(pointsTo),
        cluster.nowNanos);
  }
}
