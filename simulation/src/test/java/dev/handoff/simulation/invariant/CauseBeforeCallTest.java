package dev.handoff.simulation.invariant;

import static dev.handoff.simulation.invariant.CheckedCluster.moving;
import static dev.handoff.simulation.invariant.CheckedCluster.owned;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The group goes to node-b under epoch 3, and its address is moved there. */
class CauseBeforeCallTest {

  private final CheckedCluster cluster = new CheckedCluster(new CauseBeforeCall());

  @Test
  void announcedCallIsAccepted() {
    begins(new Cause.NodeSilent("node-a"));

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aCallThatNoEntryAnnouncedIsReported() {
    cluster.record =
        cluster.record.withGroups(
            Map.of("web", owned(3, "node-b", moving(new Cause.NodeSilent("node-a")))));

    cluster.asksFor("node-b");

    assertEquals(
        List.of("call   by function 1: eip to node-b, epoch 3, which no entry announced"),
        cluster.broken());
  }

  @Test
  void aCallToAnotherNodeThanTheAnnouncedOneIsReported() {
    begins(new Cause.NodeSilent("node-a"));

    cluster.asksFor("node-a");

    assertEquals(
        List.of("call   by function 1: eip to node-a, epoch 3, which no entry announced"),
        cluster.broken());
  }

  @Test
  void aCallForADriftThatNoEntryNamesIsReported() {
    begins(new Cause.Drift());

    cluster.asksFor("node-b");

    assertEquals(
        List.of("call   by function 1: eip to node-b because of a drift that no entry records"),
        cluster.broken());
  }

  @Test
  void callForAJournaledDriftIsAccepted() {
    cluster.commits(new ClusterEvent.DriftFound("web", "eip", "node-a"));
    begins(new Cause.Drift());

    cluster.asksFor("node-b");

    assertEquals(List.of(), cluster.broken());
  }

  private void begins(Cause cause) {
    cluster.commits(new ClusterEvent.HandoverBegun("web", "node-a", "node-b", 3, cause));
    cluster.record = cluster.record.withGroups(Map.of("web", owned(3, "node-b", moving(cause))));
  }
}
