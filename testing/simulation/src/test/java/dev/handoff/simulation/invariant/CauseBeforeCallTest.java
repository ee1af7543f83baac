package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The group goes to node-b under epoch 3, and its address is moved there. */
class CauseBeforeCallTest {

  private final CheckedCluster cluster = new CheckedCluster(new CauseBeforeCall());

  @Test
  void announcedCallIsAccepted() {
    begins(new Cause.NodeUnreachable("node-a"));

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aCallThatNoEntryAnnouncedIsReported() {

    cluster.asksFor("node-b");

    assertEquals(
        List.of("call   by function 1: eip to node-b, which no entry announced"), cluster.broken());
  }

  @Test
  void aCallToAnotherNodeThanTheAnnouncedOneIsReported() {
    begins(new Cause.NodeUnreachable("node-a"));

    cluster.asksFor("node-a");

    assertEquals(
        List.of("call   by function 1: eip to node-a, which no entry announced"), cluster.broken());
  }

  @Test
  void aCallForADriftThatNoEntryNamesIsReported() {
    begins(new Cause.Drift());

    cluster.asksFor("node-b");

    assertTrue(cluster.broken().getFirst().endsWith("but no entry records that drift"));
  }

  @Test
  void callForAJournaledDriftIsAccepted() {
    cluster.commits(new ClusterEvent.DriftFound("web", "eip", "node-a"));
    begins(new Cause.Drift());

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void oneJournaledDriftDoesNotJustifyASecondRepair() {
    cluster.commits(new ClusterEvent.DriftFound("web", "eip", "node-a"));
    begins(new Cause.Drift());

    begins(new Cause.Drift());

    assertEquals(1, cluster.broken().size());
    assertTrue(cluster.broken().getFirst().endsWith("but no entry records that drift"));
  }

  @Test
  void aLaterHandoverEndsTheAnnouncement() {
    begins(new Cause.NodeUnreachable("node-a"));
    cluster.commits(
        new ClusterEvent.HandoverBegun(
            "web", "node-b", "node-a", 4, new Cause.NodeShutDown("node-b")));
    cluster.nowNanos += CheckedCluster.SECOND_NANOS;

    cluster.asksFor("node-b");

    assertEquals(1, cluster.broken().size());
  }

  private void begins(Cause cause) {
    cluster.commits(new ClusterEvent.HandoverBegun("web", "node-a", "node-b", 3, cause));
  }
}
