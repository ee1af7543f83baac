package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Limits;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Groups that move too often. */
class ParkingTest {

  @Test
  void groupAtItsLimitDoesNotMoveToABetterNode() {
    TestCluster stage = parkedOnNodeB();

    assertEquals("node-b", stage.owner());
    assertInstanceOf(Hold.MoveLimitReached.class, stage.group().hold());
    assertEquals(1, stage.happenings(ClusterEvent.Held.class).size());
  }

  @Test
  void parkedGroupLeavesANodeWhoseServiceFails() {
    TestCluster stage = parkedOnNodeB();

    failTwice(stage, "node-b");
    stage.play(4);

    assertTrue(stage.node("node-a").isActive("web"));
    assertNull(stage.group().hold());
  }

  @Test
  void parkedGroupLeavesANodeThatShutsDown() {
    TestCluster stage = parkedOnNodeB();

    stage.node("node-b").leave();
    stage.evaluate();
    stage.play(4);

    assertTrue(stage.node("node-a").isActive("web"));
    assertNull(stage.group().hold());
  }

  @Test
  void parkingEndsWithTheWindow() {
    TestCluster stage = parkedOnNodeB();

    stage.after(Duration.ofHours(1));
    stage.play(4);

    assertTrue(stage.node("node-a").isActive("web"));
    assertNull(stage.group().hold());
  }

  @Test
  void manualMoveEndsParking() {
    TestCluster stage = parkedOnNodeB();

    stage.operate(new OperatorCommand.Move("web", "node-a", null));
    stage.play(4);

    assertTrue(stage.node("node-a").isActive("web"));
    assertNull(stage.group().hold());
  }

  @Test
  void aParkedGroupStartsAgainWhereItsNodeHasRebooted() {
    TestCluster stage =
        TestCluster.serving(Specs.twoNodes().limits(new Limits(1, Duration.ofHours(1))).spec());
    failTwice(stage, "node-a");
    stage.node("node-a").reboot();
    stage.play(2);
    assertEquals("node-b", stage.owner());

    stage.node("node-b").reboot();
    stage.play(5);

    assertEquals("node-b", stage.owner());
    assertTrue(stage.node("node-b").isActive("web"));
    assertInstanceOf(Phase.Settled.class, stage.phase());
  }

  private static void failTwice(TestCluster stage, String node) {
    stage.node(node).fail("web", "httpd", false);
    stage.play(1);
    stage.node(node).fail("web", "httpd", true);
    stage.play(4);
  }

  private static TestCluster parkedOnNodeB() {
    TestCluster stage =
        TestCluster.serving(
            Specs.twoNodes()
                .preferring("node-a", 5000)
                .limits(new Limits(1, Duration.ofHours(1)))
                .spec());
    failTwice(stage, "node-a");
    stage.node("node-a").reboot();
    stage.play(4);
    return stage;
  }
}
