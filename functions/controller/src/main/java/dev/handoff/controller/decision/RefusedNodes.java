package dev.handoff.controller.decision;

import dev.handoff.controller.handover.Step;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Passes over a node to which the cloud refuses to move an address. The group goes to another node,
 * usually back to the one that still has the address. Without another node, the move is tried
 * again.
 *
 * <p>The mark does not expire. Each expiry would let a preferred node take the group from a healthy
 * owner, only to be refused again.
 *
 * @param step the group's step; if its node is passed over now, one after which placement runs
 *     again at once
 * @param record with the updated marks
 */
record RefusedNodes(Step step, ClusterRecord record) {
  /** If all nodes are refused, they take turns. This is just under the schedule's minute. */
  private static final Duration TIME_PER_NODE = Duration.ofSeconds(50);

  /** Updates the marks after a step of a group. Placement ignores the oldest mark first. */
  static RefusedNodes updateAfterStep(Step step, String group, ClusterRecord record, Instant now) {
    String node = step.next().destination();
    if (node == null) {
      return new RefusedNodes(step, record);
    }
    if (!(step.next().phase() instanceof Phase.Moving moving)) {
      boolean arrived = step.next().phase().ordersStart();
      return new RefusedNodes(
          step,
          RuntimeConstraints.remove(
              record,
              constraint -> arrived && constraint.matches(Kind.ADDRESS_REFUSED, group, node)));
    }
    // A new address has a typo, or somebody took one away. The owner serves on its other addresses,
    // and nothing suggests that another node would fare better.
    if (moving.refusal() == null
        || moving.handover().cause().movesOnlyAddresses()
        || step instanceof Step.Move) {
      return new RefusedNodes(step, record);
    }
    ClusterRecord withRefusal =
        RuntimeConstraints.add(record, RuntimeConstraint.addressRefused(group, node, now));
    boolean endsSwitchover = step instanceof Step.Hold && moving.handover().due() != null;
    if (endsSwitchover || !RuntimeConstraints.has(record, Kind.ADDRESS_REFUSED, group, node)) {
      return new RefusedNodes(new Step.Advance(step.next(), step.events()), withRefusal);
    }
    if (hasOtherNodeWithNewerRefusal(record, group, node, now)
        && !now.isBefore(moving.handover().begun().plus(TIME_PER_NODE))) {
      return new RefusedNodes(Step.Advance.to(step.next()), withRefusal);
    }
    // The nodes take turns, and each has had its alert. A mark from an earlier outage is no reason
    // to keep quiet about this one.
    boolean alerted =
        step instanceof Step.Hold && moving.handover().cause() instanceof Cause.AddressRefused;
    return new RefusedNodes(alerted ? new Step.NoChange(step.next()) : step, record);
  }

  /** Returns whether another node's mark is as recent as this node's, so that it has to wait. */
  private static boolean hasOtherNodeWithNewerRefusal(
      ClusterRecord record, String group, String node, Instant now) {
    Map<String, Instant> refused = new TreeMap<>();
    record.constraints().stream()
        .filter(constraint ->
            constraint.kind() == Kind.ADDRESS_REFUSED && constraint.group().equals(group))
        .forEach(constraint ->
            refused.put(constraint.node(), Objects.requireNonNull(constraint.since())));
    Instant ownRefusedAt = Objects.requireNonNull(refused.remove(node));
    // A wrong clock may have written a time that no new mark would exceed.
    return refused.values().stream()
        .anyMatch(other -> !other.isBefore(ownRefusedAt) && other.isBefore(now));
  }
}
