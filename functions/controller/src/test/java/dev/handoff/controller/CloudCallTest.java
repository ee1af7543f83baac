package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Address;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls to the cloud that are refused, lost or late, and addresses that others move. */
class CloudCallTest {

  @Test
  void movesADriftedAddressBack() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.assign(Specs.EIP, "node-b");

    cluster.schedule();

    assertEquals("node-a", cluster.owner());
    assertEquals(1, cluster.group().epoch());
    assertEquals(
        List.of(new ClusterEvent.DriftFound("web", "203.0.113.10", "node-b")),
        cluster.events(ClusterEvent.DriftFound.class));
    assertEquals(new FaultyAddresses.Call("eip", "node-a"), cluster.addresses.calls().getLast());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  @Test
  void neverMovesForAnAddressThatCannotBeRead() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    int calls = cluster.addresses.calls().size();
    cluster.addresses.outage("EC2 does not answer");

    cluster.schedule();

    assertEquals(calls, cluster.addresses.calls().size());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  @Test
  void recognisesAMoveWhoseReplyWasLost() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.LOSE_REPLY);

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.advance(3);

    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertEquals(2, cluster.addresses.calls().size());
  }

  @Test
  void repeatsAnUnansweredCallWithoutWaitingForIt() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.APPLY_LATE);
    cluster.node("node-a").leave();
    Instant first = cluster.clock.now();

    cluster.evaluate();

    assertInstanceOf(Phase.Starting.class, cluster.phase());
    assertTrue(cluster.clock.now().isBefore(first.plusSeconds(2)));
  }

  @Test
  void doesNotMoveToAnotherNodeBeforeALostCallCanNoLongerLand() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().threeNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.APPLY_LATE);
    cluster.node("node-a").leave();
    Instant landed = cluster.clock.now().plus(cluster.addresses.lateBound());
    cluster.evaluate(); // The second call to node-b is answered.

    cluster.node("node-b").leave();
    cluster.evaluate();
    for (int i = 0; i < 20 && !cluster.addresses.calls().getLast().node().equals("node-c"); i++) {
      cluster.advance(1);
    }

    assertEquals("node-c", cluster.addresses.calls().getLast().node());
    assertFalse(cluster.clock.now().isBefore(landed));
  }

  @Test
  void unansweredCallMayStillLandAlthoughTheAddressHasMoved() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.LOSE_REPLY);
    cluster.node("node-a").leave();

    cluster.evaluate();

    assertInstanceOf(Phase.Starting.class, cluster.phase());
    assertNotNull(cluster.group().callsMayLandUntil());
  }

  @Test
  void knowsAfterALostRaceThatItsOwnCallCanNoLongerLandLate() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.node("node-a").leave();
    // Another writer commits between this evaluation's read and its commit.
    Ports racing = cluster.ports.with(InterferingAddresses.committing(cluster));

    new Evaluation(racing).run(cluster.spec.cluster(), Trigger.BEAT);

    assertInstanceOf(Phase.Starting.class, cluster.phase());
    assertNull(cluster.group().callsMayLandUntil());
  }

  @Test
  void addressLocationsAreDiscardedAfterAPause() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.spec.nodes().forEach(node -> cluster.channel.poisonBeat(cluster.spec, node, "{"));
    cluster.addresses.assign(Specs.EIP, "node-b");
    Ports returning =
        cluster.ports.with(InterferingAddresses.leading(cluster, Specs.EIP, "node-a"));

    new Evaluation(returning).run(cluster.spec.cluster(), Trigger.SCHEDULE);

    assertEquals(List.of(), cluster.events(ClusterEvent.DriftFound.class));
  }

  @Test
  void alternatingCloudAnswersCauseNoMoveLoop() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.channel.poisonBeat(cluster.spec, cluster.spec.nodes().getLast(), "{"); // is read twice
    Ports wavering =
        cluster.ports.with(InterferingAddresses.wavering(cluster, Specs.EIP, "node-b", "node-a"));

    new Evaluation(wavering).run(cluster.spec.cluster(), Trigger.SCHEDULE);

    assertEquals(1, cluster.events(ClusterEvent.DriftFound.class).size());
  }

  @Test
  void locatesAddressesAgainAfterALostRace() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.assign(Specs.EIP, "node-b");
    Ports racing = cluster.ports.with(InterferingAddresses.committing(cluster));

    new Evaluation(racing).run(cluster.spec.cluster(), Trigger.SCHEDULE);

    assertEquals(1, cluster.events(ClusterEvent.DriftFound.class).size());
  }

  @Test
  void alertsOnceOnACloudRefusalAndKeepsRetrying() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.addresses.failNext("eip", FaultyAddresses.Fault.REFUSE, FaultyAddresses.Fault.REFUSE);

    cluster.node("node-a").leave();
    cluster.evaluate();
    cluster.schedule();
    assertEquals(1, cluster.events(ClusterEvent.AddressMoveRefused.class).size());

    cluster.schedule();
    cluster.advance(3);
    assertInstanceOf(Phase.Settled.class, cluster.phase());
  }

  @Test
  void aRepeatCallsOnlyForTheAddressesThatHaveNotArrived() {
    var second = new Address.Route("second", "10.9.0.0/16", List.of("rtb-1"), false, null);
    TestCluster pair = TestCluster.serving(Specs.twoNodes().resources(Specs.EIP, second).spec());
    int before = pair.addresses.calls().size();
    pair.addresses.failNext("second", FaultyAddresses.Fault.APPLY_LATE);

    pair.node("node-a").leave();
    pair.advance(10);

    assertEquals(
        List.of("eip", "second", "second"),
        pair.addresses.calls().stream().skip(before).map(FaultyAddresses.Call::address).toList());
  }
}
