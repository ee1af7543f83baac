package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effect and lifetime of manual moves and bans, on the vip-apache-ping setup. */
class MovesTest {

  private static final Meta VIP_APACHE_PING =
      new Meta(0, Score.INFINITY, new Score(3), Duration.ZERO);

  @Test
  void aMoveIsFulfilledAgainstInfiniteStickiness() {
    TestCluster cluster = vip();

    Reply.Done reply = done(cluster, TestRecords.move("web", "node-b", null));
    Instant asked = cluster.clock.now();
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
    assertEquals(
        List.of(
            RuntimeConstraint.withoutRequester(
                "web", "node-b", Kind.PREFER, asked.plus(Duration.ofHours(1)))),
        cluster.record().constraints());
    assertTrue(
        reply.message().contains("1h; 'handoff clear web node-b' lifts it earlier"),
        reply.message());
  }

  @Test
  void threeFailuresAfterAMoveGoToTheOtherHealthyNode() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(3);

    failThrice(cluster, "node-b");

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.node("node-a").isActive("web"));
    assertEquals(List.of(), cluster.events(ClusterEvent.GroupStopped.class));
  }

  @Test
  void repeatedMoveReturnsAGroupThatFailedOver() {
    TestCluster cluster = vip();
    done(cluster, TestRecords.move("web", "node-b", null));
    cluster.advance(3);
    failThrice(cluster, "node-b");
    assertEquals("node-a", cluster.owner());
    cluster.operate(new OperatorCommand.Cleanup("web", "node-b"));

    done(cluster, TestRecords.move("web", "node-b", null));
    cluster.advance(3);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void threeFailuresAfterAMoveAwayGoToTheOtherHealthyNode() {
    TestCluster cluster = vip();
    done(cluster, TestRecords.move("web", null, null));
    cluster.schedule();
    assertEquals("node-b", cluster.owner());
    assertEquals(Kind.PREFER, cluster.record().constraints().getFirst().kind());

    failThrice(cluster, "node-b");

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void banThatBlocksAFailoverIsShownEverywhere() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.ban("web", "node-a", null));
    cluster.advance(3);
    assertEquals("node-b", cluster.owner());

    failThrice(cluster, "node-b");

    assertInstanceOf(Phase.PartiallyActive.class, cluster.phase());
    String undo = "handoff clear web node-a";
    Alert alert = cluster.notifier.delivered().getLast().alert();
    assertTrue(
        alert.subject().startsWith("cluster-1/web: 203.0.113.10 is DOWN; it runs only in part"),
        alert.subject());
    assertTrue(alert.text().contains("- node-a: ban cli-ban-web-on-node-a until "), alert.text());
    assertTrue(alert.text().contains(undo), alert.text());
    assertTrue(alert.text().contains("- node-b: httpd failed 3 of 3"), alert.text());
    assertTrue(alert.text().contains("handoff cleanup web node-b"), alert.text());
    PlacementExplanation answer = cluster.explain("web");
    assertNull(answer.target());
    assertTrue(
        answer.why().toString().contains("An operator banned it from node-a"), answer.toString());
    assertTrue(answer.whyNotElsewhere().toString().contains("fix: " + undo), answer.toString());
    assertTrue(answer.moveTriggers().contains(undo), answer.toString());

    cluster.operate(new OperatorCommand.Clear("web", "node-a"));
    cluster.advance(3);
    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void banThatBlocksAFailoverExpiresAfterAnHour() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.ban("web", "node-a", null));
    cluster.advance(3);
    failThrice(cluster, "node-b");

    cluster.advance(3600);
    cluster.evaluate(Trigger.SCHEDULE);
    cluster.advance(3);

    assertEquals("node-a", cluster.owner());
    assertEquals(List.of(), cluster.record().constraints());
  }

  @Test
  void permanentBanDoesNotExpire() {
    TestCluster cluster = vip();
    Reply.Done reply = done(cluster, TestRecords.ban("web", "node-a", Lifetime.FOREVER));
    cluster.advance(3);

    assertEquals(
        List.of(RuntimeConstraint.withoutRequester("web", "node-a", Kind.BAN, null)),
        cluster.record().constraints());
    assertTrue(reply.message().contains("until 'handoff clear web node-a'"), reply.message());
  }

  @Test
  void moveAlertNamesTheExpiryAndTheClearCommand() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.move("web", "node-b", Lifetime.of(Duration.ofMinutes(5))));
    cluster.advance(3);

    ClusterEvent.OwnerChanged moved = cluster.events(ClusterEvent.OwnerChanged.class).getLast();
    Cause.Operator cause = assertInstanceOf(Cause.Operator.class, moved.cause());
    assertEquals("handoff clear web node-b", cause.undo());
    String text = cluster.notifier.delivered().getLast().alert().text();
    assertTrue(text.contains("in force: until 2026-01-01 12:05:10 UTC"), text);
  }

  @Test
  void aBanThatLeavesNoNodeIsDoneAndSaysSo() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.standby("node-b"));

    Reply.Done reply = done(cluster, new OperatorCommand.Ban("web", "node-a", null, true));

    assertTrue(reply.message().contains("no node may run web now"), reply.message());
    assertTrue(reply.message().contains("handoff online node-b"), reply.message());
  }

  @Test
  void refusesAMoveToANodeThatCannotRunTheGroupAndNamesTheCommandThatHelps() {
    TestCluster cluster = vip();
    failThrice(cluster, "node-a");
    assertEquals("node-b", cluster.owner());
    var before = cluster.record();

    String why = refused(cluster, TestRecords.move("web", "node-a", null));

    assertEquals(
        "node-a cannot run web now: httpd failed 3 of 3; run 'handoff cleanup web node-a' first",
        why);
    assertEquals(before, cluster.record());
  }

  @Test
  void refusesAMoveToANodeThatIsGoneOrOnStandby() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.standby("node-b"));
    assertEquals(
        "node-b cannot run web now: standby; run 'handoff online node-b' first",
        refused(cluster, TestRecords.move("web", "node-b", null)));
    assertEquals(
        "no other node can run web now: node-b: standby (fix: handoff online node-b)",
        refused(cluster, TestRecords.move("web", null, null)));

    cluster.operate(new OperatorCommand.Online("node-b"));
    cluster.node("node-b").leave();
    cluster.evaluate();
    assertEquals(
        "node-b cannot run web now: shut down",
        refused(cluster, TestRecords.move("web", "node-b", null)));
  }

  @Test
  void refusesAMoveAgainstAnInfinitePreferenceOfTheSpec() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes().meta(VIP_APACHE_PING).preferring("node-a", 1_000_000).spec());

    String why = refused(cluster, TestRecords.move("web", "node-b", null));

    assertEquals("node-b cannot run web now: equal score, but it runs on node-a", why);
  }

  @Test
  void refusesUnknownNamesWithASuggestion() {
    TestCluster cluster = vip();

    assertEquals(
        "there is no node 'node-v': did you mean 'node-a'? (allowed: node-a, node-b)",
        refused(cluster, TestRecords.move("web", "node-v", null)));
    assertTrue(
        refused(cluster, TestRecords.ban("wbe", null, null)).contains("did you mean 'web'?"));
    assertTrue(
        refused(cluster, new OperatorCommand.Cleanup("htpd", null))
            .contains("did you mean 'httpd'?"));
  }

  @Test
  void immediateRepeatChangesAndExtendsNothing() {
    TestCluster cluster = vip();
    OperatorCommand move = TestRecords.move("web", "node-b", null);
    OperatorCommand ban = TestRecords.ban("web", "node-a", null);
    cluster.operate(move);
    cluster.operate(ban);
    cluster.advance(3);
    var constraints = cluster.record().constraints();
    int reported = cluster.events(ClusterEvent.OperatorActed.class).size();

    done(cluster, move);
    done(cluster, ban);

    assertEquals(constraints, cluster.record().constraints());
    assertEquals(reported, cluster.events(ClusterEvent.OperatorActed.class).size());
  }

  @Test
  void aBanLastsForItsWholeLifetimeEvenIfAnEarlierOneEndsJustBefore() {
    TestCluster cluster = vip();
    OperatorCommand ban = TestRecords.ban("web", "node-b", Lifetime.of(Duration.ofMinutes(2)));
    cluster.operate(ban);
    cluster.advance(3);

    done(cluster, ban);

    assertEquals(
        cluster.clock.now().plus(Duration.ofMinutes(2)),
        cluster.record().constraints().getFirst().until());
  }

  @Test
  void laterRepeatExtendsTheMove() {
    TestCluster cluster = vip();
    cluster.operate(TestRecords.move("web", "node-b", null));
    cluster.advance(600);

    cluster.operate(TestRecords.move("web", "node-b", null));

    assertEquals(
        cluster.clock.now().plus(Duration.ofHours(1)),
        cluster.record().constraints().getFirst().until());
  }

  @Test
  void saysWhereTheGroupGoesWhenTheMoveExpires() {
    Meta loose = new Meta(0, Score.ZERO, new Score(3), Duration.ZERO);
    TestCluster cluster =
        TestCluster.serving(Specs.twoNodes().meta(loose).preferring("node-a", 50).spec());

    Reply.Done reply = done(cluster, TestRecords.move("web", "node-b", null));

    assertTrue(reply.message().contains("after that it moves to node-a"), reply.message());
  }

  @Test
  void groupReturnsIfItCannotStartOnTheMoveTarget() {
    TestCluster cluster = vip();
    cluster.node("node-b").startsFail(true);

    done(cluster, TestRecords.move("web", "node-b", null));
    cluster.advance(6);

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void aMoveAwayNeverStopsAServiceThatHasNowhereElseToGo() {
    TestCluster cluster = vip();
    cluster.node("node-b").startsFail(true);

    done(cluster, TestRecords.move("web", null, null));
    cluster.advance(8);

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.node("node-a").isActive("web"));
    assertTrue(cluster.record().constraints().stream().noneMatch(c -> c.kind() == Kind.AWAY));
  }

  @Test
  void movesAlsoWhereOnlyTheAddressMoves() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .meta(VIP_APACHE_PING)
                .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
                .spec());

    done(cluster, TestRecords.move("web", "node-b", null));

    assertEquals("node-b", cluster.owner());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals(Kind.PREFER, cluster.record().constraints().getFirst().kind());
  }

  @Test
  void theJournalSaysWhoAsked() {
    TestCluster cluster = vip();

    new Operator(cluster.ports)
        .run("cluster-1", TestRecords.move("web", "node-b", null), "arn:aws:iam::1:user/ann");
    cluster.advance(3);

    assertEquals(
        new ClusterEvent.OperatorActed(
            TestRecords.move("web", "node-b", null), "arn:aws:iam::1:user/ann"),
        cluster.events(ClusterEvent.OperatorActed.class).getLast());
  }

  @Test
  void explainsWhatWouldMoveIt() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(2);

    PlacementExplanation answer = cluster.explain("httpd");

    assertTrue(answer.why().getFirst().startsWith("web stays on node-a."), answer.toString());
    assertEquals(
        List.of(
            "the loss of node-a, or 'handoff move web node-b'",
            "one more failure of httpd on node-a (1 of 2 so far)"),
        answer.moveTriggers());
    assertTrue(
        vip()
            .explain("web")
            .moveTriggers()
            .contains("nothing but a ban or the loss of node-a: its stickiness is unlimited"));
  }

  private static TestCluster vip() {
    return TestCluster.serving(Specs.twoNodes().meta(VIP_APACHE_PING).spec());
  }

  private static void failThrice(TestCluster cluster, String node) {
    for (int i = 1; i <= 3; i++) {
      cluster.node(node).fail("web", "httpd", i == 3);
      cluster.advance(2);
    }
    cluster.advance(2);
  }

  private static Reply.Done done(TestCluster cluster, OperatorCommand command) {
    return assertInstanceOf(Reply.Done.class, cluster.operate(command));
  }

  private static String refused(TestCluster cluster, OperatorCommand command) {
    return assertInstanceOf(Reply.Refused.class, cluster.operate(command)).why();
  }
}
