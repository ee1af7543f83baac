package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What the checkers take for the operators' will, after their commands. Node-a serves. */
class OperatorIntentTest {
  private static final OperatorCommand BAN = TestRecords.ban("web", "node-b", null);

  private final CheckedCluster cluster = CheckedCluster.serving(new NoDecisionLoop(), "");

  @Test
  void aCommandThatIsNotCommittedHasNoEffect() {
    cluster.given(BAN);

    assertFalse(intent().possiblyExcludes("web", "node-b"));
  }

  @Test
  void anEntryWithoutItsCommandHasNoEffect() {
    cluster.commits(new ClusterEvent.OperatorActed(BAN, null));

    assertFalse(intent().possiblyExcludes("web", "node-b"));
  }

  @Test
  void aBanWithoutANodeMeetsTheOwner() {
    cluster.grants(TestRecords.ban("httpd", null, null));

    assertTrue(demandsBanFrom("node-a"));
    assertFalse(intent().possiblyExcludes("web", "node-b"));
  }

  @Test
  void duringAHandoverSuchABanMayMeetEitherNode() {
    cluster.commits(
        new ClusterEvent.HandoverBegun(
            "web", "node-a", "node-b", 3, new Cause.BetterNode("node-b", null, null)));

    cluster.grants(TestRecords.ban("web", null, null));

    for (String node : List.of("node-a", "node-b")) {
      assertTrue(intent().possiblyExcludes("web", node));
      assertFalse(demandsBanFrom(node));
    }
  }

  @Test
  void aMoveToANodeLiftsItsBan() {
    cluster.grants(BAN);

    cluster.grants(TestRecords.move("web", "node-b", null));

    assertFalse(intent().possiblyExcludes("web", "node-b"));
  }

  @Test
  void aWrongClockMayEndABanTenMinutesEarly() {
    cluster.grants(BAN);
    cluster.pass(Duration.ofMinutes(51));
    assertTrue(demandsBanFrom("node-b"));

    cluster.truth.recordWrongControllerClock(cluster.nowNanos);

    assertFalse(demandsBanFrom("node-b"));
    assertTrue(intent().possiblyExcludes("web", "node-b"));
  }

  @Test
  void aRestoreBringsBackTheCommandsOfItsTime() {
    cluster.grants(BAN);
    long backup = cluster.version;
    cluster.grants(new OperatorCommand.Clear("web", null));

    cluster.see(new Fact.RecordRestored("shop", backup, null));

    assertTrue(demandsBanFrom("node-b"));
  }

  private boolean demandsBanFrom(String node) {
    return intent().isCertainlyBanned("web", node, cluster.truth, cluster.nowNanos);
  }

  private OperatorIntent intent() {
    return Objects.requireNonNull(cluster.truth.intent());
  }
}
