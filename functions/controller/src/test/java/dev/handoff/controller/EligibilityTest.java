package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Placement, commands and explanations agree on which node may have a group. */
class EligibilityTest {
  private static final String PROBLEM = "unknown check";

  @Test
  void aFailoverPassesOverANodeThatCannotUseItsPlan() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    cluster.node("node-b").refusesPlan(PROBLEM);
    cluster.advance(1);

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertEquals("node-c", cluster.owner());
  }

  @Test
  void anOwnerThatCannotUseANewPlanKeepsItsGroup() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").refusesPlan(PROBLEM);

    cluster.schedule();

    assertEquals(1, cluster.events(ClusterEvent.HandoverBegun.class).size());
  }

  @Test
  void aGroupOfOnlyAddressesNeedsNoPlan() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().resources(Specs.EIP).spec());
    cluster.node("node-b").refusesPlan(PROBLEM);
    cluster.advance(1);

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertEquals("node-b", cluster.owner());
  }

  @Test
  void moveAndExplainGiveTheSameReason() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-b").refusesPlan(PROBLEM);
    cluster.advance(1);

    String reply = cluster.operate(TestRecords.move("web", "node-b", null)).toString();
    String answer = cluster.explain("web").toString();

    assertTrue(reply.contains("it refuses the spec: " + PROBLEM), reply);
    assertTrue(answer.contains("it refuses the spec: " + PROBLEM), answer);
  }

  /** The service may need the address in order to start. */
  @Test
  void aFailedNodeGetsTheAddressAtOnceIfTheOnlyOtherOneCannotUseItsPlan() {
    Service httpd = Specs.service("httpd", Service.Runs.ACTIVE);
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .threeNodes()
                .resources(httpd, Specs.EIP)
                .with(ClusterOption.KEEP_TRYING));
    cluster.node("node-c").refusesPlan(PROBLEM);
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", true);
    cluster.advance(6);

    cluster.node("node-b").leave();
    cluster.evaluate();

    assertEquals(
        new Place.AtNode("node-a"),
        cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place());
  }

  @Test
  void aFailureThatOneOfTwoMonitorsIgnoresDoesNotPreventAFailover() {
    Duration second = Duration.ofSeconds(1);
    List<Monitor> monitors =
        List.of(
            Monitor.immediate(new Monitor.Check.Own(), second, second, OnFail.RESTART),
            Monitor.immediate(
                new Monitor.Check.Own(), second.multipliedBy(5), second, OnFail.IGNORE));
    var proxy =
        new Service(
            "proxy",
            new ServiceType.Systemd("proxy"),
            monitors,
            second,
            second,
            Service.Runs.EVERYWHERE,
            80,
            List.of());
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().resources(Specs.EIP, proxy).spec());
    cluster
        .node("node-b")
        .reports(ResourceReport.basic("proxy", ResourceReport.State.FAILED, 0, ""));
    cluster.advance(1);

    cluster.node("node-a").leave();
    cluster.evaluate();

    assertEquals("node-b", cluster.owner());
  }
}
