package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.chaos.ScenarioGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NoDecisionLoopTest {

  private static final ClusterEvent FAILED =
      new ClusterEvent.StartFailed("web", "node-a", 3, "died");

  private final ClusterSpec spec = ScenarioGenerator.draw(1).specs().getFirst();
  private final GroundTruth truth = new GroundTruth(spec);
  private final NoDecisionLoop checker = new NoDecisionLoop();
  private final List<String> broken = new ArrayList<>();

  @Test
  void fourthEqualDecisionIsAViolation() {
    commits(7, FAILED, 3);
    assertEquals(List.of(), broken);

    commits(7, FAILED, 1);
    assertEquals(List.of("function 7 decided 4 times: " + FAILED), broken);
  }

  @Test
  void countRestartsWithEachEvaluation() {
    commits(7, FAILED, 3);
    commits(8, FAILED, 3);

    assertEquals(List.of(), broken);
  }

  @Test
  void restoredEntriesAreNotCounted() {
    commits(0, FAILED, 4);

    assertEquals(List.of(), broken);
  }

  @Test
  void differentDecisionsAreAccepted() {
    for (long epoch = 1; epoch < 9; epoch++) {
      commits(7, new ClusterEvent.StartFailed("web", "node-a", epoch, "died"), 1);
    }

    assertEquals(List.of(), broken);
  }

  private void commits(long function, ClusterEvent event, int times) {
    for (int i = 0; i < times; i++) {
      ClusterRecord before = record();
      ClusterRecord after = before.withEvent(Instant.EPOCH, event);
      checker.observe(
          new Fact.Committed(spec.cluster(), 2, before, after, function), truth, new Noted(broken));
    }
  }

  private ClusterRecord record() {
    return new ClusterRecord(spec, Map.of(), Map.of(), List.of(), false, null, null, 1, List.of());
  }
}
