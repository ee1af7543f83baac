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
  public static FormerPlans afterApply(ClusterRecord record, ClusterSpec next, String node) {
    return holdsDropped(record, next, node)
        ? record.plansOf(node).withDropped()
        : record.plansOf(node);
  }

  /** Returns the nodes whose confirmation a spec has to wait for; empty: it may be applied. */
  public static List<String> awaited(ClusterRecord record, ClusterSpec next) {
    return unconfirmed(record, next).filter(node -> !record.node(node).isKnownToBeGone()).toList();
  }

  /** Returns the lost nodes that may run, under another name, a service that a spec adds. */
  static List<String> lost(ClusterRecord record, ClusterSpec next) {
    return unconfirmed(record, next).filter(node -> record.node(node).isKnownToBeGone()).toList();
  }

  private static Stream<String> unconfirmed(ClusterRecord record, ClusterSpec next) {
    return record.isReplacedByApply() || FirstStep.added(record.spec(), next).isEmpty()
        ? Stream.empty()
        : next.withMembersOf(record.spec()).nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> afterApply(record, next, node).mayRunDropped());
  }

  /**
   * Returns the record of a spec that was just applied, in which the lost nodes hold each group
   * that has gained a service.
   */
  static ClusterRecord withLostHolders(ClusterRecord before, ClusterRecord next) {
    ClusterRecord result = next;
    for (String node : lost(before, next.spec())) {
      ClusterRecord known = result;
      LastBeat last = before.node(node).lastBeat();
      result =
          known
              .withNode(
                  node,
                  known.node(node).withFormerPlans(known.plansOf(node).withDroppedAsUnknown()))
              .withEachGroup(group -> {
                Assignment now = known.group(group.name());
                Map<String, Holder> holders = new TreeMap<>(now.holders());
                if (FirstStep.missingFrom(before.spec(), group).findAny().isPresent()) {
                  long former = Math.max(0, now.epoch() - 1);
                  holders.putIfAbsent(
                      node, new Holder(former, last == null ? null : last.boot(), true));
                }
                return now.withHolders(holders);
              });
    }
    return result;
  }

  /** Returns why a spec must not even take its first step; empty: it may. */
  public static Optional<String> obstacle(ClusterRecord record, ClusterSpec next) {
    return unconfirmed(record, next)
        .filter(node -> record.hold() != null || mayServeOn(record, next, node))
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
  private static boolean mayServeOn(ClusterRecord record, ClusterSpec next, String node) {
    return record.node(node).isKnownToBeGone()
        && next.fence() == Fencing.NONE
        && holdsDropped(record, next, node);
  }

  private static boolean holdsDropped(ClusterRecord record, ClusterSpec next, String node) {
    return record.spec().groups().stream()
        .filter(group -> record.group(group.name()).holders().containsKey(node))
        .anyMatch(group -> FirstStep.missingFrom(next, group).findAny().isPresent());
  }
}
