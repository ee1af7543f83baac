package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A route with {@code fallback} points to its NAT gateway while no node may have it. */
class FallbackTest {
  private static final Address.Route ROUTE =
      new Address.Route("default", "0.0.0.0/0", List.of("rtb-1", "rtb-2"), false, "nat-1");
  private static final Place GATEWAY = new Place.AtFallback("nat-1");
  private static final Specs NAT =
      Specs.twoNodes()
          .resources(ROUTE, Specs.service("httpd", Service.Runs.ACTIVE))
          .limits(Limits.DEFAULT);

  static TestCluster atTheGateway() {
    return withAllNodesDead(NAT.spec());
  }

  private static Place place(TestCluster cluster) {
    return cluster.addresses.locate(cluster.spec, List.of(ROUTE)).getFirst().place();
  }

  private static TestCluster withAllNodesDead(ClusterSpec spec) {
    TestCluster cluster = TestCluster.serving(spec);
    cluster.actors.values().forEach(TestNode::die);
    cluster.schedule();
    cluster.schedule();
    return cluster;
  }

  private static List<String> mailsAboutTheGateway(TestCluster cluster) {
    return cluster.notifier.delivered().stream()
        .filter(mail -> mail.alert().json().contains("\"type\":\"fallback-"))
        .map(mail -> mail.alert().subject())
        .toList();
  }

  @Test
  void theSecondScheduleAfterAllNodesHaveDiedPointsTheRouteToTheGateway() {
    TestCluster cluster = withAllNodesDead(NAT.spec());

    assertEquals(GATEWAY, place(cluster));
    assertEquals(new Hold.AllUnreachable(), cluster.record().hold());
  }

  @Test
  void theRouteComesBackOnlyAfterANodeHasBeenHealthyForAMinute() {
    TestCluster cluster = withAllNodesDead(NAT.spec());
    cluster.node("node-a").reboot();
    cluster.node("node-b").reboot();
    cluster.advance(50);
    cluster.evaluate(Trigger.SCHEDULE);
    Place early = place(cluster);

    cluster.schedule();

    assertEquals(GATEWAY, early);
    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  @Test
  void theFirstStartLeavesARouteAtItsGatewayWhileNoNodeStarts() {
    TestCluster cluster = new TestCluster(NAT.spec());
    cluster.addresses.fallBack(cluster.spec, List.of(ROUTE), () -> true);
    cluster.actors.values().forEach(node -> node.startsFail(true));

    cluster.apply(cluster.spec);
    cluster.schedule();
    cluster.schedule();

    assertEquals(GATEWAY, place(cluster));
    assertTrue(cluster.addresses.calls().stream().noneMatch(c -> c.node().startsWith("node-")));
  }

  @Test
  void aRouteThatIsAddedToAGroupAlsoStaysAtItsGatewayForAMinute() {
    Service httpd = Specs.service("httpd", Service.Runs.ACTIVE);
    TestCluster cluster = TestCluster.serving(NAT.resources(Specs.EIP, httpd).spec());
    cluster.addresses.fallBack(NAT.spec(), List.of(ROUTE), () -> true);

    cluster.apply(NAT.resources(Specs.EIP, ROUTE, httpd).spec());
    cluster.advance(20);
    Place early = place(cluster);
    cluster.schedule();
    cluster.schedule();

    assertEquals(GATEWAY, early);
    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  @Test
  void theFirstOwnerTakesARouteFromItsGatewayOnceItHasServedForAMinute() {
    TestCluster cluster = new TestCluster(NAT.spec());
    cluster.addresses.fallBack(cluster.spec, List.of(ROUTE), () -> true);
    cluster.apply(cluster.spec);
    cluster.advance(30);
    cluster.evaluate(Trigger.SCHEDULE);
    Place early = place(cluster);

    cluster.schedule();

    assertEquals(GATEWAY, early);
    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  @Test
  void aFailureThatTheSpecIgnoresDoesNotKeepTheRouteAtTheGateway() {
    Duration second = Duration.ofSeconds(1);
    var ignored = Monitor.immediate(new Monitor.Check.Own(), second, second, Monitor.OnFail.IGNORE);
    var httpd =
        new Service(
            "httpd",
            new ServiceType.Systemd("httpd"),
            List.of(ignored),
            second,
            second,
            Service.Runs.ACTIVE,
            80,
            List.of());
    TestCluster cluster = withAllNodesDead(NAT.resources(ROUTE, httpd).spec());
    cluster
        .node("node-a")
        .reports(ResourceReport.basic("httpd", ResourceReport.State.FAILED, 0, null));
    cluster.actors.values().forEach(TestNode::resume);

    cluster.schedule();
    cluster.schedule();
    cluster.schedule();

    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  @Test
  void eachDirectionSendsOneAlert() {
    TestCluster cluster = withAllNodesDead(NAT.spec());
    cluster.schedule();
    cluster.actors.values().forEach(TestNode::resume);

    cluster.schedule();
    cluster.schedule();
    cluster.schedule();

    List<String> mails = mailsAboutTheGateway(cluster);
    assertEquals(2, mails.size(), mails::toString);
    assertTrue(
        mails.getFirst().endsWith("falling back to the NAT gateway (every node is unreachable)"),
        mails::toString);
    assertTrue(mails.getLast().contains("it leaves the NAT gateway for node-a"), mails::toString);
  }

  @Test
  void aFailoverToAnotherNodeDoesNotUseTheGateway() {
    TestCluster cluster = TestCluster.serving(NAT.spec());

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(3);

    assertEquals(new Place.AtNode("node-b"), place(cluster));
    assertEquals(List.of(), cluster.events(ClusterEvent.FallbackBegun.class));
  }

  @Test
  void theRouteFallsBackAtOnceWhenTheLastNodeShutsDown() {
    TestCluster cluster = TestCluster.serving(NAT.nodes("node-a").spec());

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertEquals(GATEWAY, place(cluster));
  }

  @Test
  void theRouteLeavesTheLastNodeWhileItsServiceKeepsFailing() {
    TestCluster cluster = TestCluster.serving(NAT.nodes("node-a").with(ClusterOption.KEEP_TRYING));

    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.advance(1);

    assertEquals(GATEWAY, place(cluster));
    assertEquals("node-a", cluster.owner());
  }

  @Test
  void nothingFallsBackInMaintenance() {
    TestCluster cluster = TestCluster.serving(NAT.spec());
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    cluster.actors.values().forEach(TestNode::die);
    cluster.schedule();
    cluster.schedule();

    assertEquals(new Place.AtNode("node-a"), place(cluster));
  }

  @Test
  void aRouteThatIsTakenFromTheGatewayIsBroughtBack() {
    TestCluster cluster = withAllNodesDead(NAT.spec());
    cluster.addresses.assign(ROUTE, "node-b");

    cluster.schedule();

    assertEquals(GATEWAY, place(cluster));
    assertEquals(1, mailsAboutTheGateway(cluster).size());
  }

  @Test
  void aRefusedGatewayIsReportedOnceAndKeepsNoHealthyNodeWaiting() {
    TestCluster cluster = TestCluster.serving(NAT.spec());
    cluster.addresses.refuse("nat-1");
    cluster.operate(TestRecords.standby("node-b"));
    cluster.operate(new OperatorCommand.Standby("node-a", true));
    cluster.schedule();
    cluster.schedule();

    cluster.operate(new OperatorCommand.Online("node-b"));
    cluster.advance(15);

    assertEquals(1, cluster.events(ClusterEvent.AddressMoveRefused.class).size());
    assertEquals(new Place.AtNode("node-b"), place(cluster));
    assertNull(cluster.group().fallback());
  }

  @Test
  void theRouteStaysAtTheGatewayOnceTheMovesAreUsedUp() {
    TestCluster cluster =
        TestCluster.serving(
            NAT.nodes("node-a").limits(new Limits(1, Duration.ofHours(1), Duration.ZERO)).spec());

    for (int i = 0; i < 2; i++) {
      cluster.operate(new OperatorCommand.Standby("node-a", true));
      cluster.schedule();
      cluster.operate(new OperatorCommand.Online("node-a"));
      cluster.schedule();
      cluster.schedule();
    }

    assertEquals(1, cluster.events(ClusterEvent.FallbackEnded.class).size());
    assertEquals(GATEWAY, place(cluster));
  }
}
