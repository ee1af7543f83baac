package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvaluationTest {

  private static final Duration LONG_SILENCE = Duration.ofSeconds(5);

  @Test
  void startsAGroupOnTheFirstNodeOnceAllHaveReported() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    assertTrue(cluster.node("node-a").isActive("web"));
    assertEquals(1, cluster.group().epoch());
    assertEquals(List.of(new FaultyAddresses.Call("eip", "node-a")), cluster.addresses.calls());
  }

  @Test
  void startsWithoutANodeThatDoesNotReportInTime() {
    TestCluster cluster = new TestCluster(Specs.twoNodes().spec());
    cluster.node("node-a").die();
    cluster.apply(cluster.spec);

    cluster.advance(4);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void asksEveryNodeBeforeAFirstStart() {
    TestCluster cluster = new TestCluster(Specs.twoNodes().spec());
    cluster.node("node-b").knowsNoPlan(true);
    cluster.apply(cluster.spec);
    cluster.advance(20);
    assertEquals(
        new Phase.Stopped(List.of("node-b has not reported yet whether httpd runs there")),
        cluster.phase());

    cluster.node("node-b").knowsNoPlan(false);
    cluster.advance(6);

    assertEquals("node-a", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  @Test
  void leavesAServiceThatFailedBelowItsThresholdWhereItIs() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
    assertEquals(1, cluster.record().node("node-a").failures("httpd").count());
    assertEquals(1, cluster.events(ClusterEvent.ResourceFailed.class).size());
  }

  @Test
  void movesAServiceThatReachedItsThreshold() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(2);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node("node-b").isActive("web"));
    assertFalse(cluster.node("node-a").isActive("web"));
    ClusterEvent.OwnerChanged moved = cluster.events(ClusterEvent.OwnerChanged.class).getLast();
    assertEquals(new Cause.ServiceFailed("httpd", "node-a", 2, 2), moved.cause());
    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertTrue(alert.subject().contains("moved node-a -> node-b"), alert.subject());
    assertTrue(alert.subject().contains("httpd failed 2 of 2"), alert.subject());
  }

  @Test
  void restartsAGroupWhoseOwnerRebooted() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.node("node-a").reboot();
    cluster.advance(4);

    assertEquals(2, cluster.group().epoch());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node(java.util.Objects.requireNonNull(cluster.owner())).isActive("web"));
  }

  @Test
  void triesTheNextBestNodeWhenAStartFails() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    cluster.node("node-b").startsFail(true);

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(6);

    assertEquals("node-c", cluster.owner());
    assertTrue(cluster.node("node-c").isActive("web"));
  }

  @Test
  void givesUpANodeThatNeverReportsTheStart() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    cluster.node("node-b").ignoresOrders(true);

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(15);
    cluster.schedule();
    cluster.advance(3);

    assertEquals("node-c", cluster.owner());
    assertEquals(
        List.of("node-b"),
        cluster.events(ClusterEvent.StartFailed.class).stream().map(f -> f.node()).toList());
  }

  @Test
  void stopsAGroupThatMayRunNowhereAndSaysWhatWouldHelp() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-b").die();
    cluster.advance(6);
    cluster.node("node-a").reportMissed(cluster.node("node-b"), LONG_SILENCE);
    cluster.advance(2);

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(1);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(3);

    assertInstanceOf(Phase.PartiallyActive.class, cluster.phase());
    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertEquals(
        "cluster-1/web: 203.0.113.10 is DOWN; it runs only in part: httpd stopped (no eligible node)",
        alert.subject());
    assertTrue(alert.text().contains("handoff cleanup web"), alert.text());
    assertTrue(alert.text().contains("- node-a: httpd failed 2 of 2"), alert.text());
    assertTrue(alert.text().contains("- node-b: unreachable"), alert.text());
  }

  @Test
  void startsAgainAfterACleanup() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(TestRecords.ban("web", "node-b", null));
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(1);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(3);
    assertInstanceOf(Phase.PartiallyActive.class, cluster.phase());

    cluster.operate(new OperatorCommand.Cleanup("web", null));
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void needsOneCloudCallWhenServicesRunEverywhere() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
                .spec());

    cluster.operate(TestRecords.move("web", "node-b", null));

    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals("node-b", cluster.owner());
    assertEquals(2, cluster.addresses.calls().size());
  }

  @Test
  void doesNotGiveTheAddressToANodeWhoseServiceIsNotHealthyYet() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
                .spec());
    cluster.node("node-b").fail("web", "httpd", false);
    cluster.advance(1);

    cluster.operate(TestRecords.move("web", "node-b", null));

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void startsServicesWhileTheCloudCallRunsWhenTheyMayOverlap() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().overlapping().spec());
    cluster.addresses.refuse("node-b");

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertInstanceOf(Phase.Moving.class, cluster.phase());
    assertEquals(Role.ACTIVE, cluster.orders("node-b").findOrder("web").orElseThrow().role());
  }

  @Test
  void doesNotRunAnExclusiveServiceTwiceWhenAStopFails() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP))
                .spec());
    cluster.node("node-a").cannotStop("web");

    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(12);
    cluster.schedule();

    assertFalse(cluster.node("node-b").isActive("web"));
    assertEquals(new Hold.StopFailed("node-a"), cluster.group().hold());
  }

  @Test
  void continuesWithoutTheOldOwnerIfTheSpecAllowsRunningTwice() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").cannotStop("web");

    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(4);

    assertTrue(cluster.node("node-b").isActive("web"));
  }

  @Test
  void failsBackOnlyToAStrictlyBetterNode() {
    TestCluster sticky = TestCluster.serving(Specs.twoNodes().preferring("node-a", 400).spec());
    TestCluster loose = TestCluster.serving(Specs.twoNodes().preferring("node-a", 401).spec());

    for (TestCluster cluster : List.of(sticky, loose)) {
      cluster.node("node-a").leave();
      cluster.evaluate();
      cluster.advance(3);
      cluster.node("node-a").reboot();
      cluster.advance(5);
    }

    assertEquals("node-b", sticky.owner());
    assertEquals("node-a", loose.owner());
  }

  @Test
  void forgivesFailuresAfterTheirTimeout() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .meta(new Meta(0, Score.ZERO, new Score(2), Duration.ofMinutes(1)))
                .spec());
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(1);
    assertEquals(1, cluster.record().node("node-a").failures("httpd").count());

    cluster.schedule();
    cluster.schedule();

    assertEquals(0, cluster.record().node("node-a").failures("httpd").count());
  }

  @Test
  void emptiesANodeOnStandby() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.operate(TestRecords.standby("node-a"));
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void changesNothingInMaintenance() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(4);
    assertEquals("node-a", cluster.owner());

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    cluster.advance(3);
    assertEquals("node-b", cluster.owner());
  }

  @Test
  void stopsAGroupOnDemand() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.apply(Specs.twoNodes().stopped().spec());
    cluster.advance(3);

    assertNull(cluster.owner());
    assertInstanceOf(Phase.Stopped.class, cluster.phase());
    assertFalse(cluster.node("node-a").isActive("web"));
  }

  @Test
  void keepsAnAlertUntilItIsDelivered() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.notifier.failNext(MemoryNotifier.Fault.FAIL);
    cluster.node("node-a").leave();
    int before = cluster.notifier.delivered().size();
    cluster.evaluate();
    cluster.advance(3);
    cluster.schedule();

    assertEquals(before + 1, cluster.notifier.delivered().size());
    assertEquals(List.of(), cluster.record().outbox());
  }

  @Test
  void recreatedClusterContinuesItsJournalNumbers() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    long last = cluster.journal.newest(cluster.spec.cluster(), 1).getLast().number();

    cluster.operate(new OperatorCommand.Destroy(null));
    cluster.apply(cluster.spec);

    assertEquals(last + 1, cluster.journal.all(cluster.spec.cluster()).get((int) last).number());
  }
}
