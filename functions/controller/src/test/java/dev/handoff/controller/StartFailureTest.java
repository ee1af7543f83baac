package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Meta;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code start-failure-is-fatal: false}. */
class StartFailureTest {

  private static final OperatorCommand TO_B = TestRecords.move("web", "node-b", null);

  @Test
  void aFailedStartThatIsNotFatalDoesNotBanTheNode() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().lenient());
    cluster.node("node-b").startsFail(true);

    cluster.operate(TO_B);
    while (cluster.record().node("node-b").failures("httpd").count() == 0) {
      cluster.advance(1);
    }
    cluster.node("node-b").startsFail(false);
    cluster.advance(4);

    assertEquals("node-b", cluster.owner());
    assertEquals(List.of(), cluster.events(ClusterEvent.StartFailed.class));
    assertEquals(1, cluster.record().node("node-b").failures("httpd").count());
  }

  @Test
  void thresholdLimitsRepeatedStartFailures() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().lenient());
    cluster.node("node-b").startsFail(true);

    cluster.operate(TO_B);
    cluster.advance(4);

    assertEquals("node-a", cluster.owner());
    assertEquals(2, cluster.record().node("node-b").failures("httpd").count());
  }

  @Test
  void retryingNodeDoesNotCountAsUnresponsive() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes().meta(Specs.failing(1_000_000, Duration.ZERO)).lenient());
    cluster.node("node-b").startsForeverFail();

    cluster.operate(TO_B);
    cluster.advance(60);

    assertEquals("node-b", cluster.owner());
    assertEquals(List.of(), cluster.events(ClusterEvent.StartFailed.class));
  }

  @Test
  void aFatalFailedStartSendsTheGroupBackAtOnce() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-b").startsFail(true);

    cluster.operate(TO_B);
    cluster.advance(4);

    assertEquals("node-a", cluster.owner());
    assertEquals(1_000_000, cluster.record().node("node-b").failures("httpd").count());
  }

  @Test
  void lateOrdersStartNothingBesideTheNextOwner() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    cluster.node("node-b").ignoresOrders(true);
    cluster.node("node-a").leave();
    cluster.evaluate();
    for (int i = 0; i < 100 && cluster.events(ClusterEvent.StartFailed.class).isEmpty(); i++) {
      cluster.advance(1);
      cluster.evaluate();
    }

    assertEquals(1, cluster.events(ClusterEvent.StartFailed.class).size());
    assertTrue(
        cluster.orders("node-c").findOrder("web").filter(o -> o.role() == Role.ACTIVE).isEmpty());
    cluster.node("node-b").ignoresOrders(false);
    cluster.advance(4);

    assertEquals("node-c", cluster.owner());
    assertFalse(cluster.node("node-b").isActive("web"));
  }

  @Test
  void banAfterAFailedStartEndsWithTheFailureTimeout() {
    TestCluster cluster = bannedFromItsLastNode(Duration.ofMinutes(5));

    cluster.after(Duration.ofMinutes(5));
    cluster.advance(3);

    assertTrue(cluster.node("node-b").isActive("web"));
  }

  @Test
  void banAfterAFailedStartEndsWithAReboot() {
    TestCluster cluster = bannedFromItsLastNode(Duration.ZERO);

    cluster.node("node-b").reboot();
    cluster.advance(4);

    assertTrue(cluster.node("node-b").isActive("web"));
  }

  @Test
  void equalFailuresOnAllNodesAreNamedAsOneCause() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster
        .actors
        .values()
        .forEach(
            node -> node.reports(ResourceReport.basic("httpd", State.FAILED, 2, "answered 503")));
    cluster.advance(4);

    assertEquals(
        "httpd fails in the same way on node-a and node-b, so check what they share: answered 503",
        cluster.events(ClusterEvent.GroupPartiallyActive.class).getLast().reasons().getLast());
  }

  @Test
  void explainSaysThatWithoutAThresholdOnlyAFailedStartMovesTheGroup() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().meta(Meta.PACEMAKER).spec());

    assertEquals(
        "a failed start of httpd, but no other failure: its migration-threshold is unlimited",
        cluster.explain("web").moveTriggers().getLast());
  }

  private static TestCluster bannedFromItsLastNode(Duration failureTimeout) {
    TestCluster cluster =
        TestCluster.serving(Specs.twoNodes().meta(Specs.failing(2, failureTimeout)).spec());
    cluster.node("node-b").ignoresOrders(true);
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.schedule();
    cluster.node("node-b").heal();
    cluster.schedule();
    assertNull(cluster.owner());
    return cluster;
  }
}
