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
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.controller.liveness.LivenessVerdict;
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
import org.junit.jupiter.api.Test;

/** Single steps of one group, each from what was read to what is done. */
class HandoversTest {

  private static final Cause BETTER = new Cause.BetterNode("node-b");
  private static final Cause UNWANTED = new Cause.TargetRoleStopped();
  private static final Phase MOVING = new Phase.Moving(AWAY, null, false);
  private static final Phase STARTING = new Phase.Starting(AWAY, NOON, NOON.plusSeconds(9));
  private static final Phase STRANDED = new Phase.PartiallyActive(List.of());

  private final Scene scene = new Scene();

  @Test
  void unmanagedGroupDoesNotMove() {
    scene.managed = false;
    scene.saidLast("node-a", web(5, Progress.ACTIVE)).chosen("node-b", BETTER);

    assertEquals(new Step.NoChange(scene.assignment), scene.advance());
  }

  @Test
  void onceEveryCallIsAnsweredNoneCanLandLate() {
    scene.mine = true;
    scene.results.put("eip", new Moved.Accepted(EIP));
    scene.record(now -> now.late(NOON.plusSeconds(60)));

    assertEquals(new Step.NoChange(scene.assignment.late(null)), scene.advance());
  }

  @Test
  void pendingCallMarkPreventsDuplicateCallsDuringTheMove() {
    scene.mine = true;
    scene.results.put("eip", new Moved.Accepted(EIP));
    scene.in(MOVING).record(now -> now.late(NOON.plusSeconds(60)));

    assertEquals(new Step.RequeueAfter(scene.assignment, Handovers.POLL_INTERVAL), scene.advance());
  }

  @Test
  void restoredRecordContinuesAboveTheNodesEpochs() {
    scene.restored().says("node-b", web(9, Progress.STANDBY), httpd(State.STOPPED));

    ClusterEvent.HandoverBegun begun = begun(scene.advance());

    assertEquals(10, begun.epoch());
    assertEquals("node-a", begun.to());
    assertEquals(new Cause.NodeEligible("node-a"), begun.cause());
  }

  @Test
  void restoredRecordStopsAGroupThatMayRunNowhere() {
    scene
        .restored()
        .says("node-b", web(9, Progress.STANDBY), httpd(State.STOPPED))
        .chosen(null, UNWANTED);

    ClusterEvent.HandoverBegun begun = begun(scene.advance());

    assertEquals(10, begun.epoch());
    assertNull(begun.to());
    assertEquals(UNWANTED, begun.cause());
  }

  @Test
  void restoredRecordStopsAnUnknownHolderOfAStoppedGroup() {
    scene.ownedBy(null).in(new Phase.Stopped(List.of())).chosen(null, UNWANTED);
    scene.restored().says("node-a", web(9, Progress.ACTIVE), httpd(State.RUNNING));

    Step step = scene.advance();

    assertEquals("node-a", begun(step).from());
    assertEquals(10, begun(step).epoch());
    scene.record(now -> step.next());
    scene.says("node-a", web(10, Progress.STANDBY), httpd(State.STOPPED));
    scene.says("node-b", web(10, Progress.STANDBY), httpd(State.STOPPED));
    assertInstanceOf(Phase.Stopped.class, scene.advance().next().phase());
    scene.record(now -> scene.advance().next());
    assertEquals(new Step.NoChange(scene.assignment), scene.advance());
  }

  @Test
  void recordFromBeforeTheFirstStartGetsANewEpochIfANodeIsStarting() {
    scene.assignment = Assignment.NONE;
    scene
        .chosen(null, UNWANTED)
        .restored()
        .says("node-a", web(9, Progress.STARTING), httpd(State.STOPPED));

    assertEquals(10, begun(scene.advance()).epoch());
  }

  @Test
  void firstStartKeepsItsCauseRegardlessOfTheNodesEpochs() {
    scene.assignment = Assignment.NONE;
    scene.restored().says("node-a", web(9, Progress.STANDBY), httpd(State.STOPPED));

    assertEquals(new Cause.FirstStart(), begun(scene.advance()).cause());
  }

  @Test
  void aLaterStartIsNotCalledTheFirst() {
    scene.ownedBy(null).in(new Phase.Stopped(List.of()));
    scene.says("node-a", web(5, Progress.STANDBY), httpd(State.STOPPED));

    assertEquals(new Cause.NodeEligible("node-a"), begun(scene.advance()).cause());
  }

  @Test
  void aNodeThatShutDownWithTheGroupRunningIsPoweredOffAndOneThatHasStoppedItIsNot() {
    scene.fencing().ownedBy("node-b").in(new Phase.Releasing(AWAY, NOON.plusSeconds(9)));
    scene.isolating().heldBy("node-a", 4);
    scene.chosen("node-b", BETTER);

    scene.saidGoodBye("node-a", web(5, Progress.STOPPING), httpd(State.RUNNING));
    assertEquals(new Step.WaitForNode(scene.assignment), scene.advance());
    scene.in(new Phase.Releasing(AWAY, NOON.minusSeconds(1)));
    assertEquals(new Step.PowerOff(scene.assignment, "node-a"), scene.advance());

    scene.saidGoodBye("node-a", web(4, Progress.STANDBY), httpd(State.STOPPED));
    assertInstanceOf(Step.Move.class, scene.advance());
  }

  @Test
  void whatIsStoppedMayChangeWhileTheGroupIsHandedOver() {
    scene.in(STARTING).says("node-a", web(5, Progress.STARTING), httpd(State.STARTING));
    scene.chosen("node-a", BETTER, "httpd");

    assertEquals(List.of("httpd"), scene.advance().next().inactive());
  }

  @Test
  void partialGroupMovesToANodeThatMayRunAllOfIt() {
    incomplete().chosen("node-b", BETTER);

    assertEquals(new Cause.NodeEligible("node-b"), begun(scene.advance()).cause());
  }

  @Test
  void partialGroupMovesToABetterNodeForThePart() {
    incomplete().chosen("node-b", BETTER, "httpd");

    assertEquals(BETTER, begun(scene.advance()).cause());
  }

  @Test
  void partialGroupStopsWithPlacementsCause() {
    incomplete().chosen(null, UNWANTED);

    assertEquals(UNWANTED, begun(scene.advance()).cause());
  }

  @Test
  void partialGroupCanLoseMoreResources() {
    incomplete().chosen("node-a", UNWANTED, "eip", "httpd");

    Step step = scene.advance();

    assertEquals(List.of("eip", "httpd"), step.next().inactive());
    assertInstanceOf(ClusterEvent.GroupPartiallyActive.class, step.events().getFirst());
  }

  @Test
  void noAddressMovesToASuspectNode() {
    LivenessVerdict.Suspect suspect =
        new LivenessVerdict.Suspect(
            Scene.word("node-a", web(5, Progress.STANDBY)), Duration.ofSeconds(3));
    scene.in(MOVING).verdicts.put("node-a", suspect);

    assertEquals(new Step.RequeueAfter(scene.assignment, Duration.ofSeconds(3)), scene.advance());
  }

  @Test
  void noAddressGoesToANodeThatCannotBeRead() {
    scene.in(MOVING).verdicts.put("node-a", new LivenessVerdict.Unreadable("no answer"));

    assertEquals(new Step.WaitForNode(scene.assignment), scene.advance());
  }

  @Test
  void aMoveWaitsUntilNoEarlierCallCanLand() {
    scene.in(MOVING).record(now -> now.late(NOON.plusSeconds(30)));

    assertEquals(new Step.RequeueAfter(scene.assignment, Duration.ofSeconds(30)), scene.advance());
  }

  @Test
  void wrongClockCannotDelayAMoveBeyondTheLateBound() {
    scene.in(MOVING).record(now -> now.late(NOON.plusSeconds(3600)));

    Assignment bounded = scene.assignment.late(NOON.plus(LATE_BOUND));
    assertEquals(new Step.RequeueAfter(bounded, LATE_BOUND), scene.advance());
  }

  @Test
  void cloudRefusalIsAlertedOnce() {
    scene.mine = true;
    scene.results.put("eip", new Moved.Refused(EIP, "not yours"));
    scene.in(MOVING);

    Step first = scene.advance();
    assertEquals(
        List.of(new ClusterEvent.AddressMoveRefused("web", "eipalloc-1", "not yours")),
        first.events());

    scene.assignment = first.next();
    assertEquals(new Step.NoChange(first.next()), scene.advance());
  }

  @Test
  void aGroupWhoseOwnerIsLostWhileItStartsGoesElsewhere() {
    scene.in(STARTING).chosen("node-b", BETTER);

    assertEquals("node-b", begun(scene.advance()).to());
  }

  @Test
  void startWithoutAnOwnerBeginsANewHandover() {
    scene.ownedBy(null).in(STARTING);

    assertEquals("node-a", begun(scene.advance()).to());
  }

  @Test
  void failedStartIsReportedWithTheNodesReason() {
    ResourceReport failed =
        new ResourceReport("httpd", State.FAILED, ResourceReport.FATAL, "no config");
    scene.in(STARTING).says("node-a", web(5, Progress.FAILED), failed);

    assertEquals("no config", gaveUp(scene.advance()));
  }

  @Test
  void blockedServiceDoesNotCountAsAFailedStart() {
    ResourceReport blocked =
        new ResourceReport("httpd", State.FAILED, 1, "died", new OnFailAction(OnFail.BLOCK, 1));
    scene.in(STARTING).says("node-a", web(5, Progress.FAILED), blocked);

    assertEquals(new Step.WaitForNode(scene.assignment), scene.advance());
  }

  @Test
  void failedStartWithoutAReasonIsReportedAsSuch() {
    scene.in(STARTING).says("node-a", web(5, Progress.FAILED), httpd(State.FAILED));

    assertEquals("the node gave no reason", gaveUp(scene.advance()));
  }

  @Test
  void startTimeoutIsReportedAsSuch() {
    scene.in(new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON)).told("node-a", 5, Role.ACTIVE);
    scene.says("node-a", web(5, Progress.STARTING), httpd(State.STARTING));

    assertEquals("did not report it started in time", gaveUp(scene.advance()));
  }

  @Test
  void startTimeoutDoesNotRunBeforeTheOrderIsStored() {
    scene.in(new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON));
    scene.says("node-a", web(4, Progress.STANDBY), httpd(State.STOPPED));

    Phase later = new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON.plusSeconds(5 + 2 + 2));
    assertEquals(new Step.WaitForNode(scene.assignment.in(later)), scene.advance());
  }

  @Test
  void deadlineIsNotExtendedAfterTheStartOrder() {
    scene.in(new Phase.Starting(AWAY, NOON.minusSeconds(9), NOON.plusMillis(1)));
    scene.told("node-a", 5, Role.ACTIVE);
    scene.says("node-a", web(5, Progress.STARTING), httpd(State.STARTING));

    assertEquals(new Step.WaitForNode(scene.assignment), scene.advance());
  }

  @Test
  void parkingEndsWithItsWindow() {
    Hold parked = new Hold.MoveLimitReached(3, NOON);
    scene.record(now -> now.held(parked));

    assertEquals(
        new Step.Advance(scene.assignment.held(null), new ClusterEvent.HoldEnded("web", parked)),
        scene.advance());
  }

  @Test
  void parkingDoesNotEndEarly() {
    scene.record(now -> now.held(new Hold.MoveLimitReached(3, NOON.plusMillis(1))));

    assertEquals(new Step.NoChange(scene.assignment), scene.advance());
  }

  @Test
  void driftedAddressOfAServingGroupMovesBack() {
    scene.places.put("eip", new Place.AtNode("node-b"));

    Step step = scene.advance();

    assertInstanceOf(Step.Move.class, step);
    assertEquals(
        List.of(new ClusterEvent.DriftFound("web", "eipalloc-1", "node-b")), step.events());
  }

  /** node-a runs the address alone, because httpd may run nowhere. */
  private Scene incomplete() {
    return scene.in(STRANDED).record(now -> now.withInactive(List.of("httpd")));
  }

  private static String gaveUp(Step step) {
    Step.GiveUp gaveUp = assertInstanceOf(Step.GiveUp.class, step);
    return assertInstanceOf(ClusterEvent.StartFailed.class, gaveUp.events().getFirst()).detail();
  }
}
