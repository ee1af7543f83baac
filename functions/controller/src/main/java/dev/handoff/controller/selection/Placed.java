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
 * The input and the result of one run of placement.
 *
 * @param inputRecord the cluster record that the caller passed in
 * @param effectiveRecord a copy of that record with only the runtime constraints that apply now
 */
record Placed(
    ClusterRecord inputRecord,
    ClusterRecord effectiveRecord,
    PlacementProblem problem,
    PlacementResult result) {

  static Placed of(ClusterRecord inputRecord, ClusterLiveness liveness, Instant now) {
    ClusterRecord effectiveRecord = Moves.resolveConstraints(inputRecord, liveness, now);
    PlacementProblem problem = LastResort.buildPlacementProblem(effectiveRecord, liveness, now);
    return LastChoice.avoidDoubtedNodes(
        new Placed(inputRecord, effectiveRecord, problem, Placement.place(problem)));
  }

  Placed withResult(PlacementResult other) {
    return new Placed(inputRecord, effectiveRecord, problem, other);
  }

  UnitPlacement placementOf(GroupSpec group) {
    return result.unit(group.name()).orElseThrow();
  }

  /** Returns the node that placement chose for a group, or null if the group may run nowhere. */
  @Nullable String nodeOf(GroupSpec group) {
    return placementOf(group).node().orElse(null);
  }

  /** Returns the number of the group's resources that placement assigned to a node. */
  long countPlacedResources(GroupSpec group) {
    return placementOf(group).members().stream().filter(member -> member.node() != null).count();
  }
}
