package dev.handoff.controller.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A group whose start has failed on n1, while something else keeps it there. */
class GivenUpTest {

  private static final RuntimeConstraint GIVEN_UP =
      RuntimeConstraint.withoutRequester("front", "n1", RuntimeConstraint.Kind.START_FAILED, null);

  @Test
  void failedStartBansTheNode() {
    Decision decision = decide(List.of());

    assertEquals(List.of(GIVEN_UP), decision.next().constraints());
    assertTrue(decision.makesProgress());
  }

  @Test
  void bannedNodeIsNotBannedAgain() {
    Decision decision = decide(List.of(GIVEN_UP));

    assertEquals(List.of(GIVEN_UP), decision.next().constraints());
    assertEquals(List.of(), decision.next().outbox());
    assertFalse(decision.makesProgress());
  }

  private static Decision decide(List<RuntimeConstraint> constraints) {
    Phase.Handover handover =
        Phase.Handover.start("n2", new Cause.FirstStart(), Samples.NOON, Duration.ZERO);
    Phase starting =
        new Phase.Starting(handover, Samples.NOON, Samples.NOON.plus(Duration.ofHours(1)));
    ClusterRecord record =
        TestRecords.cluster(
            Samples.spec("c", 2),
            Map.of(),
            Map.of(
                "front",
                TestRecords.assignment(3, "n1", "boot-1", starting, null, List.of(), null)),
            constraints,
            false,
            null,
            null,
            1,
            List.of());
    ClusterLiveness liveness =
        new ClusterLiveness(
            Map.of(
                "n1",
                LivenessVerdict.Alive.viaStore(failing("n1")),
                "n2",
                new LivenessVerdict.NeverHeard()));
    Snapshot snapshot =
        new Snapshot(
            new Evidence(record, Map.of(), Map.of(), Duration.ZERO, Samples.NOON),
            true,
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Duration.ofMinutes(1),
            null);
    PlacementDecision held =
        PlacementDecision.withoutOrdering("n1", List.of(), new Cause.FirstStart(), List.of());
    return GroupSteps.advanceGroups(snapshot, record, liveness, Map.of("front", held));
  }

  private static Beat failing(String node) {
    return Beat.builder("c", node, "boot-1")
        .sequence(7)
        .uptime(Duration.ofSeconds(7))
        .sent(Samples.NOON)
        .groups(List.of(new GroupReport("front", 3, Progress.FAILED)))
        .build();
  }
}
