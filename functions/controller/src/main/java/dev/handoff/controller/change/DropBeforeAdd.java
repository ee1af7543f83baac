package dev.handoff.controller.change;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Optional;

/**
 * Drop, confirm, then add: <em>no spec adds an exclusive service while a node may still run one
 * that was dropped</em>. The controller cannot tell whether the two are the same program. To it, a
 * rename is one dropped and one added service, and so is a move to another group.
 *
 * <p>Only the holders of a group have to confirm a drop. Any other node needs a new start order,
 * and that counts only with the new plan.
 */
public final class DropBeforeAdd {
  private DropBeforeAdd() {}

  /** Returns what a node may follow and run once the next spec has replaced that of the record. */
  public static FormerPlans afterApply(ClusterRecord record, ClusterSpec next, String node) {
    return holdsDropped(record, next, node)
        ? record.plansOf(node).withDropped()
        : record.plansOf(node);
  }

  /** Returns the nodes whose confirmation a spec has to wait for; empty: it may be applied. */
  public static List<String> awaited(ClusterRecord record, ClusterSpec next) {
    return record.isReplacedByApply() || FirstStep.added(record.spec(), next).isEmpty()
        ? List.of()
        : next.withMembersOf(record.spec()).nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> afterApply(record, next, node).mayRunDropped())
            .toList();
  }

  /**
   * Returns why a spec must not even take its first step: nothing shows that a second will follow.
   */
  public static Optional<String> obstacle(ClusterRecord record, ClusterSpec next) {
    return awaited(record, next).stream()
        .filter(node -> record.node(node).isKnownToBeGone() || record.hold() != null)
        .findFirst()
        .map(node ->
            ("%s is unreachable, and may run a service that is dropped or renamed; apply again when"
                    + " it is back, or take it out of the spec if it is off for good")
                .formatted(node));
  }

  private static boolean holdsDropped(ClusterRecord record, ClusterSpec next, String node) {
    return record.spec().groups().stream()
        .filter(group -> record.group(group.name()).holders().containsKey(node))
        .anyMatch(group -> FirstStep.missingFrom(next, group).findAny().isPresent());
  }
}
