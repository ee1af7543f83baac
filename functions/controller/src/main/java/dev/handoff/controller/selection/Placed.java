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
 * @param asked the record that it was asked about
 * @param inForce that record with only the operator constraints that apply now
 */
record Placed(
    ClusterRecord asked, ClusterRecord inForce, PlacementProblem problem, PlacementResult result) {

  static Placed of(ClusterRecord asked, ClusterLiveness liveness, Instant now) {
    ClusterRecord inForce = Moves.inForce(asked, liveness, now);
    PlacementProblem problem = LastResort.problem(inForce, liveness, now);
    return new Placed(asked, inForce, problem, Placement.place(problem));
  }

  UnitPlacement unit(GroupSpec group) {
    return result.unit(group.name()).orElseThrow();
  }

  /** Returns the node of a group; null: it runs nowhere. */
  @Nullable String node(GroupSpec group) {
    return unit(group).node().orElse(null);
  }

  /** Returns how many resources of a group may run. */
  long running(GroupSpec group) {
    return unit(group).members().stream().filter(member -> member.node() != null).count();
  }
}
