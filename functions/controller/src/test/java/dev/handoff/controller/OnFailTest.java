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
            .map(m -> new Monitor(m.check(), m.interval(), m.timeout(), OnFail.IGNORE))
            .toList();
    return new Service(
        httpd.name(),
        httpd.kind(),
        ignoring,
        httpd.startTimeout(),
        httpd.stopTimeout(),
        httpd.runs(),
        httpd.port());
  }

  private static Optional<Cause> lastCause(TestCluster stage) {
    return stage.happenings(ClusterEvent.HandoverBegun.class).stream()
        .reduce((a, b) -> b)
        .map(ClusterEvent.HandoverBegun::cause);
  }

  @Test
  void standbyEmptiesTheNodeOfEveryGroup() {
    GroupSpec db = Specs.twoNodes().group("db", "postgres");
    ClusterSpec spec = Specs.twoNodes().meta(Specs.failing(5, Duration.ZERO)).beside(db);
    TestCluster stage = TestCluster.serving(spec);
    assertEquals("node-a", stage.record().group("db").owner());

    stage.node("node-a").fail("db", "postgres", OnFail.STANDBY);
    stage.play(4);

    assertEquals("node-b", stage.record().group("db").owner());
    assertEquals("node-b", stage.owner());
    assertEquals(
        new Cause.FailureDemands("postgres", "node-a", OnFail.STANDBY),
        lastCause(stage).orElseThrow());
  }

  @Test
  void standbyLastsUntilACleanupOfTheServiceThatFailed() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    stage.node("node-a").fail("web", "httpd", OnFail.STANDBY);
    stage.play(4);
    stage.node("node-b").die();
    stage.schedule();
    stage.schedule();
    assertNull(stage.owner());

    stage.operate(new OperatorCommand.Cleanup("httpd", "node-a"));
    stage.play(3);

    assertEquals("node-a", stage.owner());
  }

  @Test
  void ignoredFailureKeepsNoGroupOffTheNode() {
    TestCluster stage =
        new TestCluster(Specs.twoNodes().resources(Specs.EIP, everywhereAndIgnored()).spec());
    stage.node("node-b").die();
    stage.node("node-a").fail("web", "httpd", OnFail.IGNORE);
    stage.apply(stage.spec);
    stage.play(6);
    stage.schedule();

    assertEquals("node-a", stage.owner());
  }

  @Test
  void stopStopsTheServiceOnEveryNode() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ZERO).spec());

    stage.node("node-a").fail("web", "httpd", OnFail.STOP);
    stage.play(4);

    assertNull(stage.owner());
    assertEquals(
        new Cause.FailureDemands("httpd", "node-a", OnFail.STOP), lastCause(stage).orElseThrow());

    stage.operate(new OperatorCommand.Cleanup("httpd", null));
    stage.play(3);
    assertEquals("node-a", stage.owner());
  }

  @Test
  void stopEndsWithTheFailureTimeout() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ofSeconds(30)).spec());
    stage.node("node-a").fail("web", "httpd", OnFail.STOP);
    stage.play(4);
    assertNull(stage.owner());

    stage.schedule();
    stage.play(3);

    assertEquals("node-a", stage.owner());
  }

  @Test
  void stopEndsWhenTheNodeIsLost() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    stage.node("node-a").fail("web", "httpd", OnFail.STOP);
    stage.play(4);
    assertNull(stage.owner());

    stage.node("node-a").die();
    stage.schedule();
    stage.schedule();
    stage.play(3);

    assertEquals("node-b", stage.owner());
  }

  @Test
  void blockFreezesTheServiceWhereItIs() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ofSeconds(30)).spec());

    stage.node("node-a").fail("web", "httpd", OnFail.BLOCK);
    stage.play(2);
    stage.operate(new OperatorCommand.Standby("node-a"));
    stage.schedule();
    stage.schedule();

    assertEquals("node-a", stage.owner());
    assertEquals(1, stage.record().node("node-a").failures("httpd").count());
  }

  @Test
  void blockedServiceMovesAfterACleanup() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    stage.node("node-a").fail("web", "httpd", OnFail.BLOCK);
    stage.play(2);
    stage.operate(new OperatorCommand.Standby("node-a"));
    stage.play(3);

    stage.operate(new OperatorCommand.Cleanup("httpd", null));
    stage.play(3);

    assertEquals("node-b", stage.owner());
  }

  @Test
  void failureThatNeedsAPersonIsAlertedWithTheCommandToRun() {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ZERO).spec());

    stage.node("node-a").fail("web", "httpd", OnFail.BLOCK);
    stage.play(2);

    Alert alert = stage.notifier.delivered().getLast().alert();
    assertEquals("cluster-1: httpd failed on node-a and is left as it is", alert.subject());
    assertTrue(alert.text().contains("handoff cleanup httpd node-a"), alert.text());
  }

  @Test
  void onlyTheBlockAlertSaysThatTheServiceMayKeepRunning() {
    assertTrue(mailAfter(OnFail.BLOCK).contains("It may keep running there"));
    assertFalse(mailAfter(OnFail.STOP).contains("It may keep running there"));
  }

  @Test
  void failuresBeyondTheThresholdAreNotJournaled() {
    TestCluster played = TestCluster.serving(Specs.twoNodes().spec());

    for (int i = 0; i < 5; i++) {
      played.node("node-b").fail("web", "httpd", false);
      played.play(1);
    }

    assertEquals(2, played.happenings(ClusterEvent.ResourceFailed.class).size());
  }

  private static String mailAfter(OnFail onFail) {
    TestCluster stage = TestCluster.serving(httpdAlone(Duration.ZERO).spec());
    stage.node("node-a").fail("web", "httpd", onFail);
    stage.play(2);
    return stage.notifier.delivered().stream()
        .map(delivery -> delivery.alert().text())
        .filter(text -> text.contains("Manual action is required."))
        .findFirst()
        .orElseThrow();
  }
}
