package dev.handoff.placement;

import java.time.Instant;
import java.util.List;

/**
 * The input of placement: a cluster's configuration and state at one moment. It is independent of
 * the cluster spec, so that the same code can place a Pacemaker configuration.
 *
 * @param now the time that decides which failures and constraints have expired. Placement never
 *     reads a clock
 * @param nodes all nodes of the cluster, with unique names
 * @param units the groups and single resources in the order of their definition, which is also the
 *     order of placement among units of equal priority. Units must have unique names, and so must
 *     the members that a constraint refers to
 * @param constraints the constraints in the order of their definition. A constraint that names an
 *     unknown unit, member or node has no effect
 */
public record PlacementProblem(
    Instant now,
    Policy policy,
    List<Candidate> nodes,
    List<Unit> units,
    List<PlacementConstraint> constraints) {

  public PlacementProblem {
    nodes = List.copyOf(nodes);
    units = List.copyOf(units);
    constraints = List.copyOf(constraints);
  }
}
