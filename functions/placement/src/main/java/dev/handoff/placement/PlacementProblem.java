package dev.handoff.placement;

import java.time.Instant;
import java.util.List;

/**
 * All that placement needs to know of a cluster at one moment. It is independent of the cluster
 * spec, so that a Pacemaker configuration can be placed by the same code.
 *
 * @param now decides which failures and constraints have expired; never read from a clock
 * @param nodes every node of the cluster, names unique
 * @param units groups and lone resources in the order of definition, which is the order of
 *     placement among units of equal priority; names of units are unique, and so are those of the
 *     members that a constraint names
 * @param constraints in the order of definition; one that names an unknown unit, member or node has
 *     no effect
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
