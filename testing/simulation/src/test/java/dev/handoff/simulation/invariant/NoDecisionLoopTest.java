package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoDecisionLoopTest {

  private static final ClusterEvent FAILED =
      new ClusterEvent.StartFailed("web", "node-a", 3, "died");

  private final CheckedCluster cluster = new CheckedCluster(new NoDecisionLoop());
  private final List<String> broken = cluster.broken();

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
  void differentDecisionsAreAccepted() {
    for (long epoch = 1; epoch < 9; epoch++) {
      commits(7, new ClusterEvent.StartFailed("web", "node-a", epoch, "died"), 1);
    }

    assertEquals(List.of(), broken);
  }

  private void commits(long function, ClusterEvent event, int times) {
    for (int i = 0; i < times; i++) {
      cluster.commits(function, event);
    }
  }
}
