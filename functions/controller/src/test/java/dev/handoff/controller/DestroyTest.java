package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.EvaluationRun;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.Notifier;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deleting a cluster, and what remains afterwards. */
class DestroyTest {

  @Test
  void keepDeletesTheClusterAndChangesNothingElse() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    int calls = cluster.addresses.calls().size();

    Reply.Done reply = done(cluster, new DeletionPolicy.Keep());

    assertTrue(reply.message().contains("is destroyed"), reply.message());
    assertGone(cluster);
    assertEquals(calls, cluster.addresses.calls().size());
    assertEquals(List.of(), cluster.addresses.releases());
    assertEquals(new Place.AtNode("node-a"), place(cluster));
    cluster.advance(5);
    assertTrue(cluster.node("node-a").isActive("web"));
    ClusterEvent.ClusterDestroyed last =
        assertInstanceOf(ClusterEvent.ClusterDestroyed.class, cluster.events().getLast());
    assertEquals("stays at node-a", last.addresses().get("203.0.113.10"));
    assertTrue(
        cluster.notifier.delivered().getLast().alert().subject().contains("destroyed"),
        cluster.notifier.delivered().toString());
  }

  @Test
  void ordersThatLandAfterTheDestroyAreNotStored() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    Killing late = Killing.atFirst(cluster.ports, "NodeChannel.send", Killing.Moment.LATE);
    var standby = TestRecords.standby("node-a");
    assertThrows(
        Killing.Killed.class,
        () -> new Operator(late.ports()).run(cluster.spec.cluster(), standby));
    done(cluster, new DeletionPolicy.Keep());

    late.land();

    assertGone(cluster);
    assertLastOrders(cluster);
  }

  @Test
  void anEvaluationThatReadTheRecordBeforeTheDestroyStoresNoOrders() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    var found = (Reading.Found) cluster.store.read(cluster.spec.cluster());
    done(cluster, new DeletionPolicy.Keep());
    cluster.actors.values().forEach(TestNode::beat);

    new EvaluationRun(
            cluster.ports,
            cluster.spec.cluster(),
            Trigger.BEAT,
            cluster.time.nanos(),
            new ArrayList<>(),
            null)
        .runRound(found);

    assertLastOrders(cluster);
  }

  private static void assertLastOrders(TestCluster cluster) {
    for (NodeSpec node : cluster.spec.nodes()) {
      assertTrue(cluster.orders(node.name()).isClusterDestroyed());
    }
  }

  @Test
  void releasesAddressesOnceTheGroupsHaveStopped() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    Reply.Done reply = done(cluster, new DeletionPolicy.Release());

    assertTrue(reply.message().contains("is being destroyed"), reply.message());
    assertEquals(List.of(), cluster.addresses.releases());
    assertEquals(new Place.AtNode("node-a"), place(cluster));
    cluster.advance(3);
    assertGone(cluster);
    assertFalse(cluster.node("node-a").isActive("web"));
    assertEquals(new Place.Nowhere(), place(cluster));
    assertEquals(List.of("eip"), cluster.addresses.releases());
  }

  @Test
  void releasesAddressesEvenIfAllNodesAreDead() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.node("node-a").die();
    cluster.node("node-b").die();
    cluster.schedule();
    assertEquals(1, cluster.events(ClusterEvent.Held.class).size());

    done(cluster, new DeletionPolicy.Release());
    cluster.schedule();

    assertGone(cluster);
    assertEquals(new Place.Nowhere(), place(cluster));
  }

  @Test
  void doesNotReleaseBeforeAMoveCanNoLongerLandLate() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.APPLY_LATE);
    cluster.node("node-a").leave();
    Killing killing = new Killing(cluster.ports, 9, Killing.Moment.AFTER);
    try {
      new Evaluation(killing.ports()).run("cluster-1", Trigger.BEAT);
    } catch (Killing.Killed expected) {
      // the call to move the address is on its way
    }
    assertInstanceOf(Phase.Moving.class, cluster.phase());
    var late = java.util.Objects.requireNonNull(cluster.group().callsMayLandUntil());

    cluster.operate(new OperatorCommand.Destroy(new DeletionPolicy.Release()));
    assertTrue(
        cluster.addresses.releases().isEmpty() || !cluster.clock.now().isBefore(late),
        "released while a move could still land");
    cluster.addresses.land();
    cluster.schedule();
    cluster.schedule();

    assertGone(cluster);
    assertEquals(new Place.Nowhere(), place(cluster));
  }

  @Test
  void deletionCanBeCancelledUntilItIsDone() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    done(cluster, new DeletionPolicy.Release());
    assertInstanceOf(Reply.Refused.class, cluster.operate(TestRecords.move("web", "node-b", null)));

    assertInstanceOf(Reply.Done.class, cluster.apply(cluster.spec));
    cluster.advance(6);

    assertNull(cluster.record().deletion());
    assertEquals(List.of(), cluster.addresses.releases());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node(java.util.Objects.requireNonNull(cluster.owner())).isActive("web"));
  }

  @Test
  void destroyCanBeRepeatedDuringAndAfterTheDeletion() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    done(cluster, new DeletionPolicy.Release());
    done(cluster, new DeletionPolicy.Release());
    cluster.advance(3);
    assertGone(cluster);

    Reply.Done reply = done(cluster, new DeletionPolicy.Release());

    assertTrue(reply.message().contains("already destroyed"), reply.message());
    assertEquals(1, cluster.events(ClusterEvent.ClusterDestroyed.class).size());
    assertInstanceOf(
        Reply.Refused.class,
        new Operator(cluster.ports).run("typo", new OperatorCommand.Destroy(null)));
  }

  @Test
  void alertsOnceOnARefusedReleaseAndKeepsRetrying() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.REFUSE, FaultyAddresses.Fault.REFUSE);

    done(cluster, new DeletionPolicy.Release());
    cluster.advance(2);
    assertInstanceOf(Reading.Found.class, cluster.store.read("cluster-1"));
    cluster.schedule();
    cluster.schedule();

    assertEquals(1, cluster.events(ClusterEvent.AddressMoveRefused.class).size());
    assertEquals(3, cluster.addresses.releases().size());
    assertGone(cluster);
  }

  @Test
  void triesARefusedAlertAgainBeforeTheRecordIsRemoved() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(new OperatorCommand.Destroy(new DeletionPolicy.Release()));
    // A pending call makes one evaluation send the alerts, wait, and then finish the deletion.
    ClusterRecord record = cluster.record();
    var found = (Reading.Found) cluster.store.read("cluster-1");
    cluster.store.commit(
        "cluster-1",
        found.version(),
        record.withGroup(
            "web", cluster.group().withCallsMayLandUntil(cluster.time.now().plusSeconds(8))));
    cluster.notifier.failNext(MemoryNotifier.Fault.REFUSE);
    int before = cluster.notifier.delivered().size();

    cluster.schedule();

    assertGone(cluster);
    assertEquals(
        List.of("group-stopped", "cluster-destroyed"),
        cluster.notifier.delivered().stream()
            .skip(before)
            .map(message -> message.alert().attributes().get("alert"))
            .toList());
  }

  @Test
  void waitsForANodeThatCannotStopAndMustNotBeIgnored() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP))
                .spec());
    cluster.node("node-a").cannotStop("web");

    done(cluster, new DeletionPolicy.Release());
    cluster.advance(20);
    cluster.schedule();
    assertEquals(List.of(), cluster.addresses.releases());

    cluster.node("node-a").heal();
    cluster.advance(3);
    assertGone(cluster);
  }

  @Test
  void recreatedClusterAdoptsRunningGroups() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(3);
    done(cluster, new DeletionPolicy.Keep());
    cluster.advance(3);

    cluster.apply(cluster.spec);
    for (int beat = 0; beat < 8; beat++) {
      cluster.advance(1);
      assertTrue(cluster.node("node-b").isActive("web"), "after heartbeat " + beat);
      assertFalse(cluster.node("node-a").isActive("web"), "after heartbeat " + beat);
    }

    assertEquals("node-b", cluster.owner());
    assertEquals(1, cluster.group().epoch());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals(new Place.AtNode("node-b"), place(cluster));
  }

  @Test
  void recreatedClusterWaitsForAServiceOfTheFormerOneUnderAnotherName() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    done(cluster, new DeletionPolicy.Keep());
    cluster.node("node-a").leaveEverythingRunning();
    var selfFencing = new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP);
    var apache = Specs.service("apache", Service.Runs.ACTIVE);

    cluster.apply(Specs.twoNodes().selfFencing(selfFencing).resources(Specs.EIP, apache).spec());

    assertTrue(cluster.group().holders().containsKey("node-a"));
  }

  @Test
  void theRecordStaysUntilEveryNodeHasItsLastOrders() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.channel.deaf("node-b", true);

    done(cluster, new DeletionPolicy.Keep());
    assertInstanceOf(Reading.Found.class, cluster.store.read("cluster-1"));

    cluster.channel.deaf("node-b", false);
    cluster.schedule();
    assertGone(cluster);
    assertLastOrders(cluster);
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
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    Notifier meanwhile =
        (topic, alert) -> {
          if (alert.subject().contains("destroyed")) {
            cluster.notifier.failNext(MemoryNotifier.Fault.FAIL); // the alert stays pending
            cluster.operate(OperatorCommand.Apply.ofSpec(cluster.spec));
          }
          return cluster.notifier.send(topic, alert);
        };

    Ports ports =
        Ports.withoutPools(
            cluster.store,
            cluster.channel,
            cluster.addresses,
            cluster.journal,
            meanwhile,
            cluster.fence,
            cluster.time);
    Reply reply =
        new Operator(ports)
            .run("cluster-1", new OperatorCommand.Destroy(new DeletionPolicy.Keep()), "somebody");

    assertInstanceOf(Reply.Done.class, reply);
    assertInstanceOf(Reading.Found.class, cluster.store.read("cluster-1"));
    assertNull(cluster.record().deletion());
    assertInstanceOf(
        NodeReading.Heard.class,
        cluster.channel.read(cluster.spec).get("node-a"),
        "its nodes were forgotten");
  }

  private static Reply.Done done(TestCluster cluster, DeletionPolicy policy) {
    return assertInstanceOf(Reply.Done.class, cluster.operate(new OperatorCommand.Destroy(policy)));
  }

  private static void assertGone(TestCluster cluster) {
    assertInstanceOf(Reading.Absent.class, cluster.store.read("cluster-1"));
    assertEquals(
        1, cluster.events(ClusterEvent.ClusterDestroyed.class).size(), cluster.events()::toString);
  }

  private static Place place(TestCluster cluster) {
    Located located = cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst();
    return located.place();
  }
}
