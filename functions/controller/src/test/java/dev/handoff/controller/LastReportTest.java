package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node's last report decides what it runs, not its orders. */
class LastReportTest {

  private static final SelfFencing STOPS =
      new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP);

  @Test
  void nodeThatShutsDownWithServicesRunningDoesNotCountAsStopped() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().selfFencing(STOPS).spec());

    cluster.node("node-a").leaveEverythingRunning();
    cluster.evaluate();
    cluster.advance(3);

    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase().toString());
    assertFalse(cluster.node("node-b").isActive("web"));
  }

  @Test
  void aGroupThatANodeHasLeftRunningStartsOnceTheNodeIsOutOfTheSpec() {
    TestCluster cluster =
        TestCluster.serving(Specs.twoNodes().threeNodes().selfFencing(STOPS).spec());
    cluster.node("node-a").leaveEverythingRunning();
    cluster.evaluate();
    cluster.advance(3);

    cluster.apply(Specs.twoNodes().nodes("node-b", "node-c").selfFencing(STOPS).spec());
    cluster.advance(3);

    assertTrue(cluster.node(String.valueOf(cluster.owner())).isActive("web"));
    assertTrue(cluster.phase() instanceof Phase.Settled, cluster.phase().toString());
  }

  @Test
  void aNodeThatIsStillStoppingCannotBeTakenOutOfTheSpec() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    cluster.node("node-a").ignoresOrders(true);
    cluster.operate(TestRecords.move("web", "node-b", null));

    Operator.Reply reply = cluster.apply(Specs.twoNodes().nodes("node-b", "node-c").spec());

    assertEquals(
        new Operator.Reply.Refused("node-a has not stopped web yet; apply again when it has"),
        reply);
  }

  @Test
  void aServiceThatTheSpecDropsWhileItsGroupMovesIsWaitedFor() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").ignoresOrders(true);
    cluster.operate(TestRecords.move("web", "node-b", null));
    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase().toString());

    cluster.apply(Specs.twoNodes().resources(Specs.EIP).spec());

    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase().toString());
  }

  @Test
  void aNodeThatIsStillStoppingHasNotStopped() {
    TestCluster cluster = movingAway();

    prints(cluster, 2, Progress.STOPPING, State.STOPPED);

    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase().toString());
  }

  @Test
  void releaseDeadlineCoversTheWholeStopTime() {
    TestCluster cluster = movingAway();
    Phase.Releasing releasing = (Phase.Releasing) cluster.phase();
    GroupSpec web = cluster.spec.groups().getFirst();

    Duration given = Duration.between(cluster.clock.now(), releasing.deadline());

    // Its stop, two beats for the order and the answer, and two seconds of grace.
    Duration onTheWay = cluster.spec.beat().interval().multipliedBy(2).plusSeconds(2);
    assertEquals(web.stopTime().plus(onTheWay), given);
  }

  @Test
  void aGroupThatHasFailedWithAServiceRunningHasNotStopped() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    prints(cluster, 1, Progress.FAILED, State.RUNNING);

    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase().toString());
  }

  @Test
  void moveWaitsForAllAddresses() {
    Address second = new Address.ElasticIp("second", "eipalloc-2", "10.0.0.9", Map.of());
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(Specs.EIP, second, Specs.service("httpd", Service.Runs.ACTIVE))
                .spec());
    cluster.addresses.failNext(
        "second", FaultyAddresses.Fault.REFUSE, FaultyAddresses.Fault.REFUSE);

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertTrue(cluster.phase() instanceof Phase.Moving, cluster.phase().toString());
  }

  @Test
  void machineOfALiveOwnerCannotBeReplaced() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    NodeSpec before = cluster.spec.nodes().getFirst();
    NodeSpec after =
        NodeSpec.declared("node-a", "i-0ffffffffffffffff", before.networkInterface(), Map.of());

    Operator.Reply reply =
        cluster.apply(
            cluster.spec.withNodesAndGroups(
                List.of(after, cluster.spec.nodes().getLast()), cluster.spec.groups()));

    String why = assertInstanceOf(Operator.Reply.Refused.class, reply).why();
    assertTrue(why.contains("run 'handoff standby node-a' first"), why);
  }

  private static TestCluster movingAway() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").ignoresOrders(true);
    cluster.operate(TestRecords.move("web", "node-b", null));
    assertTrue(cluster.phase() instanceof Phase.Releasing, cluster.phase().toString());
    return cluster;
  }

  /** Publishes this report for node-a. */
  private static void prints(TestCluster cluster, long epoch, Progress progress, State state) {
    cluster.channel.beat(
        Beat.builder(cluster.spec.cluster(), "node-a", "boot-1")
            .sequence(1_000)
            .uptime(Duration.ofSeconds(1_000))
            .sent(cluster.clock.now())
            .urgent(true)
            .groups(List.of(new GroupReport("web", epoch, progress)))
            .resources(
                List.of(ResourceReport.basic("httpd", state, ResourceReport.FATAL, "failed")))
            .build());
    cluster.evaluate();
  }
}
