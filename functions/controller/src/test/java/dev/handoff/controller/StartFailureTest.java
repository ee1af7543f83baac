package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.record.OperatorConstraint;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Meta;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code start-failure-is-fatal: false}. */
class StartFailureTest {

  private static final OperatorCommand TO_B = new OperatorCommand.Move("web", "node-b", null);

  @Test
  void aFailedStartThatIsNotFatalDoesNotBanTheNode() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().lenient());
    stage.node("node-b").startsFail(true);

    stage.operate(TO_B);
    while (stage.record().node("node-b").failures("httpd").count() == 0) {
      stage.play(1);
    }
    stage.node("node-b").startsFail(false);
    stage.play(4);

    assertEquals("node-b", stage.owner());
    assertEquals(List.of(), stage.happenings(ClusterEvent.StartFailed.class));
    assertEquals(1, stage.record().node("node-b").failures("httpd").count());
  }

  @Test
  void thresholdLimitsRepeatedStartFailures() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().lenient());
    stage.node("node-b").startsFail(true);

    stage.operate(TO_B);
    stage.play(4);

    assertEquals("node-a", stage.owner());
    assertEquals(
        new Cause.ServiceFailed("httpd", "node-b", 2, 2),
        stage.happenings(ClusterEvent.OwnerChanged.class).getLast().cause());
    assertTrue(
        stage.record().constraints().stream()
            .noneMatch(b -> b.kind() == OperatorConstraint.Kind.START_FAILED));
  }

  @Test
  void retryingNodeDoesNotCountAsUnresponsive() {
    TestCluster stage =
        TestCluster.serving(
            Specs.twoNodes().meta(Specs.failing(1_000_000, Duration.ZERO)).lenient());
    stage.node("node-b").startsForeverFail();

    stage.operate(TO_B);
    stage.play(60);

    assertEquals("node-b", stage.owner());
    assertEquals(List.of(), stage.happenings(ClusterEvent.StartFailed.class));
  }

  @Test
  void aFatalFailedStartSendsTheGroupBackAtOnce() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());
    stage.node("node-b").startsFail(true);

    stage.operate(TO_B);
    stage.play(4);

    assertEquals("node-a", stage.owner());
    assertEquals(1_000_000, stage.record().node("node-b").failures("httpd").count());
  }

  @Test
  void lateOrdersStartNothingBesideTheNextOwner() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    stage.node("node-b").ignoresOrders(true);
    stage.node("node-a").leave();
    stage.evaluate();
    stage.play(5);
    stage.clock.advance(stage.spec.beat().timeout().multipliedBy(5));
    stage.evaluate();

    assertEquals(1, stage.happenings(ClusterEvent.StartFailed.class).size());
    assertTrue(stage.orders("node-c").of("web").filter(o -> o.role() == Role.ACTIVE).isEmpty());
    stage.node("node-b").ignoresOrders(false);
    stage.play(4);

    assertEquals("node-c", stage.owner());
    assertFalse(stage.node("node-b").isActive("web"));
  }

  @Test
  void banAfterAFailedStartEndsWithTheFailureTimeout() {
    TestCluster stage = bannedFromItsLastNode(Duration.ofMinutes(5));

    stage.after(Duration.ofMinutes(5));
    stage.play(3);

    assertTrue(stage.node("node-b").isActive("web"));
  }

  @Test
  void banAfterAFailedStartEndsWithAReboot() {
    TestCluster stage = bannedFromItsLastNode(Duration.ZERO);

    stage.node("node-b").reboot();
    stage.play(4);

    assertTrue(stage.node("node-b").isActive("web"));
  }

  @Test
  void equalFailuresOnAllNodesAreNamedAsOneCause() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().spec());

    stage
        .actors
        .values()
        .forEach(
            node -> node.reports(new ResourceReport("httpd", State.FAILED, 2, "answered 503")));
    stage.play(4);

    assertEquals(
        "httpd fails in the same way on node-a and node-b, so check what they share: answered 503",
        stage.happenings(ClusterEvent.GroupPartiallyActive.class).getLast().reasons().getLast());
  }

  @Test
  void explainSaysThatWithoutAThresholdOnlyAFailedStartMovesTheGroup() {
    TestCluster stage = TestCluster.serving(Specs.twoNodes().meta(Meta.DEFAULT).spec());

    assertEquals(
        "a failed start of httpd, but no other failure: its migration-threshold is INFINITY",
        stage.explain("web").movers().getLast());
  }

  private static TestCluster bannedFromItsLastNode(Duration failureTimeout) {
    TestCluster stage =
        TestCluster.serving(Specs.twoNodes().meta(Specs.failing(2, failureTimeout)).spec());
    stage.node("node-b").ignoresOrders(true);
    stage.node("node-a").leave();
    stage.evaluate();
    stage.schedule();
    stage.node("node-b").heal();
    stage.schedule();
    assertNull(stage.owner());
    return stage;
  }
}
