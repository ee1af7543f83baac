package dev.handoff.controller.change;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prevents a spec from adding an owner-only service while a node may still be running one that was
 * removed. The two could be the same program: the controller sees a rename, or a move to another
 * group, as one removal and one addition.
 *
 * <p>Only a group's holders (the nodes that may be running it) must confirm the removal. Any other
 * node would need a new start order, which is valid only with the new plan.
 *
 * <p>An unreachable holder cannot confirm. Instead, it becomes a holder of each group that gains a
 * service. The new service then waits until that node is fenced or its lease expires, as in any
 * failover.
 */
public final class DropBeforeAdd {
  private DropBeforeAdd() {}

  /**
   * Returns the worst-case assumptions about a node that may still use an older plan (its part of
   * the spec) after the next spec is applied. If that spec removes a service that the node may be
   * running, the result assumes that the service still runs.
   */
  public static FormerPlans previousPlansAfterApply(
      ClusterRecord record, ClusterSpec next, String node) {
    return holdsGroupWithDroppedService(record, next, node)
        ? record.worstCasePlansOf(node).withDroppedService()
        : record.worstCasePlansOf(node);
  }

  /**
   * Returns the nodes that must confirm that they have stopped a removed service before the next
   * spec may add its services. The list is empty if the whole spec can be applied now.
   */
  public static List<String> nodesThatMustConfirm(ClusterRecord record, ClusterSpec next) {
    return nodesWithUnconfirmedDrop(record, next)
        .filter(node -> !record.node(node).isKnownToBeGone())
        .toList();
  }

  /**
   * Returns the unreachable or shut-down nodes that may still run a removed service, if the next
   * spec adds a service. The added service could be the same program under another name.
   */
  static List<String> lostNodesWithUnconfirmedDrop(ClusterRecord record, ClusterSpec next) {
    return nodesWithUnconfirmedDrop(record, next)
        .filter(node -> record.node(node).isKnownToBeGone())
        .toList();
  }

  private static Stream<String> nodesWithUnconfirmedDrop(ClusterRecord record, ClusterSpec next) {
    return record.isReplacedByApply() || FirstStep.addedServices(record.spec(), next).isEmpty()
        ? Stream.empty()
        : next.withMembersOf(record.spec()).nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> previousPlansAfterApply(record, next, node).mayRunDroppedService());
  }

  /**
   * Returns the next record, changed so that added services wait for the lost nodes that may still
   * run a removed service.
   *
   * <p>Each of these nodes becomes a holder of every group that has gained a service. A holder is a
   * node that may be running the group. The new service then starts only when a failover from that
   * node would be safe.
   */
  static ClusterRecord withLostHolders(ClusterRecord before, ClusterRecord next) {
    ClusterRecord result = next;
    for (String node : lostNodesWithUnconfirmedDrop(before, next.spec())) {
      ClusterRecord current = result;
      LastBeat lastBeat = before.node(node).lastBeat();
      result =
          current
              .withNode(
                  node,
                  current
                      .node(node)
                      .withFormerPlans(current.worstCasePlansOf(node).withDroppedAsUnknown()))
              .withEachGroup(group -> {
                Assignment assignment = current.group(group.name());
                Map<String, Holder> holders = new TreeMap<>(assignment.holders());
                if (FirstStep.servicesMissingFrom(before.spec(), group).findAny().isPresent()) {
                  long previousEpoch = Math.max(0, assignment.epoch() - 1);
                  holders.putIfAbsent(
                      node,
                      new Holder(previousEpoch, lastBeat == null ? null : lastBeat.boot(), true));
                }
                return assignment.withHolders(holders);
              });
    }
    return result;
  }

  /**
   * Returns why the spec must be refused because an unreachable node may still run a removed
   * service, or empty if at least the spec's first step can be applied.
   */
  public static Optional<String> refusalReason(ClusterRecord record, ClusterSpec next) {
    return nodesWithUnconfirmedDrop(record, next)
        .filter(node -> record.hold() != null || mayRunDroppedServiceUnfenced(record, next, node))
        .findFirst()
        .map(node ->
            ("%s is unreachable, and may run a service that is dropped or renamed; apply again when"
                    + " it is back, or take it out of the spec if it is off for good")
                .formatted(node));
  }

  /**
   * Returns whether the next spec removes a service that a lost node may still be running, and has
   * no fencing that could stop the node. For example, an owner that has lost only its connection to
   * the store keeps serving if no other node can take over.
   */
  private static boolean mayRunDroppedServiceUnfenced(
      ClusterRecord record, ClusterSpec next, String node) {
    return record.node(node).isKnownToBeGone()
        && next.fence() == Fencing.NONE
        && holdsGroupWithDroppedService(record, next, node);
  }

  private static boolean holdsGroupWithDroppedService(
      ClusterRecord record, ClusterSpec next, String node) {
    return record.spec().groups().stream()
        .filter(group -> record.group(group.name()).holders().containsKey(node))
        .anyMatch(group -> FirstStep.servicesMissingFrom(next, group).findAny().isPresent());
  }
}
