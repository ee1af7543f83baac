package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Level;
import java.io.IOException;
import java.util.List;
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
    RELEASE_ENDS(new DeletionPolicy.Release(), 1, new Place.Nowhere());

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
        .flatMap(scenario ->
            Level.sample(KillPoint.all(callsOf(scenario)), 5).stream()
                .map(point ->
                    DynamicTest.dynamicTest(
                        point.name(scenario), () -> killedAt(scenario, point))));
  }

  @Test
  void everyCallOfADeletionIsListed() throws IOException {
    KillPoint.check(
        "kill-points-of-destruction.txt", Scene.values(), DeletionKillPointTest::callsOf);
  }

  private static List<String> callsOf(Scene scenario) {
    TestCluster cluster = set(scenario);
    Killing counting = Killing.nobody(cluster.ports);
    act(scenario, cluster, counting.ports());
    return counting.calls();
  }

  /** Runs up to the evaluation under test. The nodes have acted, but that is not evaluated yet. */
  private static TestCluster set(Scene scenario) {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    if (scenario.evaluations > 0) {
      cluster.operate(scenario.command());
      for (int i = 1; i < scenario.evaluations; i++) {
        cluster.advance(1);
      }
      cluster.clock.advance(cluster.spec.beat().interval());
      cluster.actors.values().forEach(TestNode::beat);
    }
    return cluster;
  }

  private static void act(Scene scenario, TestCluster cluster, Ports ports) {
    if (scenario.evaluations == 0) {
      new Operator(ports).run(cluster.spec.cluster(), scenario.command());
    } else {
      new Evaluation(ports).run(cluster.spec.cluster(), Trigger.BEAT);
    }
  }

  private static void killedAt(Scene scenario, KillPoint point) {
    TestCluster cluster = set(scenario);
    Killing killing = new Killing(cluster.ports, point.call(), point.moment());
    try {
      act(scenario, cluster, killing.ports());
    } catch (Killing.Killed expected) {
      // As after a function timeout, only its writes remain.
    }
    cluster.operate(scenario.command()); // the operator got no answer and retries
    killing.land();
    cluster.advance(4);
    cluster.schedule();
    cluster.schedule();

    assertInstanceOf(Reading.Absent.class, cluster.store.read(cluster.spec.cluster()));
    assertEquals(
        scenario.place,
        cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place());
    assertEquals(1, cluster.events(ClusterEvent.ClusterDestroyed.class).size());
    assertEquals(
        1,
        cluster.notifier.delivered().stream()
            .map(message -> message.alert())
            .filter(alert -> alert.subject().contains("destroyed"))
            .map(alert -> alert.id())
            .distinct()
            .count());
    for (NodeSpec node : cluster.spec.nodes()) {
      assertTrue(cluster.orders(node.name()).isClusterDestroyed());
    }
    boolean serves = !(scenario.policy instanceof DeletionPolicy.Release);
    assertEquals(
        serves, cluster.node("node-a").isActive("web") || cluster.node("node-b").isActive("web"));
  }
}
