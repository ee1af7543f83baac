package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.Level;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Kills the evaluating process at every external call: just before it, just after it took effect,
 * and while it is in flight, so that it lands after the next evaluation. The normal triggers
 * continue. Every case must end with one owner that has the address, one completed handover in the
 * journal, and one alert id.
 */
class KillPointTest {

  /** What starts the handover. */
  @SuppressWarnings("ImmutableEnumChecker") // the consumers capture nothing
  private enum Scene {
    NODE_LEAVES(cluster -> {
      cluster.node("node-a").leave();
    }),
    SERVICE_FAILS(cluster -> {
      cluster.node("node-a").fail("web", "httpd", false);
      cluster.node("node-a").fail("web", "httpd", true);
      cluster.node("node-a").beat();
    }),
    NODE_UNREACHABLE(cluster -> {
      cluster.node("node-a").die();
      cluster.clock.advance(Duration.ofSeconds(5));
      cluster.node("node-b").reportMissed(cluster.node("node-a"), Duration.ofSeconds(5));
      cluster.node("node-b").beat();
    }),
    OPERATOR_MOVES(cluster -> {
      // Stored during maintenance, so that the whole handover happens in the scenario.
      cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
      cluster.operate(TestRecords.move("web", "node-b", null));
      ClusterStore.Reading.Found found =
          (ClusterStore.Reading.Found) cluster.store.read(cluster.spec.cluster());
      cluster.store.commit(
          cluster.spec.cluster(), found.version(), found.record().withMaintenance(false, null));
    });

    private final Consumer<TestCluster> problem;

    Scene(Consumer<TestCluster> problem) {
      this.problem = problem;
    }
  }

  @TestFactory
  Stream<DynamicTest> nextEvaluationFinishesTheHandoverAfterAKillAtAnyCall() {
    return Stream.of(Scene.values())
        .flatMap(scenario ->
            Level.sample(KillPoint.all(callsOf(scenario)), 5).stream()
                .map(point ->
                    DynamicTest.dynamicTest(
                        point.name(scenario), () -> killedAt(scenario, point))));
  }

  /** A call that is not on the list needs a review: is it safe to repeat? */
  @Test
  void everyCallThatAnEvaluationMakesIsKnown() throws IOException {
    KillPoint.check("kill-points.txt", Scene.values(), KillPointTest::callsOf);
  }

  private static List<String> callsOf(Scene scenario) {
    TestCluster cluster = set(scenario);
    Killing counting = Killing.nobody(cluster.ports);
    new Evaluation(counting.ports()).run(cluster.spec.cluster(), Trigger.BEAT);
    return counting.calls();
  }

  private static TestCluster set(Scene scenario) {
    ClusterSpec spec = Specs.twoNodes().spec();
    TestCluster cluster = TestCluster.serving(spec);
    cluster.evaluate(Trigger.SCHEDULE);
    scenario.problem.accept(cluster);
    return cluster;
  }

  private static void killedAt(Scene scenario, KillPoint point) {
    TestCluster cluster = set(scenario);
    Killing killing = new Killing(cluster.ports, point.call(), point.moment());
    try {
      new Evaluation(killing.ports()).run(cluster.spec.cluster(), Trigger.BEAT);
    } catch (Killing.Killed expected) {
      // As after a function timeout, only its writes remain.
    }
    cluster.evaluate(); // the stream delivers the same record again
    killing.land();
    cluster.advance(3);
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node("node-b").isActive("web"));
    assertEquals("node-b", cluster.addresses.calls().getLast().node());
    assertEquals(2, cluster.group().epoch());
    assertEquals(List.of(), cluster.record().outbox());
    List<JournalEntry> moved =
        cluster.journal.newest(cluster.spec.cluster(), 1000).stream()
            .filter(entry -> entry.details() instanceof ClusterEvent.OwnerChanged)
            .filter(entry -> ((ClusterEvent.OwnerChanged) entry.details()).to().equals("node-b"))
            .toList();
    assertEquals(1, moved.size(), moved.toString());
    assertEquals(
        List.of(moved.getFirst().id()),
        cluster.notifier.delivered().stream()
            .map(message -> message.alert())
            .filter(alert -> alert.subject().contains("moved node-a -> node-b"))
            .map(alert -> alert.id())
            .distinct()
            .collect(Collectors.toList()));
  }
}
