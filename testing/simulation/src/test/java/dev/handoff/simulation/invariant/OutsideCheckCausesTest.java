package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutsideCheckCausesTest {
  private final CheckedCluster cluster =
      new CheckedCluster(
          new NoMoveWithoutReason(),
          yaml ->
              yaml.replace("migration-threshold: 2", "outside-check: {tcp: 80, on-fail: move}")
                  + "link: {}");

  private void checks(String node, boolean passes) {
    cluster.see(new Fact.OutsideCheckRan("shop", "web", node, passes, passes));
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
  void aCheckThatHasJustFailedIsAReasonHoweverOldItsFaultIs() {
    checks("node-a", true);
    cluster.pass(Duration.ofMinutes(30));
    checks("node-a", false);

    leaves("node-a", "node-b");

    assertEquals(List.of(), cluster.broken());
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
  void anAttemptLetsTheGroupReturnFromAnOwnerThatHasPassed() {
    leavesNodeA();
    checks("node-b", true);
    checks("node-b", false);
    cluster.commits(new ClusterEvent.RetryBegun("web", "node-a", 1, "the outside-check fails"));

    leaves("node-b", "node-a");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aNodeThatFailedTheCheckCannotTakeTheGroupFromAnUnprovenOwner() {
    leavesNodeA();
    checks("node-b", false);

    leaves("node-b", "node-a");

    assertBroken("only the node that failed the check");
  }

  @Test
  void aGroupMayLeaveAnUnprovenOwnerAndUndoThat() {
    undoesAGuess();

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void theCheckMovesAGroupNoMoreAfterAGuessWasUndone() {
    undoesAGuess();

    leaves("node-b", "node-a");

    assertBroken("has been undone already");
  }

  @Test
  void anAttemptOnAFailingOwnerIsAReasonHoweverLongItsPauseWas() {
    cluster.settles("node-a");
    checks("node-a", true);
    cluster.pass(Duration.ofMinutes(30));
    checks("node-a", false);
    cluster.commits(new ClusterEvent.RetryBegun("web", "node-b", 5, "the outside-check fails"));

    leaves("node-a", "node-b");

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void anAttemptOnAHealthyOwnerIsNoReason() {
    cluster.settles("node-a");
    cluster.pass(Duration.ofMinutes(30));
    cluster.commits(new ClusterEvent.RetryBegun("web", "node-b", 1, "httpd has failed"));

    cluster.moves("node-a", "node-b", new Cause.BetterNode("node-b", null, null));

    assertBroken("nothing had happened");
  }

  /** node-a passes the check, fails it later, and loses the group to node-b. */
  private void leavesNodeA() {
    checks("node-a", true);
    checks("node-a", false);
    cluster.moves("node-a", "node-b", new Cause.OutsideCheckFailed("node-a"));
  }

  /** The group is moved to node-b, and the check then fails on each node in turn. */
  private void undoesAGuess() {
    checks("node-a", true);
    cluster.moves("node-a", "node-b", new Cause.BetterNode("node-b", null, null));
    checks("node-b", false);
    cluster.moves("node-b", "node-a", new Cause.OutsideCheckFailed("node-b"));
    checks("node-a", false);
    cluster.moves("node-a", "node-b", new Cause.OutsideCheckFailed("node-a"));
  }

  @Test
  void aGroupDoesNotReturnWithoutAnAttempt() {
    cluster.truth.node("node-a").recordBoot("boot");
    for (String node : List.of("node-a", "node-b")) {
      checks(node, true);
      checks(node, false);
    }
    leaves("node-a", "node-b");

    leaves("node-b", "node-a");

    assertBroken("already");
  }
}
