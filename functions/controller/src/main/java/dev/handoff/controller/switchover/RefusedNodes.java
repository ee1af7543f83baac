package dev.handoff.controller.switchover;

import dev.handoff.controller.handover.Step;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Cause;
import dev.handoff.events.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Makes a group avoid a node to which the cloud refuses to move an address, by adding an {@code
 * ADDRESS_REFUSED} constraint. The group goes to another node, usually back to the one that still
 * has the address. If there is no other node, the move is retried.
 *
 * <p>The constraint does not expire. Each expiry would let a preferred node take the group from a
 * healthy owner, only to be refused again.
 *
 * @param step the group's step. If a refusal has just been recorded, this step makes placement run
 *     again immediately
 * @param record the record with the updated constraints
 */
public record RefusedNodes(Step step, ClusterRecord record) {
  /**
   * How long one node is tried before the next if the cloud refuses all nodes. This is just under a
   * minute, so that each scheduled evaluation tries another node.
   */
  private static final Duration TIME_PER_NODE = Schedule.UNTIL_NEXT_RUN;

  /**
   * Returns a group's step and the record, with the refusal of the target node recorded, renewed or
   * cleared according to that step. If all nodes are refused, placement chooses the node with the
   * oldest refusal.
   */
  public static RefusedNodes updateAfterStep(
      Step step, String group, ClusterRecord record, Instant now) {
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
    // Do not blame the owner if the cloud refuses to add or restore one of its addresses, for
    // example a mistyped new address. The owner still serves on its other addresses, and another
    // node is unlikely to do better.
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
    // If the cloud refuses every node, the controller tries the nodes in turn. Do not alert on
    // these retries, because each node has already caused an alert. In any other handover, alert
    // again, because the recorded refusal may be from an earlier outage.
    boolean alerted =
        step instanceof Step.Hold && moving.handover().cause() instanceof Cause.AddressRefused;
    return new RefusedNodes(alerted ? new Step.NoChange(step.next()) : step, record);
  }

  /**
   * Returns whether another node was refused at least as recently as this node. Placement prefers
   * the oldest refusal, so the other node has to wait until this node's refusal is renewed.
   */
  private static boolean hasOtherNodeWithNewerRefusal(
      ClusterRecord record, String group, String node, Instant now) {
    Map<String, Instant> refused = new TreeMap<>();
    record.constraints().stream()
        .filter(constraint ->
            constraint.kind() == Kind.ADDRESS_REFUSED && constraint.group().equals(group))
        .forEach(constraint ->
            refused.put(constraint.node(), Objects.requireNonNull(constraint.since())));
    Instant ownRefusedAt = Objects.requireNonNull(refused.remove(node));
    // Ignore refusals that a wrong clock has dated in the future. They would remain the newest even
    // after this node's refusal is renewed, so their nodes would not get a turn.
    return refused.values().stream()
        .anyMatch(other -> !other.isBefore(ownRefusedAt) && other.isBefore(now));
  }
}
