package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.Operator.Reply;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.Notifier;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Isolation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deleting a cluster, and what remains afterwards. */
class DestroyTest {

  @Test
  void keepDeletesTheClusterAndChangesNothingElse() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    int calls = stage.addresses.calls().size();

    Reply.Done reply = done(stage, new DeletionPolicy.Keep());

    assertTrue(reply.message().contains("is destroyed"), reply.message());
    assertGone(stage);
    assertEquals(calls, stage.addresses.calls().size());
    assertEquals(List.of(), stage.addresses.releases());
    assertEquals(new Place.AtNode("node-a"), place(stage));
    stage.play(5);
    assertTrue(stage.node("node-a").isActive("web"));
    ClusterEvent.ClusterDestroyed last =
        assertInstanceOf(ClusterEvent.ClusterDestroyed.class, stage.happenings().getLast());
    assertEquals("stays at node-a", last.addresses().get("eipalloc-1"));
    assertTrue(
        stage.notifier.delivered().getLast().alert().subject().contains("destroyed"),
        stage.notifier.delivered().toString());
  }

  @Test
  void releasesAddressesOnceTheGroupsHaveStopped() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());

    Reply.Done reply = done(stage, new DeletionPolicy.Release());

    assertTrue(reply.message().contains("is being destroyed"), reply.message());
    assertEquals(List.of(), stage.addresses.releases());
    assertEquals(new Place.AtNode("node-a"), place(stage));
    stage.play(3);
    assertGone(stage);
    assertFalse(stage.node("node-a").isActive("web"));
    assertEquals(new Place.Nowhere(), place(stage));
    assertEquals(List.of("eip"), stage.addresses.releases());
  }

  @Test
  void releasesAddressesEvenIfAllNodesAreDead() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.evaluate(Trigger.SCHEDULE);
    stage.node("node-a").die();
    stage.node("node-b").die();
    stage.schedule();
    assertEquals(1, stage.happenings(ClusterEvent.Held.class).size());

    done(stage, new DeletionPolicy.Release());
    stage.schedule();

    assertGone(stage);
    assertEquals(new Place.Nowhere(), place(stage));
  }

  @Test
  void doesNotReleaseBeforeAMoveCanNoLongerLandLate() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.addresses.failNext("eip", FaultyAddresses.Fault.APPLY_LATE);
    stage.node("node-a").leave();
    Killing killing = new Killing(stage.ports, 9, Killing.Moment.AFTER);
    try {
      new Evaluation(killing.ports()).run("cluster-1", Trigger.BEAT);
    } catch (Killing.Killed expected) {
      // the call to move the address is on its way
    }
    assertInstanceOf(Phase.Moving.class, stage.phase());
    var late = java.util.Objects.requireNonNull(stage.group().callsMayLandUntil());

    stage.operate(new OperatorCommand.Destroy(new DeletionPolicy.Release()));
    assertTrue(
        stage.addresses.releases().isEmpty() || !stage.clock.now().isBefore(late),
        "released while a move could still land");
    stage.addresses.land();
    stage.schedule();
    stage.schedule();

    assertGone(stage);
    assertEquals(new Place.Nowhere(), place(stage));
  }

  @Test
  void movesEverythingToTheNodeThatIsNamed() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());

    done(stage, new DeletionPolicy.MoveTo("node-b"));
    stage.play(4);

    assertGone(stage);
    assertTrue(stage.node("node-b").isActive("web"));
    assertFalse(stage.node("node-a").isActive("web"));
    assertEquals(new Place.AtNode("node-b"), place(stage));
  }

  @Test
  void refusesATargetNodeThatCannotRunTheGroup() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.operate(new OperatorCommand.Standby("node-b"));
    var before = stage.record();

    Reply.Refused reply =
        assertInstanceOf(
            Reply.Refused.class,
            stage.operate(new OperatorCommand.Destroy(new DeletionPolicy.MoveTo("node-b"))));

    assertTrue(reply.why().contains("node-b cannot run web now: standby"), reply.why());
    assertEquals(before, stage.record());
  }

  @Test
  void deletionCanBeCancelledUntilItIsDone() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    done(stage, new DeletionPolicy.Release());
    assertInstanceOf(
        Reply.Refused.class, stage.operate(new OperatorCommand.Move("web", "node-b", null)));

    assertInstanceOf(Reply.Done.class, stage.apply(stage.spec));
    stage.play(6);

    assertNull(stage.record().deletion());
    assertEquals(List.of(), stage.addresses.releases());
    assertInstanceOf(Phase.Settled.class, stage.phase());
    assertTrue(stage.node(java.util.Objects.requireNonNull(stage.owner())).isActive("web"));
  }

  @Test
  void destroyCanBeRepeatedDuringAndAfterTheDeletion() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    done(stage, new DeletionPolicy.Release());
    done(stage, new DeletionPolicy.Release());
    stage.play(3);
    assertGone(stage);

    Reply.Done reply = done(stage, new DeletionPolicy.Release());

    assertTrue(reply.message().contains("already destroyed"), reply.message());
    assertEquals(1, stage.happenings(ClusterEvent.ClusterDestroyed.class).size());
    assertInstanceOf(
        Reply.Refused.class, new Operator(stage.ports).run("typo", new OperatorCommand.Destroy()));
  }

  @Test
  void alertsOnceOnARefusedReleaseAndKeepsRetrying() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.addresses.failNext("eip", FaultyAddresses.Fault.REFUSE, FaultyAddresses.Fault.REFUSE);

    done(stage, new DeletionPolicy.Release());
    stage.play(3);
    stage.schedule();

    assertEquals(1, stage.happenings(ClusterEvent.AddressMoveRefused.class).size());
    assertInstanceOf(Reading.Found.class, stage.store.read("cluster-1"));
    stage.schedule();
    assertGone(stage);
  }

  @Test
  void waitsForANodeThatCannotStopAndMustNotBeIgnored() {
    TestCluster stage =
        TestCluster.serving(
            Specs.twoNodes()
                .isolation(new Isolation(Duration.ofSeconds(2), Isolation.Action.STOP))
                .spec());
    stage.node("node-a").cannotStop("web");

    done(stage, new DeletionPolicy.Release());
    stage.play(20);
    stage.schedule();
    assertEquals(List.of(), stage.addresses.releases());

    stage.node("node-a").heal();
    stage.play(3);
    assertGone(stage);
  }

  @Test
  void recreatedClusterAdoptsRunningGroups() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.operate(new OperatorCommand.Move("web", "node-b", null));
    stage.play(3);
    done(stage, new DeletionPolicy.Keep());
    stage.play(3);

    stage.apply(stage.spec);
    for (int beat = 0; beat < 8; beat++) {
      stage.play(1);
      assertTrue(stage.node("node-b").isActive("web"), "after beat " + beat);
      assertFalse(stage.node("node-a").isActive("web"), "after beat " + beat);
    }

    assertEquals("node-b", stage.owner());
    // Nodes may remember the second epoch, and obey none that is not higher.
    assertEquals(3, stage.group().epoch());
    assertInstanceOf(Phase.Settled.class, stage.phase());
    assertEquals(new Place.AtNode("node-b"), place(stage));
  }

  @Test
  void deletionWaitsForItsAlertUnlessTheTopicIsMissing() {
    TestCluster slow = TestCluster.serving(Specs.twoNodes().spec());
    slow.notifier.failNext(MemoryNotifier.Fault.FAIL);
    done(slow, new DeletionPolicy.Keep());
    assertInstanceOf(Reading.Found.class, slow.store.read("cluster-1"));
    slow.evaluate(Trigger.SCHEDULE);
    assertGone(slow);

    TestCluster gone = TestCluster.serving(Specs.twoNodes().spec());
    gone.notifier.drop("topic");
    done(gone, new DeletionPolicy.Keep());
    assertGone(gone);
  }

  @Test
  void deletionCancelledDuringItsAlertKeepsTheCluster() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    Notifier meanwhile =
        (topic, alert) -> {
          if (alert.subject().contains("destroyed")) {
            stage.notifier.failNext(MemoryNotifier.Fault.FAIL); // the alert stays pending
            stage.operate(new OperatorCommand.Apply(stage.spec));
          }
          return stage.notifier.send(topic, alert);
        };

    Ports ports =
        new Ports(
            stage.store,
            stage.channel,
            stage.addresses,
            stage.journal,
            meanwhile,
            stage.fence,
            stage.fleet,
            stage.time);
    Reply reply =
        new Operator(ports)
            .run("cluster-1", new OperatorCommand.Destroy(new DeletionPolicy.Keep()), "somebody");

    assertInstanceOf(Reply.Done.class, reply);
    assertInstanceOf(Reading.Found.class, stage.store.read("cluster-1"));
    assertNull(stage.record().deletion());
    assertInstanceOf(
        NodeReading.Heard.class,
        stage.channel.read(stage.spec).get("node-a"),
        "its nodes were forgotten");
  }

  private static Reply.Done done(TestCluster stage, DeletionPolicy policy) {
    return assertInstanceOf(Reply.Done.class, stage.operate(new OperatorCommand.Destroy(policy)));
  }

  private static void assertGone(TestCluster stage) {
    assertInstanceOf(Reading.Absent.class, stage.store.read("cluster-1"));
    assertEquals(
        1,
        stage.happenings(ClusterEvent.ClusterDestroyed.class).size(),
        stage.happenings()::toString);
  }

  private static Place place(TestCluster stage) {
    Located located = stage.addresses.locate(stage.spec, List.of(Specs.EIP)).getFirst();
    return located.place();
  }
}
