package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Fencing;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sequence in which nodes get their orders. */
class OrderSenderTest {

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void noStartIsOrderedWhileALostOwnersOrdersCannotBeReplaced(String lost) {
    serveOn(lost);
    lose(lost);

    assertEquals(other(lost), cluster.owner());
    assertEquals(Role.ACTIVE, role(lost));
    assertEquals(Role.BACKUP, role(other(lost)));
    assertFalse(cluster.node(other(lost)).isActive("web"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void startIsOrderedOnceALostOwnersOrdersAreReplaced(String lost) {
    serveOn(lost);
    lose(lost);

    cluster.channel.deaf(lost, false);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(3);

    assertEquals(Role.BACKUP, role(lost));
    assertTrue(cluster.node(other(lost)).isActive("web"));
  }

  @Test
  void ordersOfAnEarlierBootDoNotDelayTheStart() {
    cluster.channel.deaf("node-a", true);
    cluster.operate(TestRecords.standby("node-a"));
    cluster.node("node-a").reboot();

    cluster.advance(6);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(3);

    assertEquals(Role.ACTIVE, role("node-a"));
    assertTrue(cluster.node("node-b").isActive("web"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void ownerWithAMalformedBeatIsOrderedToBeABackupBeforeTheNextStarts(String lost) {
    serveOn(lost);
    storeMalformed(lost);

    assertEquals(other(lost), cluster.owner());
    assertEquals(Role.BACKUP, role(lost));
    assertTrue(cluster.node(other(lost)).isActive("web"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void noStartIsOrderedWhileOrdersBehindAMalformedBeatCannotBeReplaced(String lost) {
    serveOn(lost);
    cluster.channel.deaf(lost, true);
    storeMalformed(lost);

    assertEquals(other(lost), cluster.owner());
    assertEquals(Role.ACTIVE, role(lost));
    assertFalse(cluster.node(other(lost)).isActive("web"));
  }

  @Test
  void ownerWithAMalformedBeatStaysAHolderUntilItIsFenced() {
    TestCluster fencing = TestCluster.serving(Specs.twoNodes().fence(Fencing.STOP).spec());
    fencing.fence.refuse("node-a", "not allowed");
    fencing.node("node-a").die();
    fencing.channel.poisonBeat(fencing.spec, fencing.spec.node("node-a").orElseThrow(), "{");

    fencing.evaluate(Trigger.SCHEDULE);
    fencing.advance(6);
    fencing.evaluate(Trigger.SCHEDULE);

    assertEquals("node-b", fencing.owner());
    assertEquals(List.of("node-a"), fencing.group().otherHolders());
    assertEquals(Role.BACKUP, fencing.orders("node-b").findOrder("web").orElseThrow().role());
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void noStartIsOrderedWhileALostOwnersOrdersAreUnreadable(String lost) {
    serveOn(lost);
    lose(lost);

    cluster.channel.throttled(lost, true);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(3);

    assertEquals(Role.BACKUP, role(other(lost)));
    assertFalse(cluster.node(other(lost)).isActive("web"));
  }

  @Test
  void startTimeoutBeginsWithTheStartOrder() {
    lose("node-a");
    cluster.channel.throttled("node-a", true);
    for (int minute = 0; minute < 5; minute++) {
      cluster.schedule();
    }
    assertEquals(Role.BACKUP, role("node-b"));

    cluster.channel.throttled("node-a", false);
    cluster.channel.deaf("node-a", false);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(3);

    assertEquals(List.of(), cluster.events(ClusterEvent.StartFailed.class));
    assertTrue(cluster.node("node-b").isActive("web"));
  }

  /** The node dies, and its stored beat is malformed. */
  private void storeMalformed(String node) {
    cluster.node(node).die();
    cluster.channel.poisonBeat(cluster.spec, cluster.spec.node(node).orElseThrow(), "{");
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(6);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(3);
  }

  private void serveOn(String node) {
    if (!node.equals(cluster.owner())) {
      cluster.operate(TestRecords.move("web", node, null));
      cluster.advance(6);
    }
    assertEquals(node, cluster.owner());
    assertTrue(cluster.node(node).isActive("web"));
  }

  /** The node becomes unreachable, and its orders cannot be replaced. */
  private void lose(String node) {
    cluster.channel.deaf(node, true);
    cluster.node(node).die();
    cluster.advance(5);
    cluster.node(other(node)).reportMissed(cluster.node(node), Duration.ofSeconds(5));
    cluster.advance(4);
  }

  private Role role(String node) {
    return cluster.orders(node).findOrder("web").orElseThrow().role();
  }

  private static String other(String node) {
    return List.of("node-a", "node-b").stream().filter(n -> !n.equals(node)).findFirst().get();
  }
}
