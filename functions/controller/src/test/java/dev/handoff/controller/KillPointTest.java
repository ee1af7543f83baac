package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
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
    NODE_LEAVES(stage -> {
      stage.node("node-a").leave();
    }),
    SERVICE_FAILS(stage -> {
      stage.node("node-a").fail("web", "httpd", false);
      stage.node("node-a").fail("web", "httpd", true);
      stage.node("node-a").beat();
    }),
    NODE_SILENT(stage -> {
      stage.node("node-a").die();
      stage.clock.advance(Duration.ofSeconds(5));
      stage.node("node-b").reportMissed(stage.node("node-a"), Duration.ofSeconds(5));
      stage.node("node-b").beat();
    }),
    OPERATOR_MOVES(stage -> {
      // Stored during maintenance, so that the whole handover happens in the scenario.
      stage.operate(new OperatorCommand.Maintenance(true));
      stage.operate(new OperatorCommand.Move("web", "node-b", null));
      ClusterStore.Reading.Found found =
          (ClusterStore.Reading.Found) stage.store.read(stage.spec.cluster());
      stage.store.commit(
          stage.spec.cluster(), found.version(), found.record().withMaintenance(false, null));
    });

    private final Consumer<TestCluster> trouble;

    Scene(Consumer<TestCluster> trouble) {
      this.trouble = trouble;
    }
  }

  @TestFactory
  Stream<DynamicTest> nextEvaluationFinishesTheHandoverAfterAKillAtAnyCall() {
    return Stream.of(Scene.values())
        .flatMap(scene ->
            KillPoint.all(callsOf(scene)).stream()
                .map(point ->
                    DynamicTest.dynamicTest(point.name(scene), () -> killedAt(scene, point))));
  }

  /** A call that is not on the list needs a review: is it safe to repeat? */
  @Test
  void everyCallThatAnEvaluationMakesIsKnown() throws IOException {
    KillPoint.check("kill-points.txt", Scene.values(), KillPointTest::callsOf);
  }

  private static List<String> callsOf(Scene scene) {
    TestCluster stage = set(scene);
    Killing counting = Killing.nobody(stage.ports);
    new Evaluation(counting.ports()).run(stage.spec.cluster(), Trigger.BEAT);
    return counting.calls();
  }

  private static TestCluster set(Scene scene) {
    ClusterSpec spec = Specs.twoNodes().spec();
    TestCluster stage = TestCluster.serving(spec);
    stage.evaluate(Trigger.SCHEDULE);
    scene.trouble.accept(stage);
    return stage;
  }

  private static void killedAt(Scene scene, KillPoint point) {
    TestCluster stage = set(scene);
    Killing killing = new Killing(stage.ports, point.call(), point.moment());
    try {
      new Evaluation(killing.ports()).run(stage.spec.cluster(), Trigger.BEAT);
    } catch (Killing.Killed expected) {
      // As after a function timeout, only its writes remain.
    }
    stage.evaluate(); // the stream delivers the same record again
    killing.land();
    stage.play(3);
    stage.schedule();
    stage.schedule();

    assertEquals("node-b", stage.owner());
    assertInstanceOf(Phase.Settled.class, stage.phase());
    assertTrue(stage.node("node-b").isActive("web"));
    assertEquals("node-b", stage.addresses.calls().getLast().node());
    assertEquals(2, stage.group().epoch());
    assertEquals(List.of(), stage.record().outbox());
    List<JournalEntry> moved =
        stage.journal.newest(stage.spec.cluster(), 1000).stream()
            .filter(entry -> entry.happening() instanceof ClusterEvent.OwnerChanged)
            .filter(entry -> ((ClusterEvent.OwnerChanged) entry.happening()).to().equals("node-b"))
            .toList();
    assertEquals(1, moved.size(), moved.toString());
    assertEquals(
        List.of(moved.getFirst().id()),
        stage.notifier.delivered().stream()
            .map(message -> message.alert())
            .filter(alert -> alert.subject().contains("moved node-a -> node-b"))
            .map(alert -> alert.id())
            .distinct()
            .collect(Collectors.toList()));
  }
}
