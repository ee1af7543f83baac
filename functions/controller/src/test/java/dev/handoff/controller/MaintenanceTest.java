package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Role;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Maintenance works as in Pacemaker: no node starts or stops anything. */
class MaintenanceTest {

  @Test
  void explainsInMaintenanceWhatWillHappenWhenItIsOff() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(3);

    PlacementExplanation answer = cluster.explain("web");

    assertEquals("node-a", cluster.owner());
    assertTrue(
        answer.why().toString().contains("When it is turned off, web goes to node-b"),
        answer.toString());
    Reply.Done off =
        assertInstanceOf(
            Reply.Done.class,
            cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false)));
    assertTrue(off.message().contains("web goes to node-b"), off.message());
    cluster.advance(3);
    assertEquals("node-b", cluster.owner());
  }

  @Test
  void inMaintenanceNodesLeaveEveryGroupAlone() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertEquals(Role.LEAVE, cluster.orders("node-a").findOrder("web").orElseThrow().role());
    var plan = cluster.channel.plan(cluster.spec, cluster.spec.nodes().getFirst()).orElseThrow();
    assertFalse(plan.groups().getFirst().managed());
    assertEquals(plan.version(), cluster.orders("node-a").planVersion());

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    assertEquals(Role.ACTIVE, cluster.orders("node-a").findOrder("web").orElseThrow().role());
  }

  @Test
  void maintenancePlanKeepsTheStartFailureOption() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().lenient());

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    var plan = cluster.channel.plan(cluster.spec, cluster.spec.nodes().getFirst()).orElseThrow();
    assertFalse(plan.groups().getFirst().managed());
    assertFalse(plan.startFailureIsFatal());
  }

  @Test
  void failuresInMaintenanceDoNotCountAfterwards() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(2);
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    for (int i = 0; i < 5; i++) {
      cluster.node("node-a").fail("web", "httpd", false);
      cluster.advance(2);
    }

    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    cluster.advance(4);

    assertEquals("node-a", cluster.owner());
    assertEquals(1, cluster.record().node("node-a").failures("httpd").count());
    assertEquals(1, cluster.events(ClusterEvent.ResourceFailed.class).size());
  }

  @Test
  void isRefusedInTheMiddleOfAHandover() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(TestRecords.move("web", "node-b", null));

    Reply reply = cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.advance(4);

    assertInstanceOf(Reply.Refused.class, reply);
    assertTrue(cluster.node("node-b").isActive("web"));
  }

  @Test
  void isGrantedIfTheHandoverIsStuckAndSaysSo() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.refuse("node-b");
    cluster.node("node-a").leave();
    cluster.evaluate();

    Reply reply = cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertTrue(
        assertInstanceOf(Reply.Done.class, reply)
            .message()
            .contains("the handover of web stays unfinished"),
        reply::toString);
  }

  @Test
  void alertAboutALostNodePromisesNoMove() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    cluster.node("node-a").die();
    cluster.schedule();
    cluster.schedule();

    String text = cluster.notifier.delivered().getLast().alert().text();
    assertTrue(
        text.contains("is probably DOWN; node-a is unreachable")
            && text.contains("Maintenance is on: nothing is moved"),
        text);
  }

  @Test
  void explainDoesNotDenyTheMoveThatItAnnouncesForADeadOwner() {
    TestCluster pair = TestCluster.serving(Specs.twoNodes().spec());
    pair.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    pair.node("node-a").leave();
    pair.schedule();

    var explained = pair.explain("web");
    String answer = explained.why() + " " + explained.moveTriggers();

    assertTrue(answer.contains("web goes to node-b"), answer);
    assertFalse(answer.toLowerCase(Locale.ROOT).contains("no other node"), answer);
  }
}
