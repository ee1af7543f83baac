package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Warnings about manual moves and bans that expire soon. */
class ExpiryWarningsTest {

  private static final Lifetime EIGHT_MINUTES = Lifetime.of(Duration.ofMinutes(8));

  /** Nothing but a preference for node-a decides where the group is. */
  private static TestCluster drawnToA() {
    return TestCluster.serving(
        Specs.twoNodes()
            .meta(new Meta(0, Score.ZERO, new Score(2), Duration.ZERO))
            .preferring("node-a", 50)
            .spec());
  }

  private static List<ClusterEvent.ConstraintExpiring> told(TestCluster stage, int minutes) {
    for (int minute = 0; minute < minutes; minute++) {
      stage.schedule();
    }
    return stage.happenings(ClusterEvent.ConstraintExpiring.class);
  }

  @Test
  void banExpiryIsAnnouncedOnceWithTheGroupsNextNode() {
    TestCluster stage = drawnToA();
    stage.operate(new OperatorCommand.Ban("web", "node-a", EIGHT_MINUTES));
    stage.play(4);

    List<ClusterEvent.ConstraintExpiring> told = told(stage, 10);

    assertEquals(
        List.of("node-a"), told.stream().map(ClusterEvent.ConstraintExpiring::goesTo).toList());
    assertEquals("node-a", stage.owner());
  }

  @Test
  void extendedBanIsAnnouncedAgainBeforeItsNewExpiry() {
    TestCluster stage = drawnToA();
    stage.operate(new OperatorCommand.Ban("web", "node-a", EIGHT_MINUTES));
    assertEquals(1, told(stage, 6).size());

    stage.operate(new OperatorCommand.Ban("web", "node-a", EIGHT_MINUTES));

    assertEquals(2, told(stage, 6).size());
  }

  @Test
  void shortBanGetsNoExpiryWarning() {
    TestCluster stage = drawnToA();
    Lifetime minutes = Lifetime.of(Duration.ofMinutes(4));

    stage.operate(new OperatorCommand.Ban("web", "node-a", minutes));

    assertEquals(List.of(), told(stage, 6));
  }

  @Test
  void moveExpiryIsAnnouncedIfTheGroupWouldMoveBack() {
    TestCluster stage = drawnToA();
    stage.operate(new OperatorCommand.Move("web", "node-b", EIGHT_MINUTES));
    stage.play(4);

    List<ClusterEvent.ConstraintExpiring> told = told(stage, 10);

    assertEquals(
        List.of("node-a"), told.stream().map(ClusterEvent.ConstraintExpiring::goesTo).toList());
  }

  @Test
  void moveExpiryWithoutEffectIsNotAnnounced() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.operate(new OperatorCommand.Move("web", "node-b", EIGHT_MINUTES));
    stage.play(4);

    assertEquals(List.of(), told(stage, 10));
    assertEquals("node-b", stage.owner());
  }
}
