package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The on-fail actions other than restart, and how long they last. */
class OnFailTest {

  private static final Service HTTPD = Specs.service("httpd", Service.Runs.ACTIVE);

  private static Specs httpdAlone(Duration failureTimeout) {
    return Specs.twoNodes().resources(HTTPD).meta(Specs.failing(5, failureTimeout));
  }

  private static Service everywhereAndIgnored() {
    Service httpd = Specs.service("httpd", Service.Runs.EVERYWHERE);
    List<Monitor> ignoring =
        httpd.monitors().stream()
            .map(m -> Monitor.immediate(m.check(), m.interval(), m.timeout(), OnFail.IGNORE))
            .toList();
    return new Service(
        httpd.name(),
        httpd.kind(),
        ignoring,
        httpd.startTimeout(),
        httpd.stopTimeout(),
        httpd.runs(),
        httpd.port(),
        List.of());
  }

  private static Optional<Cause> lastCause(TestCluster cluster) {
    return cluster.events(ClusterEvent.HandoverBegun.class).stream()
        .reduce((a, b) -> b)
        .map(ClusterEvent.HandoverBegun::cause);
  }

  @Test
  void standbyEmptiesTheNodeOfEveryGroup() {
    GroupSpec db = Specs.twoNodes().group("db", "postgres");
    ClusterSpec spec = Specs.twoNodes().meta(Specs.failing(5, Duration.ZERO)).beside(db);
    TestCluster cluster = TestCluster.serving(spec);
    assertEquals("node-a", cluster.record().group("db").owner());

    cluster.node("node-a").fail("db", "postgres", OnFail.STANDBY);
    cluster.advance(4);

    assertEquals("node-b", cluster.record().group("db").owner());
    assertEquals("node-b", cluster.owner());
    assertEquals(
        new Cause.OnFailAction("postgres", "node-a", OnFail.STANDBY),
        lastCause(cluster).orElseThrow());
  }

  @Test
  void standbyLastsUntilACleanupOfTheServiceThatFailed() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    cluster.node("node-a").fail("web", "httpd", OnFail.STANDBY);
    cluster.advance(4);
    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();
    assertEquals("node-b", cluster.owner()); // No other node may take over.

    cluster.operate(new OperatorCommand.Cleanup("httpd", "node-a"));
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void ignoredFailureKeepsNoGroupOffTheNode() {
    TestCluster cluster =
        new TestCluster(Specs.twoNodes().resources(Specs.EIP, everywhereAndIgnored()).spec());
    cluster.node("node-b").die();
    cluster.node("node-a").fail("web", "httpd", OnFail.IGNORE);
    cluster.apply(cluster.spec);
    cluster.advance(6);
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void stopStopsTheServiceOnEveryNode() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ZERO).spec());

    cluster.node("node-a").fail("web", "httpd", OnFail.STOP);
    cluster.advance(4);

    assertNull(cluster.owner());
    assertEquals(
        new Cause.OnFailAction("httpd", "node-a", OnFail.STOP), lastCause(cluster).orElseThrow());

    cluster.operate(new OperatorCommand.Cleanup("httpd", null));
    cluster.advance(3);
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void stopOnABackupLeavesTheOwnersCopyServing() {
    Service everywhere = Specs.service("httpd", Service.Runs.EVERYWHERE);
    TestCluster cluster =
        TestCluster.serving(Specs.twoNodes().resources(everywhere, Specs.EIP).spec());

    cluster.node("node-b").fail("web", "httpd", OnFail.STOP);
    cluster.advance(4);
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
    assertEquals(1, cluster.group().epoch());
  }

  @Test
  void stopEndsWithTheFailureTimeout() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ofSeconds(30)).spec());
    cluster.node("node-a").fail("web", "httpd", OnFail.STOP);
    cluster.advance(4);
    assertNull(cluster.owner());

    cluster.schedule();
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void stopEndsWhenTheNodeIsLost() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    cluster.node("node-a").fail("web", "httpd", OnFail.STOP);
    cluster.advance(4);
    assertNull(cluster.owner());

    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void blockFreezesTheServiceWhereItIs() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ofSeconds(30)).spec());

    cluster.node("node-a").fail("web", "httpd", OnFail.BLOCK);
    cluster.advance(2);
    cluster.operate(TestRecords.standby("node-a"));
    cluster.schedule();
    cluster.schedule();

    assertEquals("node-a", cluster.owner());
    assertEquals(1, cluster.record().node("node-a").failures("httpd").count());
  }

  @Test
  void blockedServiceMovesAfterACleanup() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    cluster.node("node-a").fail("web", "httpd", OnFail.BLOCK);
    cluster.advance(2);
    cluster.operate(TestRecords.standby("node-a"));
    cluster.advance(3);

    cluster.operate(new OperatorCommand.Cleanup("httpd", null));
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void failureThatNeedsAPersonIsAlertedWithTheCommandToRun() {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ZERO).spec());

    cluster.node("node-a").fail("web", "httpd", OnFail.BLOCK);
    cluster.advance(2);

    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertEquals(
        "cluster-1: web is served, but httpd failed on node-a and is left as it is",
        alert.subject());
    assertTrue(alert.text().contains("handoff cleanup httpd node-a"), alert.text());
  }

  @Test
  void onlyTheBlockAlertSaysThatTheServiceMayKeepRunning() {
    assertTrue(mailAfter(OnFail.BLOCK).contains("may therefore run on both"));
    assertFalse(mailAfter(OnFail.STOP).contains("may therefore run on both"));
  }

  @Test
  void failuresBeyondTheThresholdAreNotJournaled() {
    TestCluster simulated = TestCluster.serving(Specs.twoNodes().spec());

    for (int i = 0; i < 5; i++) {
      simulated.node("node-b").fail("web", "httpd", false);
      simulated.advance(1);
    }

    assertEquals(2, simulated.events(ClusterEvent.ResourceFailed.class).size());
  }

  private static String mailAfter(OnFail onFail) {
    TestCluster cluster = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    cluster.node("node-a").fail("web", "httpd", onFail);
    cluster.advance(2);
    return cluster.notifier.delivered().stream()
        .map(delivery -> delivery.alert().text())
        .filter(text -> text.contains("and waits for you."))
        .findFirst()
        .orElseThrow();
  }
}
