package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoNeedlessStopTest {
  private CheckedCluster cluster = CheckedCluster.serving(new NoNeedlessStop(), "");

  @Test
  void aStopOnTheOwnerIsReported() {
    assertEquals(1, violationsOfAStopOn("node-a"));
  }

  @Test
  void aStopOnAnotherNodeThanTheOwnerIsPermitted() {
    assertEquals(0, violationsOfAStopOn("node-b"));
  }

  @Test
  void aStopBeforeAnOwnerIsChosenIsReported() {
    cluster = new CheckedCluster(new NoNeedlessStop(), "");

    assertEquals(1, violationsOfAStopOn("node-b"));
  }

  @Test
  void aServiceWhoseCheckFailsMayBeStopped() {
    cluster.truth.node("node-a").fails("httpd", true);

    assertEquals(0, violationsOfAStopOn("node-a"));
  }

  @Test
  void aConstraintExcusesAStopOnlyOnTheNodeThatItNames() {
    cluster =
        new CheckedCluster(
            new NoNeedlessStop(),
            "constraints: [{type: location, group: web, node: node-b, score: -INFINITY}]");
    cluster.commits(new ClusterEvent.GroupStopped("web", 1, new Cause.NoEligibleNode(), List.of()));

    assertEquals(0, violationsOfAStopOn("node-b"));
    assertEquals(1, violationsOfAStopOn("node-a"));
  }

  @Test
  void theOldOwnerOfAPlannedMoveMayStopOnlyOnItsOrder() {
    cluster.orders("node-a", Role.ACTIVE, 2);
    cluster.commits(
        new ClusterEvent.HandoverBegun(
            "web", "node-a", "node-b", 3, new Cause.BetterNode("node-b")));
    assertEquals(1, violationsOfAStopOn("node-a"));

    cluster.orders("node-a", Role.STANDBY, 3);
    assertEquals(1, violationsOfAStopOn("node-a"));
  }

  private int violationsOfAStopOn(String node) {
    cluster.commits();
    cluster.see(new Fact.StopBegun("shop", node, "httpd"));
    return cluster.broken().size();
  }
}
