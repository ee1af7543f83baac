package dev.handoff.controller.selection;

import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Limits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Implements the move limit (flap damping). A group that has moved too often stays on its current
 * node, as long as that node can still run it.
 */
public final class MoveLimit {

  private MoveLimit() {}

  /**
   * Returns the record with a hold on each group whose next move would exceed {@code
   * limits.max-moves}. The hold keeps the group on its owner, and is added only if the owner can
   * still run the whole group. A move that an operator has requested gets no hold.
   */
  public static ClusterRecord enforce(
      ClusterRecord record,
      Map<String, PlacementDecision> choices,
      ClusterLiveness liveness,
      Instant now) {
    Limits limits = record.spec().limits();
    ClusterRecord next = record;
    for (Map.Entry<String, PlacementDecision> choice : choices.entrySet()) {
      String group = choice.getKey();
      Assignment assignment = record.group(group);
      List<Instant> moves = assignment.moves();
      if (moves.size() < limits.maxMoves()
          || assignment.hold() != null
          || assignment.owner() == null
          || assignment.owner().equals(choice.getValue().node())
          || choice.getValue().cause() instanceof Cause.Operator) {
        continue;
      }
      Instant until = moves.get(moves.size() - limits.maxMoves()).plus(limits.window());
      Hold hold = new Hold.MoveLimitReached(limits.maxMoves(), until);
      Map<String, Assignment> groups = new TreeMap<>(next.groups());
      groups.put(group, assignment.withHold(hold));
      ClusterRecord limited = next.withGroups(groups);
      PlacementDecision choiceWithHold = TargetSelection.choose(limited, liveness, now).get(group);
      if (now.isBefore(until)
          && choiceWithHold != null
          && assignment.owner().equals(choiceWithHold.node())
          && RequiredResources.areOptional(
              record.spec().group(group).orElseThrow(), choiceWithHold.inactive())) {
        next = limited.withEvent(now, new ClusterEvent.Held(group, hold));
      }
    }
    return next;
  }
}
