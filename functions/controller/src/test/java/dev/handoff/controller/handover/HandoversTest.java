package dev.handoff.controller.handover;

import static dev.handoff.controller.handover.Scene.AWAY;
import static dev.handoff.controller.handover.Scene.EIP;
import static dev.handoff.controller.handover.Scene.LATE_BOUND;
import static dev.handoff.controller.handover.Scene.NOON;
import static dev.handoff.controller.handover.Scene.begun;
import static dev.handoff.controller.handover.Scene.httpd;
import static dev.handoff.controller.handover.Scene.web;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.LivenessVerdict.Unreachable.Caveat;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Hold;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor.OnFail;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Single steps of one group, each from what was read to what is done. */
class HandoversTest {

  private static final Cause BETTER = new Cause.BetterNode("node-b", null, null);
  private static final Cause UNWANTED = new Cause.TargetRoleStopped();
  private static final Phase MOVING = Phase.Moving.awaitingCall(AWAY, null, false);
  private static final Phase STARTING = new Phase.Starting(AWAY, NOON, NOON.plusSeconds(9));
  private static final Phase STRANDED = new Phase.PartiallyActive(List.of());

  private final Scene scenario = new Scene();

  @Test
  void unmanagedGroupDoesNotMove() {
    scenario.managed = false;
    scenario.saidLast("node-a", web(5, Progress.ACTIVE)).chosen("node-b", BETTER);

    assertEquals(new Step.NoChange(scenario.assignment), scenario.advance());
  }

  @Test
  void onceEveryCallIsAnsweredNoneCanLandLate() {
    scenario.mine = true;
    scenario.results.put("eip", new Moved.Accepted(EIP));
    scenario.record(now -> now.withCallsMayLandUntil(NOON.plusSeconds(60)));

    assertEquals(
        new Step.NoChange(scenario.assignment.withCallsMayLandUntil(null)), scenario.advance());
  }

  @Test
  void pendingCallMarkPreventsDuplicateCallsDuringTheMove() {
    scenario.mine = true;
    scenario.results.put("eip", new Moved.Accepted(EIP));
    scenario.in(MOVING).record(now -> now.withCallsMayLandUntil(NOON.plusSeconds(60)));

    Step.RequeueAfter step = assertInstanceOf(Step.RequeueAfter.class, scenario.advance());

    assertEquals(NOON.plusSeconds(60), step.next().callsMayLandUntil());
    assertEquals(NOON.plusSeconds(60), ((Phase.Moving) step.next().phase()).retryAt());
  }

  @Test
  void aLaterStartIsNotCalledTheFirst() {
    scenario.ownedBy(null).in(new Phase.Stopped(List.of()));
    scenario.prints("node-a", web(5, Progress.BACKUP), httpd(State.STOPPED));

    assertEquals(new Cause.NodeEligible("node-a"), begun(scenario.advance()).cause());
  }

  @Test
  void aNodeThatShutDownWithTheGroupRunningIsPoweredOffAndOneThatHasStoppedItIsNot() {
    scenario.fencing().ownedBy("node-b").in(new Phase.Releasing(AWAY, NOON.plusSeconds(9)));
    scenario.selfFencing().heldBy("node-a", 4);
    scenario.chosen("node-b", BETTER);

    scenario.saidGoodBye("node-a", web(5, Progress.STOPPING), httpd(State.RUNNING));
    assertEquals(new Step.WaitForNode(scenario.assignment), scenario.advance());
    scenario.in(new Phase.Releasing(AWAY, NOON.minusSeconds(1)));
    assertEquals(new Step.PowerOff(scenario.assignment, "node-a"), scenario.advance());

    scenario.saidGoodBye("node-a", web(4, Progress.BACKUP), httpd(State.STOPPED));
    assertInstanceOf(Step.Move.class, scenario.advance());
  }

  @Test
  void aNodeIsNotPoweredOffOnItsPeersWordAlone() {
    scenario.fencing().ownedBy("node-b").in(new Phase.Releasing(AWAY, NOON.plusSeconds(9)));
    scenario.heldBy("node-a", 4).chosen("node-b", BETTER);
    scenario.saidLast("node-a", web(4, Progress.ACTIVE), httpd(State.RUNNING));
    Set<Caveat> caveats = Set.of(Caveat.ONLY_REPORTED_BY_PEERS);
    scenario.verdicts.computeIfPresent(
        "node-a",
        (_, lost) ->
            new LivenessVerdict.Unreachable(
                lost.lastBeat().orElseThrow(), "", Duration.ZERO, caveats));

    assertInstanceOf(Step.Move.class, scenario.advance());
  }

  @Test
  void reachableHolderIsNotPoweredOffBeforeItsBackupOrderIsStored() {
    scenario.fencing().ownedBy("node-b").in(new Phase.Releasing(AWAY, NOON.minusSeconds(1)));
    scenario.heldBy("node-a", 4).chosen("node-b", BETTER);
    scenario.prints("node-a", web(4, Progress.ACTIVE), httpd(State.RUNNING));

    scenario.reported("node-a", 4, Role.ACTIVE);
    Assignment waiting = assertInstanceOf(Step.WaitForNode.class, scenario.advance()).next();
    assertEquals(new Phase.Releasing(AWAY, NOON.plusSeconds(5)), waiting.phase());

    scenario.reported("node-a", 5, Role.BACKUP);
    assertEquals(new Step.PowerOff(scenario.assignment, "node-a"), scenario.advance());
  }

  @Test
  void startKeepsTheTimeAtWhichTheAddressesArrived() {
    scenario.places.put("eip", new Place.AtNode("node-a"));
    scenario.in(new Phase.Moving(AWAY, null, false, NOON.minusSeconds(3), null, false));
    scenario.prints("node-a", web(5, Progress.BACKUP), httpd(State.STOPPED));

    Phase next = scenario.advance().next().phase();

    assertEquals(NOON.minusSeconds(3), assertInstanceOf(Phase.Starting.class, next).moved());
  }

  @Test
  void whatIsStoppedMayChangeWhileTheGroupIsHandedOver() {
    scenario.in(STARTING).prints("node-a", web(5, Progress.STARTING), httpd(State.STARTING));
    scenario.chosen("node-a", BETTER, "httpd");

    assertEquals(List.of("httpd"), scenario.advance().next().inactive());
  }

  @Test
  void partialGroupMovesToANodeThatMayRunAllOfIt() {
    incomplete().chosen("node-b", BETTER);

    assertEquals(new Cause.NodeEligible("node-b"), begun(scenario.advance()).cause());
  }

  @Test
  void partialGroupMovesToABetterNodeForThePart() {
    incomplete().chosen("node-b", BETTER, "httpd");

    assertEquals(BETTER, begun(scenario.advance()).cause());
  }

  @Test
  void partialGroupStopsWithPlacementsCause() {
    incomplete().chosen(null, UNWANTED);

    assertEquals(UNWANTED, begun(scenario.advance()).cause());
  }

  @Test
  void partialGroupCanLoseMoreResources() {
    incomplete().chosen("node-a", UNWANTED, "eip", "httpd");

    Step step = scenario.advance();

    assertEquals(List.of("eip", "httpd"), step.next().inactive());
    assertInstanceOf(ClusterEvent.GroupPartiallyActive.class, step.events().getFirst());
  }

  @Test
  void noAddressMovesToASuspectNode() {
    LivenessVerdict.Suspect suspect =
        new LivenessVerdict.Suspect(
            Scene.word("node-a", web(5, Progress.BACKUP)), Duration.ofSeconds(3));
    scenario.in(MOVING).verdicts.put("node-a", suspect);

    assertEquals(
        new Step.RequeueAfter(scenario.assignment, Duration.ofSeconds(3)), scenario.advance());
  }

  @Test
  void noAddressGoesToANodeThatCannotBeRead() {
    scenario
        .in(MOVING)
        .verdicts
        .put("node-a", LivenessVerdict.Unreadable.withoutRecheck("no answer"));

    assertEquals(new Step.WaitForNode(scenario.assignment), scenario.advance());
  }

  @Test
  void aMoveWaitsUntilNoEarlierCallCanLand() {
    scenario.in(MOVING).record(now -> now.withCallsMayLandUntil(NOON.plusSeconds(30)));

    assertEquals(
        new Step.RequeueAfter(scenario.assignment, Duration.ofSeconds(30)), scenario.advance());
  }

  @Test
  void wrongClockCannotDelayAMoveBeyondTheLateBound() {
    scenario.in(MOVING).record(now -> now.withCallsMayLandUntil(NOON.plusSeconds(3600)));

    Assignment bounded = scenario.assignment.withCallsMayLandUntil(NOON.plus(LATE_BOUND));
    assertEquals(new Step.RequeueAfter(bounded, LATE_BOUND), scenario.advance());
  }

  @Test
  void cloudRefusalIsAlertedOnce() {
    scenario.mine = true;
    scenario.results.put("eip", new Moved.Refused(EIP, "not yours"));
    scenario.in(MOVING).record(now -> now.withCallsMayLandUntil(NOON.plusSeconds(10)));

    Step first = scenario.advance();
    assertEquals(
        List.of(new ClusterEvent.AddressMoveRefused("web", "eipalloc-1", "node-a", "not yours")),
        first.events());

    scenario.assignment = first.next().withCallsMayLandUntil(NOON.plusSeconds(10));
    assertEquals(new Step.NoChange(first.next()), scenario.advance());
  }

  @Test
  void aGroupWhoseOwnerIsLostWhileItStartsGoesElsewhere() {
    scenario.in(STARTING).chosen("node-b", BETTER);

    assertEquals("node-b", begun(scenario.advance()).to());
  }

  @Test
  void startWithoutAnOwnerBeginsANewHandover() {
    scenario.ownedBy(null).in(STARTING);

    assertEquals("node-a", begun(scenario.advance()).to());
  }

  @Test
  void failedStartIsReportedWithTheNodesReason() {
    ResourceReport failed =
        ResourceReport.basic("httpd", State.FAILED, ResourceReport.FATAL, "no config");
    scenario.in(STARTING).prints("node-a", web(5, Progress.FAILED), failed);

    assertEquals("no config", gaveUp(scenario.advance()));
  }

  @Test
  void blockedServiceDoesNotCountAsAFailedStart() {
    ResourceReport blocked =
        new ResourceReport(
            "httpd",
            State.FAILED,
            1,
            "died",
            new OnFailAction(OnFail.BLOCK, 1),
            null,
            null,
            null,
            false,
            null,
            null);
    scenario.in(STARTING).prints("node-a", web(5, Progress.FAILED), blocked);

    assertEquals(new Step.WaitForNode(scenario.assignment), scenario.advance());
  }

  @Test
  void failedStartWithoutAReasonIsReportedAsSuch() {
    scenario.in(STARTING).prints("node-a", web(5, Progress.FAILED), httpd(State.FAILED));

    assertEquals("the node gave no reason", gaveUp(scenario.advance()));
  }

  @Test
  void startTimeoutIsReportedAsSuch() {
    scenario
        .in(new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON))
        .reported("node-a", 5, Role.ACTIVE);
    scenario.prints("node-a", web(5, Progress.STARTING), httpd(State.STARTING));

    assertEquals(
        "reported no start within the group's total start-timeout of 5s",
        gaveUp(scenario.advance()));
  }

  @Test
  void startTimeoutDoesNotRunBeforeTheOrderIsStored() {
    scenario.in(new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON));
    scenario.prints("node-a", web(4, Progress.BACKUP), httpd(State.STOPPED));

    Phase later = new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON.plusSeconds(5 + 2 + 2));
    assertEquals(new Step.WaitForNode(scenario.assignment.withPhase(later)), scenario.advance());
  }

  @Test
  void deadlineIsNotExtendedAfterTheStartOrder() {
    scenario.in(new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON.plusMillis(1)));
    scenario.reported("node-a", 5, Role.ACTIVE);
    scenario.prints("node-a", web(5, Progress.STARTING), httpd(State.STARTING));

    assertEquals(new Step.WaitForNode(scenario.assignment), scenario.advance());
  }

  @Test
  void moveLimitEndsWithItsWindow() {
    Hold limited = new Hold.MoveLimitReached(3, NOON);
    scenario.record(now -> now.withHold(limited));

    assertEquals(
        Step.Advance.to(
            scenario.assignment.withHold(null), new ClusterEvent.HoldEnded("web", limited)),
        scenario.advance());
  }

  @Test
  void moveLimitDoesNotEndEarly() {
    scenario.record(now -> now.withHold(new Hold.MoveLimitReached(3, NOON.plusMillis(1))));

    assertEquals(new Step.NoChange(scenario.assignment), scenario.advance());
  }

  @Test
  void driftedAddressOfAServingGroupMovesBack() {
    scenario.places.put("eip", new Place.AtNode("node-b"));

    Step step = scenario.advance();

    assertInstanceOf(Step.Move.class, step);
    assertEquals(
        List.of(new ClusterEvent.DriftFound("web", "eipalloc-1", "node-b")), step.events());
  }

  /** node-a runs the address alone, because httpd may run nowhere. */
  private Scene incomplete() {
    return scenario.in(STRANDED).record(now -> now.withInactive(List.of("httpd")));
  }

  private static String gaveUp(Step step) {
    Step.GiveUp gaveUp = assertInstanceOf(Step.GiveUp.class, step);
    return assertInstanceOf(ClusterEvent.StartFailed.class, gaveUp.events().getFirst()).detail();
  }
}
