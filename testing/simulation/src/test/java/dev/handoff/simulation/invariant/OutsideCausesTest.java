package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutsideCausesTest {
  private final CheckedCluster cluster =
      new CheckedCluster(
          new NoMoveWithoutReason(),
          yaml ->
              yaml.replace("migration-threshold: 2", "outside-check: {tcp: 80, on-fail: move}")
                  + "link: {}");

  private void checks(String node, boolean passes) {
    cluster.see(new Fact.CheckedFromOutside("shop", "web", node, passes, passes));
  }

  private void leaves(String from, String to) {
    cluster.commits(
        new ClusterEvent.HandoverBegun("web", from, to, 3, new Cause.OutsideCheckFailed(from)));
  }

  private void assertBroken(String message) {
    assertEquals(1, cluster.broken().size(), cluster.broken()::toString);
    assertTrue(cluster.broken().getFirst().contains(message), cluster.broken()::toString);
  }

  @Test
  void aMoveNeedsACheckThatHasPassedOnThatNode() {
    checks("node-b", true);
    checks("node-a", false);

    leaves("node-a", "node-b");

    assertBroken("has never passed");
  }

  @Test
  void anOldFailureIsNoCause() {
    checks("node-a", true);
    checks("node-a", false);
    cluster.pass(Duration.ofMinutes(5));

    leaves("node-a", "node-b");

    assertBroken("no check has failed there lately");
  }

  @Test
  void aGroupMovesOnlyOnce() {
    cluster.truth.node("node-a").booted("boot");
    for (String node : List.of("node-a", "node-b")) {
      checks(node, true);
      checks(node, false);
    }
    leaves("node-a", "node-b");

    leaves("node-b", "node-a");

    assertBroken("already");
  }
}
