package dev.handoff.controller.decision;

import dev.handoff.controller.handover.Step;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Passes over a node to which the cloud refuses to move an address. The group goes to another node,
 * usually back to the one that still has the address. Without another node, the move is tried
 * again.
 *
 * <p>The mark does not expire. Each expiry would let a preferred node take the group from a healthy
 * owner, only to be refused again.
 */
final class RefusedNodes {
  /** If all nodes are refused, they take turns. This is just under the schedule's minute. */
  private static final Duration TURN = Duration.ofSeconds(50);

  private RefusedNodes() {}

  /**
   * Updates the marks after a step of a group.
   *
   * @param constraints is changed. Of several marks, placement ignores the first one first
   * @return the step; if the node is passed over now, one after which placement runs again at once
   */
  static Step note(String group, Step step, List<RuntimeConstraint> constraints, Instant now) {
    String owner = step.next().destination();
    if (owner == null) {
      return step;
    }
    var mark = new RuntimeConstraint(group, owner, Kind.ADDRESS_REFUSED, null);
    if (!(step.next().phase() instanceof Phase.Moving moving)) {
      if (step.next().phase().ordersStart()) {
        constraints.remove(mark);
      }
      return step;
    }
    // A new address has a typo, or somebody took one away. The owner serves on its other addresses,
    // and nothing suggests that another node would fare better.
    if (moving.refusal() == null
        || moving.handover().cause().movesOnlyAddresses()
        || step instanceof Step.Move) {
      return step;
    }
    if (!constraints.contains(mark)) {
      constraints.add(mark);
      return new Step.Advance(step.next(), step.events());
    }
    if (step instanceof Step.Hold && moving.handover().due() != null) {
      return new Step.Advance(step.next(), step.events()); // A switchover returns at once.
    }
    boolean othersWait =
        constraints.subList(constraints.indexOf(mark) + 1, constraints.size()).stream()
            .anyMatch(other -> other.kind() == Kind.ADDRESS_REFUSED && other.group().equals(group));
    if (othersWait && !now.isBefore(moving.handover().begun().plus(TURN))) {
      constraints.remove(mark);
      constraints.add(mark);
      return new Step.Advance(step.next());
    }
    // The nodes take turns, and each has had its alert. A mark from an earlier outage is no reason
    // to keep quiet about this one.
    return step instanceof Step.Hold && moving.handover().cause() instanceof Cause.AddressRefused
        ? new Step.NoChange(step.next())
        : step;
  }
}
