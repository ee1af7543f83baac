package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A person is told when a group could not leave its node. */
class FailoverWarningsTest {

  private static final ResourceReport DEAD =
      ResourceReport.basic("httpd", State.FAILED, ResourceReport.FATAL, "no configuration");

  private static TestCluster proxies() {
    return TestCluster.serving(
        Specs.twoNodes()
            .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
            .spec());
  }

  @Test
  void aServiceThatDiesOnTheBackupIsAlertedWithinTwoMinutes() {
    TestCluster cluster = proxies();

    cluster.node("node-b").reports(DEAD);
    cluster.schedule();
    cluster.schedule();

    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertTrue(
        alert
            .subject()
            .startsWith("cluster-1/web: 203.0.113.10 is served, but it cannot fail over"),
        alert.subject());
    assertTrue(alert.text().contains("handoff cleanup web node-b"), alert.text());
  }

  @Test
  void aProbeThatRulesOutTheBackupIsAlertedAndCleared() {
    Rule rule = new Rule.Compare("uplink", Rule.Operator.EQ, "down", Rule.Type.STRING);
    TestCluster cluster =
        TestCluster.serving(Specs.twoNodes().ruled(rule, Score.MINUS_INFINITY).spec());

    cluster.node("node-b").measures("uplink", "down");
    cluster.schedule();
    cluster.schedule();
    assertEquals(List.of(WarningKind.CANNOT_FAIL_OVER), open(cluster));

    cluster.node("node-b").measures("uplink", "up");
    cluster.schedule();
    assertEquals(List.of(), open(cluster));
  }

  @Test
  void aBackupThatIsShutDownIsAlertedOnlyIfItStaysAway() {
    TestCluster cluster = proxies();

    cluster.node("node-b").leave();
    cluster.schedule();
    cluster.after(Duration.ofMinutes(10));
    assertEquals(List.of(), open(cluster));

    cluster.after(Duration.ofMinutes(5));
    assertEquals(List.of(WarningKind.CANNOT_FAIL_OVER), open(cluster));
  }

  @Test
  void theLossOfTheLastNodeDoesNotClearTheWarning() {
    TestCluster cluster = proxies();
    cluster.node("node-b").reports(DEAD);
    cluster.schedule();
    cluster.schedule();

    cluster.node("node-a").leave();
    cluster.schedule();

    assertTrue(open(cluster).contains(WarningKind.CANNOT_FAIL_OVER));
  }

  @Test
  void aGroupThatTheSpecTiesToOneNodeIsNoWarning() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes().preferring("node-b", Score.MINUS_INFINITY.value()).spec());

    cluster.schedule();
    cluster.after(Duration.ofHours(1));

    assertEquals(List.of(), open(cluster));
  }

  @Test
  void aSpotNoticeDuringMaintenanceIsCriticalAtOnce() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().spec());
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.advance(1);

    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertEquals("critical", alert.attributes().get("severity"));
    assertTrue(alert.text().contains("it has a spot notice; maintenance is on"), alert.text());
  }

  @Test
  void aNoticeThatABanKeepsFromBeingFollowedIsAlertedUntilAnotherNodeServes() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().spec());
    cluster.operate(TestRecords.ban("web", "i-2", Lifetime.FOREVER));
    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.advance(1);
    cluster.terminate("i-1");
    cluster.schedule();
    cluster.schedule();
    assertTrue(open(cluster).contains(WarningKind.DRAIN_BLOCKED));

    cluster.operate(new OperatorCommand.Clear("web", "i-2"));
    cluster.schedule();

    assertEquals("i-2", cluster.owner());
    assertEquals(List.of(), open(cluster));
  }

  @Test
  void aNoticeThatIsFollowedIsNoWarning() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().spec());

    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.schedule();

    assertEquals(List.of(), cluster.events(ClusterEvent.WarningRaised.class));
  }

  private static List<WarningKind> open(TestCluster cluster) {
    return cluster.record().warnings().stream()
        .filter(active -> active.raised() != null)
        .map(active -> active.warning().kind())
        .toList();
  }
}
