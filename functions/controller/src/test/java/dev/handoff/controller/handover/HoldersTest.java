package dev.handoff.controller.handover;

import static dev.handoff.controller.handover.Scene.AWAY;
import static dev.handoff.controller.handover.Scene.NOON;
import static dev.handoff.controller.handover.Scene.httpd;
import static dev.handoff.controller.handover.Scene.web;
import static dev.handoff.controller.handover.Scene.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor.OnFail;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How nodes become holders, and that no owner starts beside one. node-a owns epoch 5. */
class HoldersTest {

  private static final Beat RUNNING =
      word("node-b", web(5, Progress.STOPPING), httpd(State.RUNNING));
  private static final Beat BACKUP = word("node-b", web(5, Progress.BACKUP), httpd(State.STOPPED));
  private static final Cause BETTER = new Cause.BetterNode("node-b", null, null);

  private final Scene scenario = new Scene().selfFencing();
  private NodeRecord known = NodeRecord.NEVER_SEEN;

  @Test
  void onlyTheOwnerHoldsAGroupAtRest() {
    assertEquals(Map.of("node-a", new Holder(5, "boot-1", false)), observed(BACKUP, "").holders());
  }

  @Test
  void partialOrderIsRememberedForItsWholeEpoch() {
    Assignment whole = scenario.assignment.withInactive(List.of("httpd")).withInactive(List.of());

    assertEquals(new Holder(5, "boot-1", true), whole.holders().get("node-a"));
  }

  @Test
  void nodeThatReportsARunningServiceBecomesAHolder() {
    assertEquals(List.of("node-b"), observed(RUNNING, "").otherHolders());
  }

  @Test
  void beatIsEvidenceOnlyOnce() {
    known = known.withLastBeat(LastBeat.of(RUNNING.boot(), RUNNING.sequence(), NOON));

    assertEquals(List.of(), observed(RUNNING, "").otherHolders());
  }

  @Test
  void nodeWithOrdersOfAnotherRecordIsAHolderWhateverItsBeatSays() {
    assertEquals(List.of("node-b"), observed(BACKUP, "former").otherHolders());
  }

  @Test
  void thirdHolderIsWaitedForAfterTheOwnerIsLost() {
    scenario.saidLast("node-a", web(5, Progress.ACTIVE)).chosen("node-b", BETTER);
    scenario.prints("node-c", web(5, Progress.STOPPING), httpd(State.RUNNING)).heldBy("node-c", 4);

    Assignment next = scenario.advance().next();

    assertInstanceOf(Phase.Releasing.class, next.phase());
    assertEquals(List.of("node-c"), next.otherHolders());
  }

  @Test
  void overlappingOwnerStartsOnlyAfterTheOldOrderIsRevoked() {
    scenario.overlap = true;
    scenario.saidLast("node-a", web(5, Progress.ACTIVE)).chosen("node-b", BETTER);

    assertFalse(scenario.reported("node-a", 5, Role.ACTIVE).advance().next().phase().ordersStart());
    assertTrue(scenario.reported("node-a", 6, Role.BACKUP).advance().next().phase().ordersStart());
  }

  @Test
  void ownerWithoutOverlapWaitsForItsAddresses() {
    scenario.saidLast("node-a", web(5, Progress.ACTIVE)).chosen("node-b", BETTER);

    assertFalse(scenario.advance().next().phase().ordersStart());
  }

  @Test
  void holderThatReturnsDuringTheMoveIsWaitedFor() {
    otherRuns(httpd(State.RUNNING)).in(Phase.Moving.awaitingCall(AWAY, null, false));

    assertInstanceOf(Phase.Releasing.class, scenario.advance().next().phase());
  }

  @Test
  void servingOwnerIsNotStoppedForAnotherHolder() {
    assertInstanceOf(Step.NoChange.class, otherRuns(httpd(State.RUNNING)).advance());
  }

  @Test
  void ownerDoesNotRestartBesideAnotherHolder() {
    otherRuns(httpd(State.RUNNING))
        .prints("node-a", web(5, Progress.STARTING), httpd(State.FAILED));

    assertFalse(scenario.advance().next().phase().ordersStart());
  }

  @Test
  void blockedHolderStopsTheOwnerOnlyOnceItIsForgiven() {
    otherRuns(
        new ResourceReport(
            "httpd",
            State.FAILED,
            1,
            "hangs",
            new OnFailAction(OnFail.BLOCK, 1),
            null,
            null,
            null,
            false,
            null,
            null));
    scenario.prints("node-a", web(5, Progress.STARTING), httpd(State.FAILED));

    assertTrue(scenario.advance().next().phase().ordersStart());
    assertFalse(
        scenario.forgiven("node-b", Map.of("httpd", 1L)).advance().next().phase().ordersStart());
  }

  @Test
  void returnToTheFormerOwnerIsNotCountedAsAMove() {
    scenario.in(new Phase.Releasing(AWAY, NOON)).ownedBy("node-b").chosen("node-a", BETTER);

    assertEquals(List.of(), scenario.advance().next().moves());
  }

  private Scene otherRuns(ResourceReport service) {
    return scenario.prints("node-b", web(5, Progress.STOPPING), service).heldBy("node-b", 4);
  }

  /** Returns the assignment after reading this beat of node-b, and orders of this incarnation. */
  private Assignment observed(Beat beat, String issuer) {
    HandoverContext context = scenario.context();
    ClusterRecord record =
        Operations.create(context.cluster(), 1, NOON, null)
            .withIncarnation("")
            .withNodes(Map.of("node-b", known))
            .withGroups(Map.of("web", scenario.assignment));
    Orders orders = new Orders("web", issuer, 1, "boot-1", "", List.of(), null, false);
    return Holders.updateFromReadings(
        record,
        context.group(),
        Map.of(
            "node-a",
            new NodeReading.Unreadable("throttled"),
            "node-b",
            new NodeReading.Heard(beat, orders)));
  }
}
