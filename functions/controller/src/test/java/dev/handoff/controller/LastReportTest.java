package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node's last report decides what it runs, not its orders. */
class LastReportTest {

  private static final Isolation STOPS =
      new Isolation(Duration.ofSeconds(2), Isolation.Action.STOP);

  @Test
  void nodeThatShutsDownWithServicesRunningDoesNotCountAsStopped() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().isolation(STOPS).spec());

    stage.node("node-a").leaveEverythingRunning();
    stage.evaluate();
    stage.play(3);

    assertTrue(stage.phase() instanceof Phase.Releasing, stage.phase().toString());
    assertFalse(stage.node("node-b").isActive("web"));
  }

  @Test
  void aGroupThatANodeHasLeftRunningStartsOnceTheNodeIsOutOfTheSpec() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().threeNodes().isolation(STOPS).spec());
    stage.node("node-a").leaveEverythingRunning();
    stage.evaluate();
    stage.play(3);

    stage.apply(Specs.twoNodes().nodes("node-b", "node-c").isolation(STOPS).spec());
    stage.play(3);

    assertTrue(stage.node(String.valueOf(stage.owner())).isActive("web"));
    assertTrue(stage.phase() instanceof Phase.Settled, stage.phase().toString());
  }

  @Test
  void aNodeThatIsStillStoppingCannotBeTakenOutOfTheSpec() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    stage.node("node-a").ignoresOrders(true);
    stage.operate(new OperatorCommand.Move("web", "node-b", null));

    Operator.Reply reply = stage.apply(Specs.twoNodes().nodes("node-b", "node-c").spec());

    assertEquals(
        new Operator.Reply.Refused("node-a has not stopped web yet; apply again when it has"),
        reply);
  }

  @Test
  void aServiceThatTheSpecDropsWhileItsGroupMovesIsWaitedFor() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.node("node-a").ignoresOrders(true);
    stage.operate(new OperatorCommand.Move("web", "node-b", null));
    assertTrue(stage.phase() instanceof Phase.Releasing, stage.phase().toString());

    stage.apply(Specs.twoNodes().resources(Specs.EIP).spec());

    assertTrue(stage.phase() instanceof Phase.Releasing, stage.phase().toString());
  }

  @Test
  void aNodeThatIsStillStoppingHasNotStopped() {
    TestCluster stage = movingAway();

    says(stage, 2, Progress.STOPPING, State.STOPPED);

    assertTrue(stage.phase() instanceof Phase.Releasing, stage.phase().toString());
  }

  @Test
  void releaseDeadlineCoversTheWholeStopTime() {
    TestCluster stage = movingAway();
    Phase.Releasing releasing = (Phase.Releasing) stage.phase();
    GroupSpec web = stage.spec.groups().getFirst();

    Duration given = Duration.between(stage.clock.now(), releasing.deadline());

    // Its stop, two beats for the order and the answer, and two seconds of grace.
    Duration onTheWay = stage.spec.beat().interval().multipliedBy(2).plusSeconds(2);
    assertEquals(web.stopTime().plus(onTheWay), given);
  }

  @Test
  void aGroupThatHasFailedWithAServiceRunningHasNotStopped() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());

    says(stage, 1, Progress.FAILED, State.RUNNING);

    assertTrue(stage.phase() instanceof Phase.Releasing, stage.phase().toString());
  }

  @Test
  void moveWaitsForAllAddresses() {
    Address second = new Address.ElasticIp("second", "eipalloc-2", "10.0.0.9");
    TestCluster stage =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(Specs.EIP, second, Specs.service("httpd", Service.Runs.ACTIVE))
                .spec());
    stage.addresses.failNext("second", FaultyAddresses.Fault.REFUSE, FaultyAddresses.Fault.REFUSE);

    stage.node("node-a").leave();
    stage.evaluate();

    assertTrue(stage.phase() instanceof Phase.Moving, stage.phase().toString());
  }

  @Test
  void machineOfALiveOwnerCannotBeReplaced() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    NodeSpec before = stage.spec.nodes().getFirst();
    NodeSpec after =
        new NodeSpec("node-a", "i-0ffffffffffffffff", before.networkInterface(), Map.of());

    Operator.Reply reply =
        stage.apply(
            stage.spec.with(List.of(after, stage.spec.nodes().getLast()), stage.spec.groups()));

    String why = assertInstanceOf(Operator.Reply.Refused.class, reply).why();
    assertTrue(why.contains("run 'handoff standby node-a' first"), why);
  }

  private static TestCluster movingAway() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.node("node-a").ignoresOrders(true);
    stage.operate(new OperatorCommand.Move("web", "node-b", null));
    assertTrue(stage.phase() instanceof Phase.Releasing, stage.phase().toString());
    return stage;
  }

  /** Publishes this report for node-a. */
  private static void says(TestCluster stage, long epoch, Progress progress, State state) {
    stage.channel.beat(
        new Beat(
            stage.spec.cluster(),
            "node-a",
            "boot-1",
            1_000,
            Duration.ofSeconds(1_000),
            stage.clock.now(),
            true,
            false,
            "",
            List.of(new GroupReport("web", epoch, progress)),
            List.of(new ResourceReport("httpd", state, ResourceReport.FATAL, "failed")),
            Map.of(),
            List.of()));
    stage.evaluate();
  }
}
