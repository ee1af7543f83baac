package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a node counts as unreachable, and how the controller reacts. */
class UnreachableNodeTest {

  private static final Duration LONG_SILENCE = Duration.ofSeconds(5);

  @Test
  void movesTheGroupsOfAnUnreachableNode() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.node("node-a").die();
    cluster.advance(5);
    cluster.node("node-b").reportMissed(cluster.node("node-a"), LONG_SILENCE);
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
    assertTrue(cluster.node("node-b").isActive("web"));
    assertInstanceOf(
        Cause.NodeUnreachable.class,
        cluster.events(ClusterEvent.OwnerChanged.class).getLast().cause());
  }

  @Test
  void scheduleFindsAnUnreachableNodeWithoutWatchers() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.schedule();
    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
  }

  /** The new group is checked every interval, and the timeout is 3.5 intervals. */
  @Test
  void findsAnUnreachableNodeAlsoWhileANewGroupWaitsForItsAnswer() {
    ClusterSpec spec = rare(Specs.twoNodes().spec());
    TestCluster cluster = TestCluster.serving(spec);
    cluster.schedule();
    cluster.node("node-a").die();
    List<GroupSpec> both =
        List.of(spec.groups().getFirst(), Specs.twoNodes().group("db", "mysqld"));
    cluster.apply(spec.withNodesAndGroups(spec.nodes(), both));

    for (int minute = 0; minute < 5; minute++) {
      cluster.schedule();
    }

    assertEquals("node-b", cluster.owner());
  }

  /** Returns the spec with a beat every 30 s. */
  private static ClusterSpec rare(ClusterSpec spec) {
    return new ClusterSpec(
        spec.cluster(),
        BeatSpec.withoutLink(Duration.ofSeconds(30), Duration.ofSeconds(105)),
        spec.selfFencing(),
        spec.fence(),
        spec.limits(),
        spec.symmetric(),
        spec.nodes(),
        spec.groups(),
        spec.constraints(),
        spec.probes(),
        List.of(),
        spec.topic(),
        List.of());
  }

  @Test
  void ignoresAPeerReportAfterANewerBeat() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.node("node-b").reportMissed(cluster.node("node-a"), LONG_SILENCE);
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
    assertEquals(List.of(), cluster.events(ClusterEvent.NodeUnreachable.class));
  }

  @Test
  void holdsWhenEveryNodeIsUnreachable() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    long calls = cluster.addresses.calls().size();

    cluster.node("node-a").die();
    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
    assertEquals(calls, cluster.addresses.calls().size());
    assertEquals(
        List.of(new ClusterEvent.Held(null, new Hold.AllUnreachable())),
        cluster.events(ClusterEvent.Held.class));
  }

  /** The nodes may only have lost the store, so the owner may still be serving. */
  @Test
  void stoppingTheLastServerNeedsConsentWhileAllNodesAreUnreachable() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(new OperatorCommand.Standby("node-b", false));
    cluster.actors.values().forEach(TestNode::die);
    cluster.schedule();
    cluster.schedule();
    assertEquals(new Hold.AllUnreachable(), cluster.record().hold());

    cluster.operate(new OperatorCommand.Standby("node-a", false));

    assertFalse(cluster.record().node("node-a").standby());
  }

  @Test
  void aDeadNodeThatWasUnreadableWhenTheHoldEndedGetsNoGroup() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.actors.values().forEach(TestNode::die);
    cluster.schedule();
    cluster.schedule();
    cluster.channel.throttled("node-b", true);
    cluster.node("node-a").resume();
    cluster.node("node-a").beat();
    cluster.evaluate();
    assertEquals(1, cluster.events(ClusterEvent.HoldEnded.class).size());

    cluster.channel.throttled("node-b", false);
    cluster
        .node("node-a")
        .reports(
            ResourceReport.basic(
                "httpd", ResourceReport.State.FAILED, ResourceReport.FATAL, "broken"));
    cluster.node("node-a").beat();
    cluster.evaluate();

    assertEquals("node-a", cluster.group().destination());
  }

  /** The third time may be the one that lasts. */
  @Test
  void theLossOfAllNodesIsAlertedAfterEveryAllClear() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    for (int time = 0; time < 3; time++) {
      cluster.actors.values().forEach(TestNode::die);
      cluster.schedule();
      cluster.schedule();
      cluster.actors.values().forEach(TestNode::reboot);
      cluster.advance(6);
      cluster.after(Duration.ofMinutes(12));
    }

    assertEquals(
        3,
        cluster.notifier.delivered().stream()
            .filter(mail -> mail.alert().subject().endsWith("every node is unreachable"))
            .count());
  }

  @Test
  void wrongClockDoesNotMoveAnAddressWhileEveryNodeIsUnreachable() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    Instant lastBeats = cluster.clock.now();
    cluster.actors.values().forEach(TestNode::die);
    cluster.addresses.assign(Specs.EIP, "node-b");
    long calls = cluster.addresses.calls().size();

    cluster.clock.advance(Duration.ofMinutes(5));
    cluster.clock.jump(lastBeats);
    cluster.evaluate(Trigger.SCHEDULE);

    assertEquals(calls, cluster.addresses.calls().size());
  }

  @Test
  void givesEveryNodeAGracePeriodAfterAHold() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.node("node-a").die();
    cluster.node("node-b").die();
    cluster.schedule();

    cluster.node("node-b").resume();
    cluster.node("node-b").reportMissed(cluster.node("node-a"), LONG_SILENCE);
    cluster.advance(1);
    assertEquals("node-a", cluster.owner());

    cluster.advance(4);
    cluster.node("node-b").reportMissed(cluster.node("node-a"), LONG_SILENCE);
    cluster.advance(2);
    assertEquals("node-b", cluster.owner());
  }

  @Test
  void decidesNothingWhileBeatsCannotBeRead() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    ClusterRecord before = cluster.record();

    cluster.channel.outage("the table is gone");
    cluster.evaluate(Trigger.SCHEDULE);

    assertTrue(cluster.record().hasSameDecisionsAs(before));
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void failsOverAtOnceFromANodeThatShutDown() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  @Test
  void powersAnUnreachableNodeOffBeforeItTakesItsGroup() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().fence(Fencing.STOP).spec());
    cluster.node("node-a").die();
    cluster.advance(5);

    cluster.node("node-b").reportMissed(cluster.node("node-a"), LONG_SILENCE);
    cluster.advance(4);

    assertTrue(cluster.fence.isOff("node-a"));
    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }
}
