package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One run of placement.
 *
 * @param inputRecord the record that it was asked about
 * @param effectiveRecord that record with only the operator constraints that apply now
 */
record Placed(
    ClusterRecord inputRecord,
    ClusterRecord effectiveRecord,
    PlacementProblem problem,
    PlacementResult result) {

  static Placed of(ClusterRecord inputRecord, ClusterLiveness liveness, Instant now) {
    ClusterRecord effectiveRecord = Moves.resolveConstraints(inputRecord, liveness, now);
    PlacementProblem problem = LastResort.buildPlacementProblem(effectiveRecord, liveness, now);
    return new Placed(inputRecord, effectiveRecord, problem, Placement.place(problem));
  }

  UnitPlacement placementOf(GroupSpec group) {
    return result.unit(group.name()).orElseThrow();
  }

  /** Returns the node of a group; null: it runs nowhere. */
  @Nullable String nodeOf(GroupSpec group) {
    return placementOf(group).node().orElse(null);
  }

  /** Returns how many resources of a group may run. */
  long countPlacedResources(GroupSpec group) {
    return placementOf(group).members().stream().filter(member -> member.node() != null).count();
  }
}
