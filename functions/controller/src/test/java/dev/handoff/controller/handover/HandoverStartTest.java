package dev.handoff.controller.handover;

import static dev.handoff.controller.handover.Scene.AWAY;
import static dev.handoff.controller.handover.Scene.NOON;
import static dev.handoff.controller.handover.Scene.begun;
import static dev.handoff.controller.handover.Scene.httpd;
import static dev.handoff.controller.handover.Scene.web;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.ResourceReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first step of a handover from node-a to node-b. */
class HandoverStartTest {

  private static final Cause BETTER = new Cause.BetterNode("node-b", null, null);
  private static final Duration WINDOW = Duration.ofHours(1);

  private final Scene scenario = new Scene().chosen("node-b", BETTER);

  @Test
  void suspectNodeGetsNoGroupBeforeASecondRead() {
    scenario.verdicts.put(
        "node-b",
        new LivenessVerdict.Suspect(
            Scene.word("node-b", web(5, Progress.BACKUP)), Duration.ofSeconds(2)));

    assertEquals(
        new Step.RequeueAfter(scenario.assignment, Duration.ofSeconds(2)), scenario.advance());
  }

  @Test
  void unreadableNodeGetsNoGroup() {
    scenario.verdicts.put("node-b", LivenessVerdict.Unreadable.withoutRecheck("no answer"));

    assertEquals(new Step.WaitForNode(scenario.assignment), scenario.advance());
  }

  @Test
  void liveOwnerIsOrderedToStop() {
    assertInstanceOf(Phase.Releasing.class, scenario.advance().next().phase());
  }

  @Test
  void anUnreachableOwnerIsNotWaitedFor() {
    scenario.saidLast("node-a", web(5, Progress.ACTIVE), httpd(State.RUNNING));

    assertInstanceOf(Step.Move.class, scenario.advance());
  }

  @Test
  void unreachableOwnerIsAwaitedWithFencing() {
    scenario.fencing().saidLast("node-a", web(5, Progress.ACTIVE), httpd(State.RUNNING));

    assertInstanceOf(Phase.Releasing.class, scenario.advance().next().phase());
  }

  @Test
  void handoverNamesTheLostOwnerAsItsSource() {
    scenario.saidLast("node-a", web(5, Progress.ACTIVE), httpd(State.RUNNING));

    assertEquals("node-a", begun(scenario.advance()).from());
  }

  @Test
  void movesBeforeTheWindowDoNotCount() {
    Instant before = NOON.minus(WINDOW);
    movedAt(before, before, before);

    assertEquals(List.of(NOON), scenario.advance().next().moves());
  }

  @Test
  void movesInTheWindowCount() {
    Instant within = NOON.minus(WINDOW).plusMillis(1);
    movedAt(within, within);

    assertEquals(List.of(within, within, NOON), scenario.advance().next().moves());
  }

  @Test
  void detectionTimeCountsFromTheBeatThatReportedTheFailure() {
    assertEquals(Duration.ofSeconds(1), detect());
  }

  @Test
  void futureTimestampGivesNoDetectionTime() {
    saidAt(NOON.plusMillis(1));

    assertEquals(Duration.ZERO, detect());
  }

  @Test
  void implausiblyOldTimestampGivesNoDetectionTime() {
    saidAt(NOON.minus(MissedBeat.MAX_SILENCE).minusMillis(1));
    assertEquals(Duration.ZERO, detect());

    saidAt(NOON.minus(MissedBeat.MAX_SILENCE));
    assertEquals(MissedBeat.MAX_SILENCE, detect());
  }

  @Test
  void formerOwnerMustProbeAServiceThatItsPlanOmitted() {
    scenario.prints("node-a", web(5, Progress.ACTIVE));

    assertEquals(List.of("httpd"), scenario.advance().next().awaitingInspection());
  }

  @Test
  void partialStartOrderDoesNotGrowBesideAnotherHolder() {
    scenario
        .selfFencing()
        .chosen("node-a", BETTER)
        .in(new Phase.Starting(AWAY, NOON, NOON.plusSeconds(5)))
        .record(now -> now.withInactive(List.of("httpd")))
        .prints("node-a", web(5, Progress.ACTIVE), httpd(State.STOPPED))
        .prints("node-b", web(4, Progress.ACTIVE), httpd(State.RUNNING))
        .heldBy("node-b", 4);

    assertInstanceOf(Phase.Releasing.class, scenario.advance().next().phase());
  }

  private void movedAt(Instant... moves) {
    scenario.record(now -> now.withMoves(List.of(moves)));
  }

  /** Sets the timestamp of node-a's beat. */
  private void saidAt(Instant sent) {
    scenario.verdicts.put(
        "node-a",
        LivenessVerdict.Alive.viaStore(
            Beat.builder("c", "node-a", "boot-1")
                .sequence(7)
                .uptime(Duration.ofSeconds(7))
                .sent(sent)
                .groups(List.of(web(5, Progress.ACTIVE)))
                .resources(List.of(httpd(State.RUNNING)))
                .build()));
  }

  private Duration detect() {
    Phase.Handover handover = scenario.advance().next().phase().handoverUnderWay();
    return handover == null ? Duration.ofDays(-1) : handover.detect();
  }
}
