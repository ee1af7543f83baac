package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The controller adds the instances of a pool as nodes, drains them, and removes them. */
class PoolTest {
  private static final Specs WEB = Specs.twoMembers();
  private static final Specs PROXY =
      WEB.resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE));

  private static List<String> nodes(TestCluster cluster) {
    return cluster.record().spec().nodes().stream().map(NodeSpec::name).toList();
  }

  private static List<String> subjects(TestCluster cluster, int after) {
    return cluster.notifier.delivered().stream()
        .skip(after)
        .map(mail -> mail.alert().subject())
        .toList();
  }

  private static boolean isCompleted(TestCluster cluster, String node, Hook hook) {
    return cluster.pools.isCompleted(node, hook);
  }

  private static TestNode join(TestCluster cluster, String id) {
    TestNode node = cluster.launch(id);
    node.beat();
    cluster.evaluate(Trigger.FIRST_BEAT);
    return node;
  }

  @Test
  void aFirstBeatAddsAListedInstanceAndItsLaunchHookIsCompleted() {
    TestCluster cluster = TestCluster.serving(WEB.spec());

    join(cluster, "i-3");
    cluster.advance(2);

    assertEquals(List.of("i-1", "i-2", "i-3"), nodes(cluster));
    assertTrue(isCompleted(cluster, "i-3", Hook.LAUNCH));
  }

  @Test
  void aMemberThatASpecHasRemovedStaysAway() {
    TestCluster cluster =
        new TestCluster(WEB.nodes("node-a", "i-1").preferring("node-a", 9).spec());
    cluster.apply(cluster.spec);
    cluster.advance(6);
    assertEquals(List.of("node-a", "i-1"), nodes(cluster));

    ClusterSpec now = WEB.nodes("node-a").preferring("node-a", 9).spec();
    cluster.apply(
        new ClusterSpec(
            now.cluster(),
            now.beat(),
            now.selfFencing(),
            now.fence(),
            now.limits(),
            now.symmetric(),
            now.nodes(),
            now.groups(),
            now.constraints(),
            now.probes(),
            now.options(),
            now.topic(),
            List.of(new PoolSpec(Specs.POOL.name(), "another-group"))));
    cluster.advance(2);

    assertEquals(List.of("node-a"), nodes(cluster));
  }

  @Test
  void anOwnerThatRefusesItsFirstPlanLosesTheGroupAtOnce() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    join(cluster, "i-3");
    cluster.advance(2);
    cluster.node("i-1").leave();
    cluster.evaluate();
    assertEquals("i-2", cluster.owner());

    cluster.node("i-2").refuses("web");
    cluster.advance(1);

    assertEquals("i-3", cluster.owner());
  }

  @Test
  void aBeatAloneAddsNoNode() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.launch("i-3").beat();
    cluster.pools.removeInstance("i-3", Pools.State.EXISTS);

    cluster.evaluate(Trigger.FIRST_BEAT);

    assertEquals(List.of("i-1", "i-2"), nodes(cluster));
  }

  @Test
  void aFailoverListsNothing() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    int before = cluster.pools.listings();

    cluster.node("i-1").leave();
    cluster.evaluate();
    cluster.advance(3);

    assertEquals("i-2", cluster.owner());
    assertEquals(before, cluster.pools.listings());
  }

  @Test
  void aNewNodeWhoseServiceDoesNotStartKeepsItsHookWaitingAndSendsOneAlert() {
    TestCluster cluster = TestCluster.serving(PROXY.spec());
    int before = cluster.notifier.delivered().size();

    join(cluster, "i-3")
        .reports(
            new ResourceReport(
                "httpd",
                ResourceReport.State.FAILED,
                2 * ResourceReport.FATAL,
                "exited with 1",
                null,
                null,
                null,
                null,
                false,
                null,
                null));
    cluster.advance(2);
    cluster.after(Duration.ofMinutes(10));
    cluster.node("i-3").die();
    cluster.schedule();
    cluster.schedule();
    cluster.terminate("i-3");
    cluster.schedule();

    assertFalse(isCompleted(cluster, "i-3", Hook.LAUNCH));
    assertEquals("i-1", cluster.owner());
    assertEquals(
        List.of("cluster-1: 203.0.113.10 is served, but the new node i-3 cannot take over"),
        subjects(cluster, before));
  }

  @Test
  void aGroupThatTheSpecKeepsOffAMemberDoesNotDelayItsLaunch() {
    Rule onlyTheOld = new Rule.Compare("#uname", Rule.Operator.EQ, "i-3", Rule.Type.STRING);
    TestCluster cluster = TestCluster.serving(PROXY.ruled(onlyTheOld, Score.MINUS_INFINITY).spec());

    join(cluster, "i-3")
        .reports(
            new ResourceReport(
                "httpd",
                ResourceReport.State.STOPPED,
                0,
                null,
                null,
                null,
                null,
                null,
                false,
                null,
                null));
    cluster.advance(2);

    assertTrue(isCompleted(cluster, "i-3", Hook.LAUNCH));
  }

  @Test
  void aNoticeMovesTheGroupWithoutUsingUpAMove() {
    TestCluster cluster = TestCluster.serving(WEB.spec());

    cluster.node("i-1").notice(Notice.REBALANCE);
    cluster.advance(4);

    assertEquals(
        new Cause.NodeDraining("i-1", Notice.REBALANCE),
        cluster.events(ClusterEvent.OwnerChanged.class).getLast().cause());
    assertEquals(List.of(), cluster.group().moves());
  }

  @Test
  void theTerminateHookWaitsUntilTheNewOwnerServes() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.node("i-2").ignoresOrders(true);
    cluster.node("i-1").notice(Notice.LIFECYCLE);
    cluster.advance(3);
    cluster.evaluate(Trigger.SCHEDULE);
    boolean early = isCompleted(cluster, "i-1", Hook.TERMINATE);

    cluster.node("i-2").ignoresOrders(false);
    cluster.advance(2);

    assertFalse(early);
    assertTrue(isCompleted(cluster, "i-1", Hook.TERMINATE));
  }

  @Test
  void theOwnerKeepsTheGroupIfAllNodesHaveTheSameNotice() {
    TestCluster cluster = TestCluster.serving(WEB.spec());

    cluster.actors.values().forEach(node -> node.notice(Notice.LIFECYCLE));
    cluster.advance(4);

    assertEquals(1, cluster.group().epoch());
    assertFalse(isCompleted(cluster, "i-1", Hook.TERMINATE));
  }

  @Test
  void aGroupLeavesASpotNoticeForARebalanceRecommendation() {
    TestCluster cluster = TestCluster.serving(WEB.spec());

    cluster.node("i-1").notice(Notice.INTERRUPTION);
    cluster.node("i-2").notice(Notice.REBALANCE);
    cluster.advance(4);

    assertEquals("i-2", cluster.owner());
  }

  @Test
  void theLastNodeLeavesItsRouteToTheGatewayBeforeItGoes() {
    var route = new Address.Route("default", "0.0.0.0/0", List.of("rtb-1"), false, "nat-1");
    TestCluster cluster = TestCluster.serving(WEB.nodes("i-1").resources(route).spec());

    cluster.node("i-1").notice(Notice.LIFECYCLE);
    cluster.advance(1);

    assertEquals(
        new Place.AtFallback("nat-1"),
        cluster.addresses.locate(cluster.spec, List.of(route)).getFirst().place());
    assertTrue(isCompleted(cluster, "i-1", Hook.TERMINATE));
  }

  @Test
  void aMemberIsPreparedForRoutedTraffic() {
    TestCluster cluster =
        TestCluster.serving(
            WEB.resources(Samples.route("vip", "10.9.0.1/32", List.of("rtb-1"))).spec());

    var listed = assertInstanceOf(Pools.Listed.Running.class, cluster.pools.list(Specs.POOL));

    assertTrue(listed.instances().stream().allMatch(Pools.Instance::forwards));
  }

  @Test
  void aMemberThatIsOnlyShuttingDownStays() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.node("i-2").die();
    cluster.pools.removeInstance("i-2", Pools.State.EXISTS);

    cluster.schedule();
    cluster.schedule();
    cluster.after(Duration.ofHours(1));

    assertEquals(List.of("i-1", "i-2"), nodes(cluster));
  }

  @Test
  void aMemberThatTheCloudDoesNotKnowIsRemovedAfterFiveMinutes() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.node("i-2").leave();
    cluster.pools.removeInstance("i-2", Pools.State.UNLISTED);
    cluster.schedule();
    cluster.after(Duration.ofMinutes(4));
    List<String> early = nodes(cluster);

    cluster.schedule();

    assertEquals(List.of("i-1", "i-2"), early);
    assertEquals(List.of("i-1"), nodes(cluster));
  }

  @Test
  void aTerminatedHolderIsRemovedEvenIfTheListingFailsAndThatEndsTheHold() {
    TestCluster cluster = TestCluster.serving(WEB.fence(Fencing.TERMINATE).spec());
    cluster.fence.refuse("i-1", "not permitted");
    cluster.node("i-1").die();
    cluster.schedule();
    cluster.schedule();
    assertInstanceOf(Hold.FenceRefused.class, cluster.group().hold());
    cluster.pools.listingFails(true);

    cluster.terminate("i-1");
    cluster.schedule();
    cluster.advance(2);

    assertTrue(cluster.node("i-2").isActive("web"));
  }

  @Test
  void theGroupGoesToANewNodeAfterAllMembersWereTerminated() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.terminate("i-1");
    cluster.terminate("i-2");
    cluster.schedule();
    assertEquals(List.of(), nodes(cluster));

    join(cluster, "i-3");
    cluster.advance(3);

    assertTrue(cluster.node("i-3").isActive("web"));
    assertEquals(
        new Cause.NodeTerminated("i-1"),
        cluster.events(ClusterEvent.GroupStopped.class).getLast().cause());
  }

  @Test
  void aSuccessorThatComesAfterTheRemovalIsNamed() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.terminate("i-1");
    cluster.schedule();
    cluster.advance(3);

    join(cluster, "i-3");
    cluster.advance(2);

    assertEquals(
        "cluster-1: 203.0.113.10 is served; i-3 has replaced i-1 in pool pool",
        cluster.notifier.delivered().getLast().alert().subject());
  }

  @Test
  void applyKeepsTheMembers() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.pools.listingFails(true);

    cluster.apply(
        cluster
            .spec
            .withoutMembers()
            .withLimits(new Limits(5, Duration.ofHours(1), Duration.ZERO)));

    assertEquals(List.of("i-1", "i-2"), nodes(cluster));
    assertEquals(
        List.of("limits.max-moves changed"),
        cluster.events(ClusterEvent.SpecApplied.class).getLast().changes());
  }

  @Test
  void aNewClusterStartsNothingBeforeItsPoolIsListed() {
    TestCluster cluster = new TestCluster(WEB.nodes("node-a", "i-1").spec());
    cluster.pools.listingFails(true);
    cluster.apply(cluster.spec);
    cluster.schedule();
    long early = cluster.group().epoch();

    cluster.pools.listingFails(false);
    cluster.schedule();
    cluster.advance(6);

    assertEquals(0, early);
    assertEquals(new Phase.Settled(), cluster.phase());
  }

  @Test
  void aCloudWithoutPoolsRefusesTheSpec() {
    TestCluster cluster = new TestCluster(WEB.spec());

    Operator.Reply reply =
        new Operator(cluster.ports.with(Pools.NONE))
            .run("cluster-1", OperatorCommand.Apply.ofSpec(cluster.spec));

    assertInstanceOf(Operator.Reply.Refused.class, reply);
  }
}
