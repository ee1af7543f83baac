package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where no node may run all of a group, the members before the one that fails stay. */
class PartialGroupTest {

  private static final OperatorCommand CLEAN_B = new OperatorCommand.Cleanup("httpd", "node-b");

  /** Both nodes at their threshold: first node-a, then node-b. */
  private static TestCluster failedEverywhere() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    failTwice(cluster, "node-a");
    assertEquals("node-b", cluster.owner());
    failTwice(cluster, "node-b");
    return cluster;
  }

  private static void failTwice(TestCluster cluster, String node) {
    cluster.node(node).fail("web", "httpd", false);
    cluster.advance(2);
    cluster.node(node).fail("web", "httpd", true);
    cluster.advance(4);
  }

  private static ClusterSpec httpd(GroupSpec.TargetRole role) {
    return Specs.twoNodes()
        .with("httpd", o -> new ResourceOptions(o.meta(), role, o.managed(), o.critical()));
  }

  @Test
  void theAddressStaysWhereItIsAndTheServiceThatNoNodeMayRunStops() {
    TestCluster cluster = failedEverywhere();

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.PartiallyActive.class, cluster.phase());
    assertEquals(List.of("httpd"), cluster.group().inactive());
    assertEquals(
        List.of("httpd"), cluster.orders("node-b").findOrder("web").orElseThrow().stopped());
    assertFalse(cluster.node("node-b").runs("web", "httpd"));
    assertEquals(new FaultyAddresses.Call("eip", "node-b"), cluster.addresses.calls().getLast());
  }

  @Test
  void alertNamesTheRunningAndTheStoppedResources() {
    TestCluster cluster = failedEverywhere();

    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertEquals(
        "cluster-1/web: 203.0.113.10 is DOWN; it runs only in part: httpd stopped (no eligible node)",
        alert.subject());
    assertTrue(alert.text().contains("- node-a: httpd failed 2 of 2"), alert.text());
    assertTrue(alert.text().contains("- node-b: httpd failed 2 of 2"), alert.text());
    assertEquals(1, cluster.events(ClusterEvent.GroupPartiallyActive.class).size());
  }

  @Test
  void aCleanupWhereTheAddressIsStartsTheServiceThere() {
    TestCluster cluster = failedEverywhere();

    cluster.operate(CLEAN_B);
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node("node-b").runs("web", "httpd"));
  }

  @Test
  void aCleanupElsewhereTakesTheAddressThere() {
    TestCluster cluster = failedEverywhere();

    cluster.operate(new OperatorCommand.Cleanup("httpd", "node-a"));
    cluster.advance(4);

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.node("node-a").runs("web", "httpd"));
  }

  @Test
  void addressOfAPartialGroupMovesOffALostNode() {
    TestCluster cluster = failedEverywhere();

    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
    assertEquals(List.of("httpd"), cluster.group().inactive());
    assertFalse(cluster.node("node-a").runs("web", "httpd"));
    assertEquals(new FaultyAddresses.Call("eip", "node-a"), cluster.addresses.calls().getLast());
  }

  @Test
  void memberWithTargetRoleStoppedDoesNotRun() {
    TestCluster cluster = new TestCluster(httpd(GroupSpec.TargetRole.STOPPED));
    cluster.apply(cluster.spec);
    cluster.advance(6);

    assertEquals("node-a", cluster.owner());
    assertEquals(List.of("httpd"), cluster.group().inactive());
    assertFalse(cluster.node("node-a").runs("web", "httpd"));
    assertEquals(
        "cluster-1/web: 203.0.113.10 is stopped; httpd stopped (target-role is stopped)",
        cluster.notifier.delivered().getLast().alert().subject());
  }

  @Test
  void memberStartsWhenItsTargetRoleIsStartedAgain() {
    TestCluster cluster = new TestCluster(httpd(GroupSpec.TargetRole.STOPPED));
    cluster.apply(cluster.spec);
    cluster.advance(6);

    cluster.apply(httpd(GroupSpec.TargetRole.STARTED));
    cluster.advance(4);

    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node("node-a").runs("web", "httpd"));
  }

  @Test
  void membersAfterTheOneThatFailsStopWithIt() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(
                    Specs.EIP,
                    Specs.service("httpd", Service.Runs.ACTIVE),
                    Specs.service("php", Service.Runs.ACTIVE))
                .meta(Specs.failing(2, Duration.ZERO))
                .spec());
    cluster.operate(TestRecords.ban("web", "node-b", null));

    failTwice(cluster, "node-a");

    assertEquals(List.of("httpd", "php"), cluster.group().inactive());
  }

  @Test
  void inactiveAddressIsNotMoved() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(
                    Specs.service("db", Service.Runs.ACTIVE),
                    Specs.service("httpd", Service.Runs.ACTIVE),
                    Specs.EIP)
                .spec());
    failTwice(cluster, "node-a");
    failTwice(cluster, "node-b");
    assertEquals(List.of("httpd", "eip"), cluster.group().inactive());
    int calls = cluster.addresses.calls().size();

    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
    assertEquals(calls, cluster.addresses.calls().size());
  }
}
