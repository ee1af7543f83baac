package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A spec has brought a check for a service that ran, and on some nodes it has only failed. */
class NeverPassedTest {

  static Specs proxies(int port) {
    Service plain = Specs.service("httpd", Service.Runs.EVERYWHERE);
    Duration second = Duration.ofSeconds(1);
    var check = Monitor.Check.Tcp.connectOnly("127.0.0.1", port);
    return Specs.twoNodes()
        .resources(
            Specs.EIP,
            new Service(
                plain.name(),
                plain.kind(),
                List.of(Monitor.immediate(check, second, second, Monitor.OnFail.RESTART)),
                plain.startTimeout(),
                plain.stopTimeout(),
                plain.runs(),
                port,
                List.of()));
  }

  static void neverPasses(TestNode node) {
    node.reports(ResourceReport.basic("httpd", State.UNKNOWN, 0, "it has never passed"));
    node.neverPassed("httpd", "connection refused at 127.0.0.1:8008");
  }

  private static void applyAs(String author, TestCluster cluster, ClusterSpec spec) {
    new Operator(cluster.ports).run(spec.cluster(), OperatorCommand.Apply.ofSpec(spec), author);
  }

  private static String mail(TestCluster cluster) {
    return cluster.notifier.delivered().stream()
        .map(delivery -> delivery.alert().text())
        .filter(text -> text.contains("is unproven"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theMailNamesTheApplyThatBroughtTheCheckAndNoLaterOne() {
    TestCluster cluster = TestCluster.serving(proxies(80).spec());
    cluster.actors.values().forEach(TestNode::awaitsNewMonitor);
    applyAs("alice", cluster, proxies(8008).spec());
    cluster.advance(2);
    applyAs("bob", cluster, proxies(8008).preferring("node-a", 5).spec());

    cluster.actors.values().forEach(NeverPassedTest::neverPasses);
    cluster.advance(1);

    assertTrue(mail(cluster).contains("alice applied a spec at 2026-01-01 12:00:"), mail(cluster));
    assertFalse(mail(cluster).contains("bob"), mail(cluster));
  }

  @Test
  void theMailNamesTheFirstApplyHoweverLateTheBeaconsCome() {
    TestCluster cluster = new TestCluster(proxies(8008).spec());
    applyAs("alice", cluster, cluster.spec);
    cluster.clock.advance(Duration.ofDays(1));

    cluster.actors.values().forEach(NeverPassedTest::neverPasses);
    cluster.advance(6);

    assertTrue(
        mail(cluster).contains("alice applied a spec at 2026-01-01 12:00:00"), mail(cluster));
  }

  @Test
  void aFirstStartTakesANodeWhereTheCheckPasses() {
    TestCluster cluster = new TestCluster(proxies(80).spec());
    neverPasses(cluster.node("node-a"));
    cluster.actors.values().forEach(node -> node.takesOverThePlanIn(3));

    cluster.apply(cluster.spec);
    cluster.advance(6);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aTypoInTheFirstSpecDoesNotKeepTheGroupFromStarting() {
    TestCluster cluster = new TestCluster(proxies(8008).spec());

    cluster.actors.values().forEach(NeverPassedTest::neverPasses);
    cluster.apply(cluster.spec);
    cluster.advance(6);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void anExclusiveServiceIsAdoptedAlthoughItsCheckHasNeverPassed() {
    TestCluster cluster = new TestCluster(Specs.twoNodes().spec());

    neverPasses(cluster.node("node-b"));
    cluster.apply(cluster.spec);
    cluster.advance(6);

    assertEquals("node-b", cluster.owner());
    assertEquals(List.of(), cluster.group().awaitingInspection());
  }

  @Test
  void aFailoverPrefersANodeWhereTheCheckHasPassed() {
    TestCluster cluster = TestCluster.serving(proxies(80).threeNodes().spec());
    neverPasses(cluster.node("node-b"));

    cluster.node("node-a").leave();
    cluster.advance(6);

    assertEquals("node-c", cluster.owner());
  }

  @Test
  void aTypoDoesNotKeepTheGroupOnAnOwnerThatHasCrashed() {
    Meta once = Specs.failing(1, Duration.ZERO);
    TestCluster cluster =
        TestCluster.serving(proxies(80).meta(once).with(ClusterOption.KEEP_TRYING));
    cluster.node("node-a").awaitsNewMonitor();
    neverPasses(cluster.node("node-b"));
    cluster.apply(proxies(8008).meta(once).with(ClusterOption.KEEP_TRYING));
    cluster.advance(2);

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(6);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aTypoOnAllNodesIsOneMailAtOnce() {
    TestCluster cluster = TestCluster.serving(proxies(80).spec());
    cluster.actors.values().forEach(NeverPassedTest::neverPasses);

    cluster.apply(proxies(8008).spec());
    cluster.advance(2);

    assertEquals(
        1,
        cluster.notifier.delivered().stream()
            .filter(delivery -> delivery.alert().text().contains("manual never-passed"))
            .count());
  }

  @Test
  void aCheckThatHasPassedOnOneNodeIsProven() {
    TestCluster cluster = TestCluster.serving(proxies(80).spec());
    neverPasses(cluster.node("node-a"));

    cluster.apply(proxies(8080).spec());
    cluster.advance(2);

    assertEquals(List.of(), cluster.record().unproven().open());
  }

  @Test
  void aCheckThatHadPassedIsProvenWhenASpecBringsItBack() {
    TestCluster cluster = TestCluster.serving(proxies(80).spec());
    cluster.actors.values().forEach(NeverPassedTest::neverPasses);
    cluster.apply(proxies(8008).spec());

    cluster.apply(proxies(80).spec());

    assertEquals(List.of(), cluster.record().unproven().open());
  }

  @Test
  void anOwnerKeepsItsGroupWhileTheCheckHasNoResultElsewhere() {
    TestCluster cluster = TestCluster.serving(proxies(80).spec());
    cluster.node("node-b").awaitsNewMonitor();

    neverPasses(cluster.node("node-a"));
    cluster.after(Duration.ofHours(1));

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void anOwnerKeepsItsGroupWhileTheOtherNodeRunsTheFormerCheck() {
    TestCluster cluster = TestCluster.serving(proxies(80).spec());
    cluster.node("node-b").ignoresOrders(true);
    cluster.apply(proxies(8008).spec());
    cluster.advance(2);

    neverPasses(cluster.node("node-a"));
    cluster.after(Duration.ofHours(1));

    assertEquals("node-a", cluster.owner());
  }
}
