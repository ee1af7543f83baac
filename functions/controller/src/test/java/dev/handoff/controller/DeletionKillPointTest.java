package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Kills the function at every call that it makes while a cluster is destroyed: once just before the
 * call, and once just after it took effect. In every case the addresses end up as requested, one
 * alert is sent, and nothing of the cluster remains.
 */
class DeletionKillPointTest {

  /** The deletion policy, and the evaluation in which the function dies. */
  @SuppressWarnings("ImmutableEnumChecker") // records of strings
  private enum Scene {
    KEEP(new DeletionPolicy.Keep(), 0, new Place.AtNode("node-a")),
    RELEASE_BEGINS(new DeletionPolicy.Release(), 0, new Place.Nowhere()),
    RELEASE_ENDS(new DeletionPolicy.Release(), 1, new Place.Nowhere()),
    LEAD_BEGINS(new DeletionPolicy.MoveTo("node-b"), 0, new Place.AtNode("node-b")),
    LEAD_MOVES(new DeletionPolicy.MoveTo("node-b"), 1, new Place.AtNode("node-b")),
    LEAD_ENDS(new DeletionPolicy.MoveTo("node-b"), 2, new Place.AtNode("node-b"));

    private final DeletionPolicy policy;
    private final int evaluations;
    private final Place place;

    Scene(DeletionPolicy policy, int evaluations, Place place) {
      this.policy = policy;
      this.evaluations = evaluations;
      this.place = place;
    }

    OperatorCommand command() {
      return new OperatorCommand.Destroy(policy);
    }
  }

  @TestFactory
  Stream<DynamicTest> clusterIsDeletedAfterAKillAtAnyCall() {
    return Stream.of(Scene.values())
        .flatMap(scene ->
            KillPoint.all(callsOf(scene)).stream()
                .map(point ->
                    DynamicTest.dynamicTest(point.name(scene), () -> killedAt(scene, point))));
  }

  @Test
  void everyCallOfADeletionIsListed() throws IOException {
    KillPoint.check(
        "kill-points-of-destruction.txt", Scene.values(), DeletionKillPointTest::callsOf);
  }

  private static List<String> callsOf(Scene scene) {
    TestCluster stage = set(scene);
    Killing counting = Killing.nobody(stage.ports);
    act(scene, stage, counting.ports());
    return counting.calls();
  }

  /** Runs up to the evaluation under test. The nodes have acted, but that is not evaluated yet. */
  private static TestCluster set(Scene scene) {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.evaluate(Trigger.SCHEDULE);
    if (scene.evaluations > 0) {
      stage.operate(scene.command());
      for (int i = 1; i < scene.evaluations; i++) {
        stage.play(1);
      }
      stage.clock.advance(stage.spec.beat().interval());
      stage.actors.values().forEach(TestNode::beat);
    }
    return stage;
  }

  private static void act(Scene scene, TestCluster stage, Ports ports) {
    if (scene.evaluations == 0) {
      new Operator(ports).run(stage.spec.cluster(), scene.command());
    } else {
      new Evaluation(ports).run(stage.spec.cluster(), Trigger.BEAT);
    }
  }

  private static void killedAt(Scene scene, KillPoint point) {
    TestCluster stage = set(scene);
    Killing killing = new Killing(stage.ports, point.call(), point.moment());
    try {
      act(scene, stage, killing.ports());
    } catch (Killing.Killed expected) {
      // As after a function timeout, only its writes remain.
    }
    stage.operate(scene.command()); // the operator got no answer and retries
    killing.land();
    stage.play(4);
    stage.schedule();
    stage.schedule();

    assertInstanceOf(Reading.Absent.class, stage.store.read(stage.spec.cluster()));
    assertEquals(
        scene.place, stage.addresses.locate(stage.spec, List.of(Specs.EIP)).getFirst().place());
    assertEquals(1, stage.happenings(ClusterEvent.ClusterDestroyed.class).size());
    assertEquals(
        1,
        stage.notifier.delivered().stream()
            .map(message -> message.alert())
            .filter(alert -> alert.subject().contains("destroyed"))
            .map(alert -> alert.id())
            .distinct()
            .count());
    for (NodeSpec node : stage.spec.nodes()) {
      assertEquals(Optional.empty(), stage.channel.orders(stage.spec, node));
      assertEquals(Optional.empty(), stage.channel.plan(stage.spec, node));
    }
    boolean serves = !(scene.policy instanceof DeletionPolicy.Release);
    assertEquals(
        serves, stage.node("node-a").isActive("web") || stage.node("node-b").isActive("web"));
  }
}
