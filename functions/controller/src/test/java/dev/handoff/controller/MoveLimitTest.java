package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Limits;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Groups that move too often. */
class MoveLimitTest {

  @Test
  void groupAtItsLimitDoesNotMoveToABetterNode() {
    TestCluster cluster = atMoveLimitOnNodeB();

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Hold.MoveLimitReached.class, cluster.group().hold());
    assertEquals(1, cluster.events(ClusterEvent.Held.class).size());
  }

  @Test
  void groupAtMoveLimitLeavesANodeWhoseServiceFails() {
    TestCluster cluster = atMoveLimitOnNodeB();

    failTwice(cluster, "node-b");
    cluster.advance(4);

    assertTrue(cluster.node("node-a").isActive("web"));
    assertNull(cluster.group().hold());
  }

  @Test
  void groupAtMoveLimitLeavesANodeThatShutsDown() {
    TestCluster cluster = atMoveLimitOnNodeB();

    cluster.node("node-b").leave();
    cluster.evaluate();
    cluster.advance(4);

    assertTrue(cluster.node("node-a").isActive("web"));
    assertNull(cluster.group().hold());
  }

  @Test
  void theDurationOfAFailoverDoesNotCountTheTimeOfParking() {
    TestCluster cluster = atMoveLimitOnNodeB();
    cluster.after(Duration.ofMinutes(10));

    cluster.node("node-b").leave();
    cluster.evaluate();
    cluster.advance(4);

    Duration told =
        HandoverFinder.findAll(cluster.journal.newest(cluster.spec.cluster(), 1000)).stream()
            .flatMap(handover -> Stream.ofNullable(handover.course()))
            .toList()
            .getLast()
            .total();
    assertTrue(told.compareTo(Duration.ofSeconds(10)) < 0, told::toString);
  }

  @Test
  void moveLimitEndsWithTheWindow() {
    TestCluster cluster = atMoveLimitOnNodeB();

    cluster.after(Duration.ofHours(1));
    cluster.advance(4);

    assertTrue(cluster.node("node-a").isActive("web"));
    assertNull(cluster.group().hold());
  }

  @Test
  void manualMoveEndsParking() {
    TestCluster cluster = atMoveLimitOnNodeB();

    cluster.operate(TestRecords.move("web", "node-a", null));
    cluster.advance(4);

    assertTrue(cluster.node("node-a").isActive("web"));
    assertNull(cluster.group().hold());
  }

  @Test
  void groupAtMoveLimitStartsAgainWhereItsNodeHasRebooted() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes().limits(new Limits(1, Duration.ofHours(1), Duration.ZERO)).spec());
    failTwice(cluster, "node-a");
    cluster.node("node-a").reboot();
    cluster.advance(2);
    assertEquals("node-b", cluster.owner());

    cluster.node("node-b").reboot();
    cluster.advance(5);

    assertEquals("node-b", cluster.owner());
    assertTrue(cluster.node("node-b").isActive("web"));
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  private static void failTwice(TestCluster cluster, String node) {
    cluster.node(node).fail("web", "httpd", false);
    cluster.advance(1);
    cluster.node(node).fail("web", "httpd", true);
    cluster.advance(4);
  }

  private static TestCluster atMoveLimitOnNodeB() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .preferring("node-a", 5000)
                .limits(new Limits(1, Duration.ofHours(1), Duration.ZERO))
                .spec());
    failTwice(cluster, "node-a");
    cluster.node("node-a").reboot();
    cluster.advance(4);
    return cluster;
  }
}
