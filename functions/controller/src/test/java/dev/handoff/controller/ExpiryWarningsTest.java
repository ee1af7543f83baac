package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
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

  private static List<ClusterEvent.ConstraintExpiring> reported(TestCluster cluster, int minutes) {
    for (int minute = 0; minute < minutes; minute++) {
      cluster.schedule();
    }
    return cluster.events(ClusterEvent.ConstraintExpiring.class);
  }

  @Test
  void banExpiryIsAnnouncedOnceWithTheGroupsNextNode() {
    TestCluster cluster = drawnToA();
    cluster.operate(TestRecords.ban("web", "node-a", EIGHT_MINUTES));
    cluster.advance(4);

    List<ClusterEvent.ConstraintExpiring> reported = reported(cluster, 10);

    assertEquals(
        List.of("node-a"), reported.stream().map(ClusterEvent.ConstraintExpiring::goesTo).toList());
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void extendedBanIsAnnouncedAgainBeforeItsNewExpiry() {
    TestCluster cluster = drawnToA();
    cluster.operate(TestRecords.ban("web", "node-a", EIGHT_MINUTES));
    assertEquals(1, reported(cluster, 6).size());

    cluster.operate(TestRecords.ban("web", "node-a", EIGHT_MINUTES));

    assertEquals(2, reported(cluster, 6).size());
  }

  @Test
  void shortBanGetsNoExpiryWarning() {
    TestCluster cluster = drawnToA();
    Lifetime minutes = Lifetime.of(Duration.ofMinutes(4));

    cluster.operate(TestRecords.ban("web", "node-a", minutes));

    assertEquals(List.of(), reported(cluster, 6));
  }

  @Test
  void moveExpiryIsAnnouncedIfTheGroupWouldMoveBack() {
    TestCluster cluster = drawnToA();
    cluster.operate(TestRecords.move("web", "node-b", EIGHT_MINUTES));
    cluster.advance(4);

    List<ClusterEvent.ConstraintExpiring> reported = reported(cluster, 10);

    assertEquals(
        List.of("node-a"), reported.stream().map(ClusterEvent.ConstraintExpiring::goesTo).toList());
  }

  @Test
  void moveExpiryWithoutEffectIsNotAnnounced() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(TestRecords.move("web", "node-b", EIGHT_MINUTES));
    cluster.advance(4);

    assertEquals(List.of(), reported(cluster, 10));
    assertEquals("node-b", cluster.owner());
  }
}
