package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The table answers for some nodes only, so nothing new is known about the others. */
class UnreadableNodeTest {

  private static final Rule NO_GATEWAY = new Rule.NotDefined("ping");
  private static final Rule GATEWAY =
      new Rule.Compare("ping", Rule.Operator.EQ, "1000", Rule.Type.NUMBER);

  private TestCluster cluster;

  @BeforeEach
  void servesOnNodeA() {
    cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").measures("ping", "1000");
    cluster.node("node-b").measures("ping", "1000");
    cluster.advance(2);
  }

  @Test
  void unreadableAttributeDoesNotCountAsUndefined() {
    cluster.apply(Specs.twoNodes().ruled(NO_GATEWAY, Score.MINUS_INFINITY).spec());

    unreadable("node-a");

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.phase() instanceof Phase.Settled, cluster.phase().toString());
  }

  @Test
  void aNodeThatScoresByARuleKeepsItsGroupWhileItCannotBeRead() {
    cluster.apply(Specs.twoNodes().ruled(GATEWAY, new Score(500)).spec());

    unreadable("node-a");

    assertEquals("node-a", cluster.owner());
    assertTrue(cluster.phase() instanceof Phase.Settled, cluster.phase().toString());
  }

  @Test
  void theRuleCountsAgainOnceTheNodeIsRead() {
    cluster.apply(Specs.twoNodes().ruled(NO_GATEWAY, Score.MINUS_INFINITY).spec());
    unreadable("node-a");
    cluster.node("node-a").forgets("ping");

    cluster.channel.throttled("node-a", false);
    cluster.advance(1);
    cluster.evaluate(Trigger.SCHEDULE);

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void operatorCommandAppliesToAnUnreadableNode() {
    unreadable("node-a");

    cluster.operate(TestRecords.standby("node-a"));

    assertEquals("node-b", cluster.record().group("web").owner());
  }

  @Test
  void explainSaysThatTheGroupStaysBecauseItsOwnerIsUnreadable() {
    unreadable("node-a");

    assertEquals(
        "nothing but a ban or the loss of node-a: its state cannot be read at present",
        cluster.explain("web").moveTriggers().getFirst());
  }

  private void unreadable(String node) {
    cluster.channel.throttled(node, true);
    cluster.evaluate(Trigger.SCHEDULE);
  }

  @Test
  void oneFailedReadOfTheLastNodePagesNobody() {
    loseTheBackup();

    unreadable("node-a");
    cluster.channel.throttled("node-a", false);
    cluster.schedule();
    cluster.schedule();

    assertEquals(List.of(), cluster.pages());
  }

  @Test
  void readsOfTheLastNodeThatKeepFailingPageThatTheGroupIsDown() {
    loseTheBackup();

    unreadable("node-a");
    cluster.schedule();

    assertEquals(1, cluster.pages().size());
    String subject = cluster.pages().getFirst().subject();
    assertTrue(subject.contains("no node serves it"), subject);
  }

  @Test
  void singleFailedReadsDoNotAddUpToAPage() {
    loseTheBackup();

    for (int i = 0; i < 5; i++) {
      unreadable("node-a");
      cluster.channel.throttled("node-a", false);
      cluster.after(Duration.ofSeconds(30));
    }

    assertEquals(List.of(), cluster.pages());
  }

  private void loseTheBackup() {
    cluster.node("node-b").die();
    cluster.schedule();
    cluster.schedule();
  }
}
