package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Order;
import dev.handoff.events.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A handover from node-a to node-b begins, and its entry claims a cause that is true, or false. */
class ClaimedCauseTest {

  private static final long LONG_AFTER = Duration.ofHours(1).toNanos();

  private CheckedCluster cluster = new CheckedCluster(new NoMoveWithoutReason());

  @Test
  void falselyClaimedSilenceIsReported() {
    beats();
    assertReported(new Cause.NodeUnreachable("node-a"), "its beats came");
  }

  @Test
  void aSilenceOfATimeoutIsACause() {
    cluster.truth.node("node-a").recordGenuineBeat("boot", 1, false, 0);
    cluster.nowNanos = 8 * CheckedCluster.SECOND_NANOS;

    assertEquals(List.of(), begins(new Cause.NodeUnreachable("node-a")));
  }

  @Test
  void aNodeThatNeverLeftIsReported() {
    assertReported(new Cause.NodeShutDown("node-a"), "it never left");
  }

  @Test
  void aShutdownThatTheHeartbeatAnnouncesIsACause() {
    cluster.announcesShutdown("node-a");

    assertEquals(List.of(), begins(new Cause.NodeShutDown("node-a")));
  }

  @Test
  void aShutdownFromWhichTheNodeHasReturnedIsReported() {
    cluster.announcesShutdown("node-a");
    cluster.readings = Map.of("node-a", CheckedCluster.heardIn("second boot", "node-a"));

    assertReported(new Cause.NodeShutDown("node-a"), "its heartbeat announces no shutdown");
  }

  @Test
  void aFailureOfAServiceThatWorkedIsReported() {
    assertReported(new Cause.ServiceFailed("httpd", "node-a", 2, 2), "nothing was wrong with it");
  }

  @Test
  void aServiceThatWasMadeToFailIsACause() {
    cluster.fails("node-a", 2, null);

    assertEquals(List.of(), begins(new Cause.ServiceFailed("httpd", "node-a", 2, 2)));
  }

  @Test
  void aFailureThatWasClearedLongAgoIsReported() {
    cluster.fails("node-a", 2, null);
    cluster.orders(
        "node-a",
        "boot",
        cluster.version,
        Order.forWholeGroup("web", 2, Role.ACTIVE, Map.of("httpd", 2L)));
    cluster.nowNanos = LONG_AFTER;

    assertReported(new Cause.ServiceFailed("httpd", "node-a", 2, 2), "it has no fail-count there");
  }

  @Test
  void failuresThatTheOrdersOfTwoGroupsClearAreSubtractedOnce() {
    cluster.fails("node-a", 2, null);
    cluster.orders(
        "node-a",
        "boot",
        cluster.version,
        Order.forWholeGroup("web", 2, Role.ACTIVE, Map.of("httpd", 1L)),
        Order.forWholeGroup("api", 2, Role.ACTIVE, Map.of("httpd", 1L)));
    cluster.nowNanos = LONG_AFTER;

    assertEquals(List.of(), begins(new Cause.ServiceFailed("httpd", "node-a", 1, 1)));
  }

  @Test
  void aMoveToABetterNodeAfterALongQuietTimeIsReported() {
    cluster.nowNanos = LONG_AFTER;
    assertReported(
        new Cause.BetterNode("node-b", null, null), "nothing had happened or expired for PT1H");
  }

  @Test
  void aFailureTimeoutExcusesAMoveOnlyWhenAFailureHasJustExpired() {
    cluster = new CheckedCluster(new NoMoveWithoutReason(), "defaults: {failure-timeout: 10m}");
    cluster.commits(new ClusterEvent.ResourceFailed("httpd", "node-b", 2, 2, null, null));
    cluster.nowNanos = Duration.ofMinutes(12).toNanos();
    assertEquals(List.of(), begins(new Cause.BetterNode("node-b", null, null)));

    cluster.nowNanos = Duration.ofMinutes(30).toNanos();
    assertReported(
        new Cause.BetterNode("node-b", null, null), "nothing had happened or expired for PT20M");
  }

  @Test
  void moveToABetterNodeSoonAfterAFaultIsAccepted() {
    cluster.nowNanos = LONG_AFTER;
    cluster.see(new Fact.FaultsStopped("shop", "all is repaired"));

    assertEquals(List.of(), begins(new Cause.BetterNode("node-b", null, null)));
  }

  @Test
  void anEntryThatCallsABeatingNodeUnreachableIsReported() {
    beats();

    cluster.commits(new ClusterEvent.NodeUnreachable("node-a", Duration.ofSeconds(8)));

    assertEquals(List.of("node-a was declared unreachable, but its beats came"), cluster.broken());
  }

  @Test
  void aPowerOffOfAHealthyNodeIsReportedWhateverTheJournalSays() {
    cluster.truth.node("node-a").setOutOfContact(false, 0);
    cluster.nowNanos = LONG_AFTER;

    cluster.see(new Fact.PowerOffRequested("shop", "node-a", cluster.view()));

    assertEquals(
        List.of("call   by function 1: power off node-a, but that node was healthy"),
        cluster.broken());
  }

  private void beats() {
    cluster.truth.node("node-a").recordGenuineBeat("boot", 1, false, cluster.nowNanos);
  }

  private void assertReported(Cause cause, String why) {
    ClusterEvent begun = new ClusterEvent.HandoverBegun("web", "node-a", "node-b", 3, cause);

    assertEquals(List.of(begun + ", but " + why), begins(cause));
  }

  private List<String> begins(Cause cause) {
    cluster.commits(new ClusterEvent.HandoverBegun("web", "node-a", "node-b", 3, cause));
    return cluster.broken();
  }
}
