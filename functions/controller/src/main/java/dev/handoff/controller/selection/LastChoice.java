package dev.handoff.controller.selection;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementConstraint.OnNode;
import dev.handoff.placement.PlacementConstraint.Origin;
import dev.handoff.placement.PlacementProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Makes a node that has {@linkplain ClusterRecord#isDoubtedFor failed a check of the cloud} the
 * last choice: <em>a finding changes where a group goes, and never whether it goes</em>. A group
 * that is about to move to such a node takes another backup instead, if there is one. The finding
 * may be wrong, so it neither keeps a group on its owner, nor takes it away.
 */
final class LastChoice {
  private LastChoice() {}

  /**
   * Returns the placement with doubted nodes avoided. Only its result changes. Its problem still
   * admits those nodes, because they can take over if no other node is left.
   */
  static Placed avoidDoubtedNodes(Placed preferred) {
    ClusterRecord record = preferred.effectiveRecord();
    Placed result = preferred;
    PlacementProblem narrowed = preferred.problem();
    for (GroupSpec group : record.spec().groups()) {
      if (isAboutToMoveToDoubtedNode(result, group)) {
        PlacementProblem attempt = banDoubtedNodes(narrowed, record, group);
        Placed other = result.withResult(Placement.place(attempt));
        if (changesOnlyTargets(result, other)) {
          result = other;
          narrowed = attempt;
        }
      }
    }
    return result;
  }

  /**
   * Returns whether a group would start a move to a doubted node that placement has chosen freely.
   * A move that is under way, an operator's choice and the return from a failed move are kept.
   */
  private static boolean isAboutToMoveToDoubtedNode(Placed placed, GroupSpec group) {
    ClusterRecord record = placed.effectiveRecord();
    Assignment assignment = record.group(group.name());
    String target = placed.nodeOf(group);
    return target != null
        && record.isDoubtedFor(group, target)
        && !target.equals(assignment.owner())
        && !target.equals(assignment.destination())
        && !target.equals(PinnedGroups.nodesByGroup(record).get(group.name()))
        && !Moves.groupsInManualMove(record).contains(group.name());
  }

  /**
   * Returns the problem in which a group, and the groups that must move with it, may not go to a
   * node that is doubted for the group.
   */
  private static PlacementProblem banDoubtedNodes(
      PlacementProblem problem, ClusterRecord record, GroupSpec group) {
    List<PlacementConstraint> constraints = new ArrayList<>(problem.constraints());
    for (String each : record.spec().colocatedWith(Set.of(group.name()))) {
      record.spec().nodes().stream()
          .map(NodeSpec::name)
          .filter(node -> record.isDoubtedFor(group, node))
          .map(node ->
              new OnNode(
                  "the last choice", each, node, Score.MINUS_INFINITY, Origin.NOT_READY, null))
          .forEach(constraints::add);
    }
    return new PlacementProblem(
        problem.now(), problem.policy(), problem.nodes(), problem.units(), constraints);
  }

  /** Returns whether no resource stops, and the same groups leave their owners as before. */
  private static boolean changesOnlyTargets(Placed before, Placed after) {
    ClusterRecord record = before.effectiveRecord();
    return record.spec().groups().stream()
        .allMatch(group -> {
          String owner = record.group(group.name()).owner();
          return after.countPlacedResources(group) >= before.countPlacedResources(group)
              && Objects.equals(owner, before.nodeOf(group))
                  == Objects.equals(owner, after.nodeOf(group));
        });
  }
}
