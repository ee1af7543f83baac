package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cluster-wide options, and colocations between groups. */
class ClusterOptionsTest {

  @Test
  void stopAllResourcesStopsEveryGroupAndSaysWhy() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.apply(Specs.twoNodes().with(ClusterOption.STOP_ALL));
    cluster.advance(3);

    assertNull(cluster.owner());
    assertFalse(cluster.node("node-a").isActive("web"));
    ClusterEvent.GroupStopped stopped = cluster.events(ClusterEvent.GroupStopped.class).getLast();
    assertEquals(new Cause.StopAll(), stopped.cause());
    assertEquals(List.of("eip is to be stopped"), stopped.reasons());
  }

  @Test
  void groupsRestartWhenStopAllIsRemoved() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.apply(Specs.twoNodes().with(ClusterOption.STOP_ALL));
    cluster.advance(3);

    cluster.apply(Specs.twoNodes().spec());
    cluster.advance(4);

    assertEquals("node-a", cluster.owner());
    assertEquals(new Phase.Settled(), cluster.phase());
  }

  /** db is colocated with web, and has failed permanently on web's node. */
  private static TestCluster followerFails(Boolean influence) {
    Specs strict = Specs.twoNodes().meta(Specs.failing(1, Duration.ZERO));
    GroupSpec db = strict.group("db", "postgres");
    ClusterSpec spec =
        strict.beside(db, new Constraint.Colocation("db", "web", Score.INFINITY, influence));
    TestCluster cluster = TestCluster.serving(spec);
    assertEquals("node-a", cluster.record().group("db").owner());
    cluster.node("node-a").fail("db", "postgres", true);
    cluster.advance(5);
    return cluster;
  }

  @Test
  void failingDependentMovesItsPrimary() {
    TestCluster cluster = followerFails(true);

    assertEquals("node-b", cluster.owner());
    assertEquals("node-b", cluster.record().group("db").owner());
  }

  @Test
  void dependentWithoutInfluenceStopsAndItsPrimaryStays() {
    TestCluster cluster = followerFails(false);

    assertEquals("node-a", cluster.owner());
    assertNull(cluster.record().group("db").owner());
  }

  @Test
  void handoverDoesNotMoveAnOptionallyColocatedPrimary() {
    Specs strict = Specs.twoNodes().meta(Specs.failing(1, Duration.ZERO));
    GroupSpec db = strict.group("db", "postgres", "exporter");
    TestCluster cluster =
        TestCluster.serving(
            strict.beside(db, new Constraint.Colocation("db", "web", new Score(50), null)));

    cluster.node("node-a").fail("db", "postgres", true);
    cluster.advance(5);

    assertEquals("node-b", cluster.record().group("db").owner());
    assertEquals(new Phase.Settled(), cluster.record().group("db").phase());
    assertEquals("node-a", cluster.owner());
    assertEquals(1, cluster.group().epoch());
  }
}
