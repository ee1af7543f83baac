package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group that serves moves only to a node that has proved itself. A failover tries anything. */
class ProvenMovesTest {
  private static final Meta FORGIVING = Specs.failing(2, Duration.ofMinutes(10));
  private static final Specs PREFERRING =
      Specs.twoNodes()
          .meta(FORGIVING)
          .preferring("node-a", 5000)
          .limits(new Limits(100, Duration.ofHours(1), Duration.ofMinutes(1)));
  private static final ResourceReport UNINSPECTED =
      ResourceReport.basic("httpd", State.UNKNOWN, 0, null);

  /** The preferred node-a has just booted again, and node-b serves. */
  private static TestCluster afterAReboot(Specs specs) {
    TestCluster cluster = TestCluster.serving(specs.spec());
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(4);
    cluster.node("node-a").reboot();
    return cluster;
  }

  /** The failback to node-a has just failed, and node-b serves again. */
  private static TestCluster afterAFailedFailback() {
    TestCluster cluster = afterAReboot(PREFERRING);
    cluster.node("node-a").startsFail(true);
    minutes(cluster, 3);
    assertEquals(1, attempts(cluster, "node-b"));
    return cluster;
  }

  private static void minutes(TestCluster cluster, int count) {
    for (int i = 0; i < count; i++) {
      cluster.after(Duration.ofSeconds(54));
      cluster.advance(5);
    }
  }

  /** Returns how often a group has begun to leave this node. */
  private static long attempts(TestCluster cluster, String from) {
    return cluster.events(ClusterEvent.HandoverBegun.class).stream()
        .filter(begun -> from.equals(begun.from()))
        .count();
  }

  @Test
  void aFailbackWaitsForTheDelayAndExplainSaysSo() {
    TestCluster cluster = afterAReboot(PREFERRING);
    cluster.advance(50);
    cluster.evaluate(Trigger.SCHEDULE);
    String early = cluster.owner();
    String why = cluster.explain("web").why().toString();

    cluster.schedule();

    assertEquals("node-b", early);
    assertTrue(why.contains("node-a has to be ready for 1m first (limits.failback-delay)"), why);
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aFailbackWaitsAlsoIfAnotherGroupWouldGoInItsPlaceToBalanceTheLoad() {
    Specs unsticky = PREFERRING.meta(new Meta(0, Score.ZERO, new Score(2), Duration.ZERO));
    ClusterSpec spec = unsticky.spec();
    TestCluster cluster =
        TestCluster.serving(
            spec.withNodesAndGroups(
                spec.nodes(), List.of(spec.groups().getFirst(), unsticky.group("x", "mail"))));
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(4);

    cluster.node("node-a").reboot();
    cluster.advance(20);
    cluster.evaluate(Trigger.SCHEDULE);

    assertEquals(0, attempts(cluster, "node-b"));
  }

  @Test
  void theDelayBeginsOnlyWithTheInspection() {
    TestCluster cluster = afterAReboot(PREFERRING);
    cluster
        .node("node-a")
        .reports(
            new ResourceReport(
                "httpd", State.STOPPED, 0, null, null, "x", null, null, false, null, null));
    minutes(cluster, 5);

    cluster.node("node-a").heal();
    cluster.advance(30);
    cluster.evaluate(Trigger.SCHEDULE);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void aProbeThatComesAndGoesDoesNotPullTheGroupBack() {
    Rule lost = new Rule.Compare("gateway", Rule.Operator.LT, "1", Rule.Type.NUMBER);
    TestCluster cluster = TestCluster.serving(PREFERRING.ruled(lost, Score.MINUS_INFINITY).spec());

    for (int i = 0; i < 10; i++) {
      cluster.node("node-a").measures("gateway", i % 2 == 0 ? "0" : "1000");
      cluster.advance(20);
      cluster.evaluate(Trigger.SCHEDULE);
    }

    assertEquals(0, attempts(cluster, "node-b"));
  }

  @Test
  void aFailoverDoesNotWaitForTheDelay() {
    TestCluster cluster = afterAReboot(PREFERRING);
    cluster.advance(2);

    cluster.node("node-b").leave();
    cluster.evaluate();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void anOperatorsMoveWaitsOnlyForTheInspection() {
    TestCluster cluster = afterAReboot(Specs.twoNodes().limits(Limits.DEFAULT));
    cluster.node("node-a").reports(UNINSPECTED);
    cluster.advance(2);
    String reply = cluster.operate(TestRecords.move("web", "node-a", null)).toString();
    cluster.advance(2);
    long early = attempts(cluster, "node-b");

    cluster.node("node-a").heal();
    cluster.advance(4);

    assertTrue(reply.contains("web goes to node-a later: node-a has yet to inspect httpd"), reply);
    assertEquals(0, early);
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aServiceThatRunsEverywhereHasToBeInspectedToo() {
    Service proxy = Specs.service("httpd", Service.Runs.EVERYWHERE);
    TestCluster cluster = afterAReboot(PREFERRING.resources(Specs.EIP, proxy));
    cluster.node("node-a").reports(UNINSPECTED);

    minutes(cluster, 5);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void anOperatorsMoveThatHasFailedIsNotRepeated() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().meta(FORGIVING).spec());
    cluster.node("node-b").startsFail(true);
    cluster.operate(TestRecords.move("web", "node-b", Lifetime.FOREVER));

    minutes(cluster, 90);

    assertEquals(1, attempts(cluster, "node-a"));
  }

  @Test
  void timeAloneDoesNotRetryAFailedFailback() {
    TestCluster cluster = afterAFailedFailback();

    cluster.after(Duration.ofDays(3));
    minutes(cluster, 5);

    assertEquals(1, attempts(cluster, "node-b"));
  }

  @Test
  void anOperatorsMoveWithoutAnEndDoesNotSkipTheDelayAfterAReboot() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().limits(Limits.DEFAULT).spec());
    cluster.operate(TestRecords.move("web", "node-b", Lifetime.FOREVER));
    cluster.schedule();
    cluster.node("node-b").leave();
    cluster.evaluate();
    cluster.advance(4);

    cluster.node("node-b").reboot();
    cluster.advance(20);
    cluster.evaluate(Trigger.SCHEDULE);
    String early = cluster.owner();
    minutes(cluster, 2);

    assertEquals(List.of("node-a", "node-b"), List.of(early, cluster.owner()));
  }

  @Test
  void aCleanupEndsThePause() {
    TestCluster cluster = afterAFailedFailback();
    cluster.node("node-a").heal();

    cluster.operate(new OperatorCommand.Cleanup("web", "node-a"));
    minutes(cluster, 3);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aRebootEndsThePause() {
    TestCluster cluster = afterAFailedFailback();
    cluster.node("node-a").heal();

    cluster.node("node-a").reboot();
    minutes(cluster, 3);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aNewDefinitionEndsThePause() {
    TestCluster cluster = afterAFailedFailback();
    cluster.node("node-a").heal();
    Service old = Specs.service("httpd", Service.Runs.ACTIVE);
    var slower =
        new Service(
            "httpd",
            old.kind(),
            old.monitors(),
            Duration.ofSeconds(9),
            old.stopTimeout(),
            old.runs(),
            old.port(),
            List.of());

    cluster.apply(PREFERRING.resources(Specs.EIP, slower).spec());
    minutes(cluster, 3);

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aFailoverTriesANodeDuringItsPause() {
    TestCluster cluster = afterAFailedFailback();
    minutes(cluster, 15);

    cluster.node("node-b").leave();
    cluster.evaluate();

    assertEquals("node-a", cluster.owner());
  }

  @Test
  void aRebalanceRecommendationDoesNotTryABrokenMemberAgainAndAgain() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().meta(FORGIVING).spec());
    cluster.node("i-2").startsFail(true);

    cluster.node("i-1").notice(Notice.REBALANCE);
    minutes(cluster, 45);

    assertEquals(1, attempts(cluster, "i-1"));
    assertTrue(cluster.node("i-1").isActive("web"));
  }

  @Test
  void aDrainPassesOverAMemberThatHasNotInspectedItsServices() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().nodes("i-1", "i-2", "i-3").spec());
    cluster.node("i-2").reports(UNINSPECTED);

    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.advance(4);

    assertEquals("i-3", cluster.owner());
  }

  @Test
  void aSpotNoticeDoesNotWaitForTheDelay() {
    TestCluster cluster = TestCluster.serving(Specs.twoMembers().limits(Limits.DEFAULT).spec());

    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.advance(4);

    assertEquals("i-2", cluster.owner());
  }

  @Test
  void aRebalanceRecommendationDoesNotSwapTwoGroupsThatKeepApart() {
    Specs members = Specs.twoMembers();
    ClusterSpec one =
        members
            .constrained(new Constraint.Colocation("db", "web", Score.MINUS_INFINITY, null))
            .spec();
    TestCluster cluster =
        TestCluster.serving(
            one.withNodesAndGroups(
                one.nodes(), List.of(one.groups().getFirst(), members.group("db", "sql"))));

    cluster.node("i-1").notice(Notice.REBALANCE);
    minutes(cluster, 5);

    assertEquals(0, attempts(cluster, "i-1") + attempts(cluster, "i-2"));
  }

  @Test
  void aDrainWaitsForASuccessorRatherThanDisplaceAnotherGroup() {
    var apart = new Constraint.Colocation("db", "web", Score.MINUS_INFINITY, null);
    Specs members = Specs.twoMembers();
    ClusterSpec one = members.constrained(apart).spec();
    TestCluster cluster =
        TestCluster.serving(
            one.withNodesAndGroups(
                one.nodes(), List.of(one.groups().getFirst(), members.group("db", "sql"))));

    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.advance(10);
    String early = cluster.owner();
    cluster.launch("i-3").beat();
    cluster.evaluate(Trigger.FIRST_BEAT);
    cluster.advance(6);

    assertEquals("i-1", early);
    assertEquals("i-3", cluster.owner());
    assertEquals(0, attempts(cluster, "i-2"));
  }
}
