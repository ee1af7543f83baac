package dev.handoff.controller.handover;

import dev.handoff.controller.liveness.Verdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Order;
import dev.handoff.events.Role;
import dev.handoff.events.spec.GroupSpec;
import java.util.Map;
import java.util.Optional;

/**
 * Under which epochs nodes were told of one group. They know of none that the record does not, but
 * after a restore from a backup: what it has forgotten then, it learns from what they say and from
 * the orders that lie ready for them, and until a handover has ended it trusts no node that has not
 * heard of the newest epoch.
 *
 * <p>The parameters are those of {@link HandoverContext}.
 */
record Epochs(
    GroupSpec group,
    Assignment assignment,
    Map<String, Verdict> verdicts,
    Map<String, Order> told,
    long ordered) {

  /**
   * The epoch of the next handover. Nodes obey none that is lower than the last. An epoch that was
   * given before, and is forgotten since, is not given again: a later backup may bring it back, and
   * must then be seen to be out of date.
   */
  long next() {
    return Math.max(ordered, latest()) + 1;
  }

  private long latest() {
    long highest = assignment.epoch();
    for (String node : verdicts.keySet()) {
      long ready = told.containsKey(node) ? told.get(node).epoch() : 0L;
      highest = Math.max(highest, Math.max(taken(node), ready));
    }
    return highest;
  }

  /** That of the order which a node has taken on; zero: none, or it is not heard. */
  long taken(String node) {
    Verdict verdict = verdicts.get(node);
    return Optional.ofNullable(verdict)
        .flatMap(Verdict::heard)
        .flatMap(beat -> beat.group(group.name()))
        .map(GroupReport::epoch)
        .orElse(0L);
  }

  /** Whether nodes know of a later one than the record, or will once they fetch their orders. */
  boolean areOutdated() {
    return latest() > assignment.epoch();
  }

  /**
   * Whether nodes were ever told of a later one than the record knows, and not all can be asked.
   * One that has rebooted since knows nothing of it any more, but the one that cannot be read may.
   */
  boolean areOutdatedAndUnreadable() {
    return next() > assignment.epoch() + 1
        && verdicts.values().stream().anyMatch(Verdict.Unreadable.class::isInstance);
  }

  /** Whether an order to start lies ready for a node of which the record does not know. */
  boolean mayStart(String node) {
    Order order = told.get(node);
    return order != null && order.role() == Role.ACTIVE && order.epoch() > assignment.epoch();
  }

  /** Up to here the record knows what nodes were told. */
  long trusted() {
    Handover underWay = assignment.phase().handoverUnderWay();
    return underWay != null && underWay.trusted() < assignment.epoch() - 1
        ? underWay.trusted()
        : assignment.epoch();
  }

  /** Whether the record has forgotten some, and no handover has ended since. */
  boolean areForgotten() {
    return areOutdated() || trusted() < assignment.epoch() - 1;
  }

  /** Whether a node is heard that may go by one of these: it has yet to take on the newest one. */
  boolean areForgottenBy(String node) {
    Verdict verdict = verdicts.get(node);
    return areForgotten()
        && told.containsKey(node)
        && verdict != null
        && verdict.heard().isPresent()
        && taken(node) < latest();
  }
}
