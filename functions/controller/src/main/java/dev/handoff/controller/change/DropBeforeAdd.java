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

  /** Returns what a node may follow and run once the next spec has replaced that of the record. */
  public static FormerPlans previousPlansAfterApply(
      ClusterRecord record, ClusterSpec next, String node) {
    return holdsGroupWithDroppedService(record, next, node)
        ? record.worstCasePlansOf(node).withDroppedService()
        : record.worstCasePlansOf(node);
  }

  /** Returns the nodes whose confirmation a spec has to wait for; empty: it may be applied. */
  public static List<String> nodesThatMustConfirm(ClusterRecord record, ClusterSpec next) {
    return nodesWithUnconfirmedDrop(record, next)
        .filter(node -> !record.node(node).isKnownToBeGone())
        .toList();
  }

  /** Returns the lost nodes that may run, under another name, a service that a spec adds. */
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
   * Returns the record of a spec that was just applied, in which the lost nodes hold each group
   * that has gained a service.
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

  /** Returns why a spec must not even take its first step; empty: it may. */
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
   * Returns whether a spec drops a service from a lost holder that no fence can stop. For example,
   * an owner has lost only the store, and serves on because no other node may take over.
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
