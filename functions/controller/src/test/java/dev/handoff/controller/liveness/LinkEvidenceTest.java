package dev.handoff.controller.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.link.LinkReport.Peer;
import dev.handoff.events.link.LinkReport.State;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Each test judges node a, the owner, whose newest beat has the sequence 7. */
class LinkEvidenceTest {

  private static final String SPEC =
      """
      cluster: c
      link: {}
      self-fencing: {after: 4s, do: stop}
      nodes: {a: {}, b: {}, c: {}}
      groups: {web: {resources: {httpd: {type: systemd, unit: httpd, stop-timeout: 1s}}}}
      """;

  private List<Peer> ofA = List.of(new Peer("b", State.UP, null), new Peer("c", State.UP, null));
  private Peer ofB = about(State.LOST, 7);
  private Peer ofC = about(State.LOST, 7);
  private Set<String> unreachableInTheStore = Set.of();
  private Assignment assignment = Assignment.NONE.withNextEpoch("a", "boot", new Phase.Settled());
  private Order order = Order.forWholeGroup("web", 1, Role.ACTIVE, Map.of());

  @Test
  void nodeThatAllPeersHaveLostIsUnreachableButMayStillRun() {
    assertTrue(judge().mayStillHoldLease());
  }

  @Test
  void nodeThatOnePeerHearsIsAlive() {
    ofC = new Peer("a", State.UP, null);
    assertTrue(judge().canTakeGroups());
  }

  @Test
  void deadPeerNeedNotAgree() {
    ofC = new Peer("a", State.UP, null);
    unreachableInTheStore = Set.of("c");
    assertTrue(judge().isOffline());
  }

  @Test
  void nodeThatHasWrittenSinceIsAlive() {
    ofB = about(State.LOST, 6);
    ofC = ofB;
    assertTrue(judge().canTakeGroups());
  }

  @Test
  void nodeThatAlreadyReportedTheLinkDownOwesNoBeat() {
    ofA = List.of(new Peer("b", State.DOWN, null), new Peer("c", State.DOWN, null));
    assertTrue(judge().canTakeGroups());
  }

  @Test
  void releaseByOnePeerEndsTheLease() {
    unreachableInTheStore = Set.of("a");
    ofB = about(State.RELEASED, 7);
    assertFalse(judge().mayStillHoldLease());
  }

  @Test
  void releaseOfAnEarlierBeatDoesNotCount() {
    unreachableInTheStore = Set.of("a");
    ofB = about(State.RELEASED, 6);
    assertTrue(judge().mayStillHoldLease());
  }

  @Test
  void releaseByANodeThatJoinedLaterDoesNotCount() {
    unreachableInTheStore = Set.of("a");
    ofA = ofA.subList(0, 1);
    ofC = about(State.RELEASED, 7);
    assertTrue(judge().mayStillHoldLease());
  }

  @Test
  void ownerInFailsafeIsAlive() {
    failsafe();
    assertEquals("b", assertInstanceOf(LivenessVerdict.Alive.class, judge()).failsafeWitness());
  }

  @Test
  void deadPeerIsNoWitness() {
    failsafe();
    unreachableInTheStore = Set.of("a", "b");
    assertTrue(judge().isOffline());
  }

  @Test
  void unreadOrderEndsFailsafe() {
    failsafe();
    order = Order.forWholeGroup("web", 2, Role.ACTIVE, Map.of());
    assertTrue(judge().isOffline());
  }

  @Test
  void startOrderThatIsNotStoredYetEndsFailsafe() {
    failsafe();
    var handover = Phase.Handover.start(null, new Cause.FirstStart(), Instant.EPOCH, Duration.ZERO);
    Phase moving = Phase.Moving.awaitingCall(handover, null, true);
    assignment = assignment.withPhase(moving);
    assertTrue(judge().canTakeGroups());

    assignment = assignment.withNextEpoch("a", "boot", moving);
    assertTrue(judge().isOffline());
  }

  @Test
  void forgivenFailureDoesNotEndFailsafe() {
    failsafe();
    order = order.withMoreForgiven(Map.of("httpd", 1L));
    assertTrue(judge().canTakeGroups());
  }

  @Test
  void oneWitnessDoesNotOutweighAPeerThatHasLostTheOwner() {
    failsafe();
    ofC = about(State.LOST, 7);
    assertTrue(judge().isOffline());
  }

  private void failsafe() {
    unreachableInTheStore = Set.of("a");
    ofB = new Peer("a", State.FAILSAFE, null);
    ofC = new Peer("a", State.UP, null);
  }

  private static Peer about(State state, long sequence) {
    return new Peer("a", state, new BeatId("boot", sequence));
  }

  private LivenessVerdict judge() {
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", SPEC)).spec();
    var confirmed = TestRecords.node(NodeRecord.Presence.ONLINE, false, null, Map.of());
    ClusterRecord record = Operations.create(spec, 1, Instant.EPOCH, null);
    record =
        record
            .withIncarnation("")
            .withNodes(Map.of("a", confirmed, "b", confirmed, "c", confirmed))
            .withGroups(Map.of("web", assignment));
    Map<String, NodeReading> readings = new TreeMap<>();
    Map<String, LivenessVerdict> verdicts = new TreeMap<>();
    for (Beat beat : List.of(beat("a", ofA), beat("b", List.of(ofB)), beat("c", List.of(ofC)))) {
      readings.put(
          beat.node(),
          new NodeReading.Heard(
              beat, new Orders("web", "", 1, "boot", "plan", List.of(order), null, false)));
      verdicts.put(
          beat.node(),
          unreachableInTheStore.contains(beat.node())
              ? LivenessVerdict.Unreachable.afterBeat(beat, spec.beat().timeout())
              : LivenessVerdict.Alive.viaStore(beat));
    }
    var evidence =
        new Evidence(record, readings, Map.of(), Duration.ZERO, Instant.EPOCH.plusSeconds(600));
    return Objects.requireNonNull(LinkEvidence.refineVerdicts(evidence, verdicts).get("a"));
  }

  private static Beat beat(String node, List<Peer> peers) {
    return Beat.builder("c", node, "boot")
        .sequence(7)
        .planVersion("plan")
        .groups(List.of(new GroupReport("web", 1, GroupReport.Progress.ACTIVE)))
        .link(new LinkReport(new LinkEndpoint("192.0.2.1:7447", node), peers))
        .build();
  }
}
