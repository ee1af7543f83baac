package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The journal gets a reason to keep web off node-b. */
class NoInventedReasonTest {
  private static final OperatorCommand BAN = TestRecords.ban("web", "node-b", null);
  private static final ClusterEvent FAILED =
      new ClusterEvent.ResourceFailed("httpd", "node-b", 1, 2, null, null);
  private static final ClusterEvent HANDOVER =
      new ClusterEvent.HandoverBegun("web", null, "node-a", 1, new Cause.FirstStart());

  private final CheckedCluster cluster = new CheckedCluster(new NoInventedReason());

  @Test
  void aBanThatAnOperatorHasGivenIsAccepted() {
    cluster.grants(BAN);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aBanOfAnotherNodeThanTheCommandNamesIsReported() {
    long function = cluster.given(TestRecords.ban("web", "node-a", null));

    cluster.commits(function, new ClusterEvent.OperatorActed(BAN, null));

    assertEquals(
        List.of("'ban web node-b' is carried out, which no operator has asked for"),
        cluster.broken());
  }

  @Test
  void aClearThatIsAnsweredWithoutAnEffectIsReported() {
    cluster.grants(BAN);
    OperatorCommand clear = new OperatorCommand.Clear("web", null);

    cluster.see(new Fact.CommandSucceeded("shop", cluster.given(clear), clear, 0));

    assertEquals(List.of("'clear web' is granted, but has no effect"), cluster.broken());
  }

  @ParameterizedTest
  @CsvSource({"59, 1", "60, 0"})
  void maintenanceEndsByItselfOnlyAfterItsLifetime(int minutes, int violations) {
    cluster.grants(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.pass(Duration.ofMinutes(minutes));

    cluster.commits(
        new ClusterEvent.OperatorActed(OperatorCommand.Maintenance.ofDefaultLifetime(false), null));

    assertEquals(violations, cluster.broken().size());
  }

  @Test
  void aFailCountNeedsAFailure() {
    cluster.commits(FAILED);

    assertEquals(
        List.of("httpd has a fail-count on node-b, but never failed there"), cluster.broken());
  }

  @Test
  void aFailureFromWhichTheServiceHasRecoveredMayNotBeCountedAgain() {
    httpdFailsAndRecovers();
    controllerProcessesHeartbeatAnHourLater();

    cluster.commits(FAILED);

    assertEquals(
        List.of("httpd has a new failure on node-b, but has not failed there again"),
        cluster.broken());
  }

  @Test
  void aSecondFailureMayBeCounted() {
    httpdFailsAndRecovers();
    controllerProcessesHeartbeatAnHourLater();
    httpdFailsAndRecovers();

    cluster.commits(FAILED);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aFailureMayBeCountedLateIfTheNodeHasSentNoHeartbeatSince() {
    cluster.truth.node("node-b").recordGenuineBeat("boot", 1, false, cluster.nowNanos);
    httpdFailsAndRecovers();
    cluster.pass(Duration.ofHours(1));
    cluster.commits(HANDOVER);

    cluster.commits(FAILED);

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aFailedStartNeedsAHindrance() {
    cluster.truth.node("node-b").setOutOfContact(false, 0);
    cluster.pass(Duration.ofMinutes(5));

    cluster.commits(new ClusterEvent.StartFailed("web", "node-b", 3, "too late"));

    assertEquals(
        List.of("web is banned from node-b, but nothing hindered its start"), cluster.broken());
  }

  @Test
  void aShutdownNeedsTheNodesWord() {
    cluster.commits(new ClusterEvent.NodeShutDown("node-b"));

    assertEquals(
        List.of("node-b counts as shut down, but has not announced that"), cluster.broken());
  }

  @Test
  void aShutdownThatTheHeartbeatAnnouncesIsAccepted() {
    cluster.announcesShutdown("node-b");

    cluster.commits(new ClusterEvent.NodeShutDown("node-b"));

    assertEquals(List.of(), cluster.broken());
  }

  @Test
  void aShutdownFromWhichTheNodeHasReturnedIsReported() {
    cluster.announcesShutdown("node-b");
    cluster.readings = Map.of("node-b", CheckedCluster.heardIn("second boot", "node-b"));

    cluster.commits(new ClusterEvent.NodeShutDown("node-b"));

    assertEquals(
        List.of("node-b counts as shut down, but has not announced that"), cluster.broken());
  }

  private void httpdFailsAndRecovers() {
    cluster.truth.node("node-b").recordServiceFailure("httpd");
    cluster.pass(Duration.ofSeconds(5));
    cluster.truth.node("node-b").recordServiceWorks("httpd", cluster.nowNanos);
  }

  private void controllerProcessesHeartbeatAnHourLater() {
    cluster.pass(Duration.ofHours(1));
    cluster.truth.node("node-b").recordGenuineBeat("boot", 1, false, cluster.nowNanos);
    cluster.commits(HANDOVER);
  }
}
