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
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    failTwice(stage, "node-a");
    assertEquals("node-b", stage.owner());
    failTwice(stage, "node-b");
    return stage;
  }

  private static void failTwice(TestCluster stage, String node) {
    stage.node(node).fail("web", "httpd", false);
    stage.play(2);
    stage.node(node).fail("web", "httpd", true);
    stage.play(4);
  }

  private static ClusterSpec httpd(GroupSpec.TargetRole role) {
    return Specs.twoNodes()
        .with("httpd", o -> new ResourceOptions(o.meta(), role, o.managed(), o.critical()));
  }

  @Test
  void theAddressStaysWhereItIsAndTheServiceThatNoNodeMayRunStops() {
    TestCluster stage = failedEverywhere();

    assertEquals("node-b", stage.owner());
    assertInstanceOf(Phase.PartiallyActive.class, stage.phase());
    assertEquals(List.of("httpd"), stage.group().inactive());
    assertEquals(List.of("httpd"), stage.orders("node-b").of("web").orElseThrow().stopped());
    assertFalse(stage.node("node-b").runs("web", "httpd"));
    assertEquals(new FaultyAddresses.Call("eip", "node-b"), stage.addresses.calls().getLast());
  }

  @Test
  void alertNamesTheRunningAndTheStoppedResources() {
    TestCluster stage = failedEverywhere();

    Alert alert = stage.notifier.delivered().getLast().alert();
    assertEquals("cluster-1/web: eip on node-b, httpd stopped (no eligible node)", alert.subject());
    assertTrue(alert.text().contains("- node-a: httpd failed 2 of 2"), alert.text());
    assertTrue(alert.text().contains("- node-b: httpd failed 2 of 2"), alert.text());
    assertEquals(1, stage.happenings(ClusterEvent.GroupPartiallyActive.class).size());
  }

  @Test
  void aCleanupWhereTheAddressIsStartsTheServiceThere() {
    TestCluster stage = failedEverywhere();

    stage.operate(CLEAN_B);
    stage.play(3);

    assertEquals("node-b", stage.owner());
    assertInstanceOf(Phase.Settled.class, stage.phase());
    assertTrue(stage.node("node-b").runs("web", "httpd"));
  }

  @Test
  void aCleanupElsewhereTakesTheAddressThere() {
    TestCluster stage = failedEverywhere();

    stage.operate(new OperatorCommand.Cleanup("httpd", "node-a"));
    stage.play(4);

    assertEquals("node-a", stage.owner());
    assertTrue(stage.node("node-a").runs("web", "httpd"));
  }

  @Test
  void addressOfAPartialGroupMovesOffALostNode() {
    TestCluster stage = failedEverywhere();

    stage.node("node-b").die();
    stage.schedule();
    stage.schedule();
    stage.play(3);

    assertEquals("node-a", stage.owner());
    assertEquals(List.of("httpd"), stage.group().inactive());
    assertFalse(stage.node("node-a").runs("web", "httpd"));
    assertEquals(new FaultyAddresses.Call("eip", "node-a"), stage.addresses.calls().getLast());
  }

  @Test
  void memberWithTargetRoleStoppedDoesNotRun() {
    TestCluster stage = new TestCluster(httpd(GroupSpec.TargetRole.STOPPED));
    stage.apply(stage.spec);
    stage.play(6);

    assertEquals("node-a", stage.owner());
    assertEquals(List.of("httpd"), stage.group().inactive());
    assertFalse(stage.node("node-a").runs("web", "httpd"));
    assertEquals(
        "cluster-1/web: eip on node-a, httpd stopped (target-role is stopped)",
        stage.notifier.delivered().getLast().alert().subject());
  }

  @Test
  void memberStartsWhenItsTargetRoleIsStartedAgain() {
    TestCluster stage = new TestCluster(httpd(GroupSpec.TargetRole.STOPPED));
    stage.apply(stage.spec);
    stage.play(6);

    stage.apply(httpd(GroupSpec.TargetRole.STARTED));
    stage.play(4);

    assertInstanceOf(Phase.Settled.class, stage.phase());
    assertTrue(stage.node("node-a").runs("web", "httpd"));
  }

  @Test
  void membersAfterTheOneThatFailsStopWithIt() {
    TestCluster stage =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(
                    Specs.EIP,
                    Specs.service("httpd", Service.Runs.ACTIVE),
                    Specs.service("php", Service.Runs.ACTIVE))
                .meta(Specs.failing(2, Duration.ZERO))
                .spec());
    stage.operate(new OperatorCommand.Ban("web", "node-b", null));

    failTwice(stage, "node-a");

    assertEquals(List.of("httpd", "php"), stage.group().inactive());
  }

  @Test
  void inactiveAddressIsNotMoved() {
    TestCluster stage =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(
                    Specs.service("db", Service.Runs.ACTIVE),
                    Specs.service("httpd", Service.Runs.ACTIVE),
                    Specs.EIP)
                .spec());
    failTwice(stage, "node-a");
    failTwice(stage, "node-b");
    assertEquals(List.of("httpd", "eip"), stage.group().inactive());
    int calls = stage.addresses.calls().size();

    stage.node("node-b").die();
    stage.schedule();
    stage.schedule();
    stage.play(3);

    assertEquals("node-a", stage.owner());
    assertEquals(calls, stage.addresses.calls().size());
  }
}
