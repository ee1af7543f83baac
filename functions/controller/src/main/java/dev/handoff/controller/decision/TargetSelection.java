package dev.handoff.controller.decision;

import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import dev.handoff.placement.PlacementResult.MemberPlacement;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs placement, and converts each group's result to the input of a handover. */
final class TargetSelection {

  private TargetSelection() {}

  static Map<String, PlacementDecision> choose(
      ClusterRecord asked, Map<String, LivenessVerdict> verdicts, Instant now) {
    ClusterRecord record = Moves.inForce(asked, verdicts, now);
    PlacementProblem problem = PlacementInput.of(record, verdicts, now);
    PlacementResult result = Placement.place(problem);
    Map<String, PlacementDecision> choices = new TreeMap<>();
    for (GroupSpec group : record.spec().groups()) {
      UnitPlacement placed = result.unit(group.name()).orElseThrow();

      String best = placed.node().orElse(null);

      List<String> reasons =
          placed.complete()
              ? List.of()
              : Placement.explain(problem, group.name())
                  .map(explanation ->
                      IneligibilityReasons.lines(record, verdicts, explanation, null))
                  .orElseThrow();
      choices.put(
          group.name(),
          new PlacementDecision(
              best, inactive(placed), Reasons.cause(record, verdicts, group, best), reasons));
    }
    return choices;
  }

  private static List<String> inactive(UnitPlacement placed) {
    return placed.members().stream()
        .filter(member -> member.node() == null)
        .map(MemberPlacement::member)
        .toList();
  }
}
