package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses.Call;
import dev.handoff.controller.memory.FaultyAddresses.Fault;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The only exclusive part is an address on the interface, so node-a serves until that has moved.
 */
class AddressesFirstTest {
  private static final OperatorCommand MOVE = TestRecords.move("web", "node-b", null);
  private static final Address IP = Address.PrivateIp.inboundOnly("ip", "10.0.0.50", 24);
  private static final Service PROXY = Specs.service("httpd", Service.Runs.EVERYWHERE);
  private static final Specs WEB = Specs.twoNodes().resources(IP, PROXY);

  private static Place place(TestCluster cluster, Address address) {
    return cluster.addresses.locate(cluster.spec, List.of(address)).getFirst().place();
  }

  private static void assertNeverStoppedOnA(TestCluster cluster) {
    assertEquals(1, cluster.group().epoch());
    assertTrue(cluster.node("node-a").isActive("web"));
  }

  @Test
  void theNewOwnerStartsOnlyOnceTheOldOneHasStopped() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.node("node-a").ignoresOrders(true);

    cluster.operate(MOVE);
    cluster.advance(2);

    assertEquals(new Place.AtNode("node-b"), place(cluster, IP));
    assertEquals(Role.BACKUP, cluster.orders("node-b").findOrder("web").orElseThrow().role());
  }

  @Test
  void theOrderToStopSaysWhereTheAddressesHaveGone() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.node("node-a").ignoresOrders(true);

    cluster.operate(MOVE);

    assertEquals("node-b", cluster.orders("node-a").findOrder("web").orElseThrow().movedTo());
    assertNull(cluster.orders("node-b").findOrder("web").orElseThrow().movedTo());
  }

  @Test
  void anOrderToStopNamesNoNodeWhileTheAddressesAreStillHere() {
    Service exclusive = Specs.service("httpd", Service.Runs.ACTIVE);
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().resources(IP, exclusive).spec());
    cluster.node("node-a").ignoresOrders(true);

    cluster.operate(MOVE);

    assertEquals(Role.BACKUP, cluster.orders("node-a").findOrder("web").orElseThrow().role());
    assertNull(cluster.orders("node-a").findOrder("web").orElseThrow().movedTo());
  }

  @Test
  void theJournalHasOneHandoverAndTheCloudOneCall() {
    TestCluster cluster = TestCluster.serving(WEB.spec());

    cluster.operate(MOVE);
    cluster.advance(3);

    assertTrue(cluster.node("node-b").isActive("web"));
    assertEquals(2, cluster.events(ClusterEvent.HandoverBegun.class).size());
    assertEquals(2, cluster.addresses.calls().size());
  }

  @Test
  void theCloudIsCalledBeforeTheAddressIsLookedUp() {
    TestCluster cluster = createClusterWithFailedProxy();
    List<Call> callsBeforeLookup = new ArrayList<>();

    evaluateWithActionAtFirstLookup(
        cluster, () -> callsBeforeLookup.addAll(cluster.addresses.calls()));

    assertEquals(new Call("ip", "node-b"), callsBeforeLookup.getLast());
  }

  @Test
  void anAnsweredCallDelaysNoLaterMoveIfAnotherEvaluationHasSeenTheAddressArrive() {
    TestCluster cluster = createClusterWithFailedProxy();

    evaluateWithActionAtFirstLookup(cluster, cluster::evaluate);

    assertEquals("node-b", cluster.owner());
    assertNull(cluster.group().callsMayLandUntil());
  }

  @Test
  void aMoveThatIsCancelledJustAsTheAddressArrivesIsUndoneAtOnce() {
    TestCluster cluster = createClusterWithFailedProxy();
    Instant began = cluster.clock.now();

    evaluateWithActionAtFirstLookup(cluster, () -> commitStandbyOfB(cluster));

    assertEquals(new Place.AtNode("node-a"), place(cluster, IP));
    assertTrue(cluster.clock.now().isBefore(began.plusSeconds(1)));
  }

  /**
   * While the cloud still shows the address at node-a, other evaluations cancel the move, and then
   * begin an ordinary handover to the same node.
   */
  @Test
  void anAnsweredCallDelaysLaterMovesUntilTheCloudHasShownItsEffect() {
    TestCluster cluster = createClusterWithFailedProxy();

    evaluateWithActionAtFirstLookup(
        cluster,
        () -> {
          cluster.addresses.assign(IP, "node-a");
          cluster.node("node-a").ignoresOrders(true);
          commitOrdinaryHandoverToB(cluster);
        });

    assertInstanceOf(Phase.Releasing.class, cluster.phase());
    assertNotNull(cluster.group().callsMayLandUntil());
  }

  @Test
  void aRefusalCallsTheMoveOffAndTheCommandSaysSo() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.refuse("node-b");

    Operator.Reply reply = cluster.operate(MOVE);

    String why = assertInstanceOf(Operator.Reply.Refused.class, reply).why();
    assertTrue(why.startsWith("node-a keeps web: "), why);
    assertNeverStoppedOnA(cluster);
  }

  /** An unanswered call is repeated after a second, so the sixth comes long after that bound. */
  @Test
  void aSlowCloudGetsTenSecondsEvenIfItsCallsCannotLandLate() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.lateBound(Duration.ofSeconds(2));
    cluster.addresses.failNext(
        IP.name(), Collections.nCopies(5, Fault.APPLY_LATE).toArray(Fault[]::new));

    Operator.Reply reply = cluster.operate(MOVE);
    cluster.advance(4);

    assertInstanceOf(Operator.Reply.Done.class, reply);
    assertTrue(cluster.node("node-b").isActive("web"));
  }

  @Test
  void aCallThatLandsAfterTheMoveWasCancelledIsUndone() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.addresses.failNext(
        IP.name(), Collections.nCopies(30, Fault.APPLY_LATE).toArray(Fault[]::new));
    assertInstanceOf(Operator.Reply.Refused.class, cluster.operate(MOVE));

    cluster.addresses.heal();
    cluster.addresses.land();
    cluster.advance(15);

    assertEquals(new Place.AtNode("node-a"), place(cluster, IP));
    assertNeverStoppedOnA(cluster);
  }

  @Test
  void anAddressThatHasMovedReturnsIfAnotherIsRefused() {
    Address second = new Address.Route("second", "0.0.0.0/0", List.of("rtb-1"), false, null);
    TestCluster cluster = TestCluster.serving(WEB.resources(IP, second, PROXY).spec());
    cluster.addresses.failNext("second", Fault.REFUSE);

    cluster.operate(TestRecords.standby("node-a"));
    cluster.advance(2);

    assertEquals(new Place.AtNode("node-a"), place(cluster, IP));
    assertNeverStoppedOnA(cluster);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void aFailedReadOfAHeartbeatDoesNotCancelTheMove(String node) {
    TestCluster cluster = beginSlowMove();

    cluster.channel.throttled(node, true);
    cluster.evaluate();

    assertEquals("node-b", cluster.group().destination());
  }

  @Test
  void readsThatFailForAHeartbeatTimeoutCancelTheMove() {
    TestCluster cluster = beginSlowMove();

    cluster.channel.throttled("node-b", true);
    cluster.clock.advance(cluster.spec.beat().timeout());
    cluster.node("node-a").beat();
    cluster.evaluate();

    assertEquals("node-a", cluster.group().destination());
  }

  /** Returns a cluster whose address is on its way to node-b, because node-a's proxy has failed. */
  private static TestCluster beginSlowMove() {
    TestCluster cluster = createClusterWithFailedProxy();
    cluster.addresses.failNext(
        IP.name(), Collections.nCopies(30, Fault.APPLY_LATE).toArray(Fault[]::new));
    cluster.evaluate();
    assertTrue(cluster.group().areAddressesMovingAhead(), cluster.group()::toString);
    return cluster;
  }

  /** Returns a cluster whose next evaluation moves the address from node-a to node-b. */
  private static TestCluster createClusterWithFailedProxy() {
    TestCluster cluster = TestCluster.serving(WEB.spec());
    cluster.schedule();
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").fail("web", "httpd", false);
    cluster.node("node-a").beat();
    cluster.node("node-b").beat();
    return cluster;
  }

  private static void evaluateWithActionAtFirstLookup(TestCluster cluster, Runnable action) {
    new Evaluation(cluster.ports.with(new InterferingAddresses(cluster, 1, action)))
        .run(cluster.spec.cluster(), Trigger.BEAT);
  }

  private static void commit(TestCluster cluster, ClusterRecord record) {
    String name = cluster.spec.cluster();
    Reading.Found found = assertInstanceOf(Reading.Found.class, cluster.store.read(name));
    cluster.store.commit(name, found.version(), record);
  }

  private static void commitStandbyOfB(TestCluster cluster) {
    ClusterRecord record = cluster.record();
    commit(cluster, record.withNode("node-b", record.node("node-b").withStandby(true)));
  }

  private static void commitOrdinaryHandoverToB(TestCluster cluster) {
    Instant now = cluster.clock.now();
    var handover =
        Phase.Handover.start("node-a", new Cause.NodeStandby("node-a"), now, Duration.ZERO);
    Assignment releasing =
        cluster
            .group()
            .withNextEpoch(
                "node-b",
                cluster.node("node-b").bootId(),
                new Phase.Releasing(handover, now.plusSeconds(60)));
    commit(cluster, cluster.record().withGroup("web", releasing));
  }
}
