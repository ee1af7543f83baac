package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Order;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link Handovers#advance} for one group, apart from the group's assignment. It
 * contains the state that this evaluation has read from the store and the cloud, and the results of
 * its cloud calls.
 *
 * @param hasNewBeat whether this evaluation has read a heartbeat that was not yet in the record
 * @param orders the group's stored order for the current boot of each node, including all failures
 *     that the record has cleared since
 * @param places where each address pointed at the last lookup. Addresses that were not looked up
 *     are absent
 * @param moveResults the results of this evaluation's move calls, by address name
 * @param earlierCallsMayLandUntil the time until which the calls of earlier attempts may still take
 *     effect, or null if this evaluation did not make the calls of the current move
 * @param fenceResults the results of this evaluation's power-off calls, by node
 * @param lateBound the longest time after which an unanswered call may still take effect
 * @param addressesCheckedAt when an earlier evaluation last looked up all addresses
 */
public record HandoverContext(
    ClusterRecord record,
    GroupSpec group,
    PlacementDecision placement,
    ClusterLiveness liveness,
    boolean hasNewBeat,
    Map<String, Order> orders,
    Map<String, Place> places,
    Map<String, Moved> moveResults,
    @Nullable Instant earlierCallsMayLandUntil,
    Map<String, Fenced> fenceResults,
    Duration lateBound,
    Instant addressesCheckedAt,
    Instant now) {

  ClusterSpec cluster() {
    return record.spec();
  }

  /**
   * Returns whether this evaluation, rather than another one, made the cloud calls of the current
   * address move.
   */
  boolean hasMadeMoveCalls() {
    return earlierCallsMayLandUntil != null;
  }

  LivenessVerdict livenessOf(@Nullable String node) {
    LivenessVerdict verdict = liveness.verdictOf(node);
    return verdict == null ? new LivenessVerdict.NeverHeard() : verdict;
  }

  /**
   * Returns the group's state in the node's latest heartbeat, or empty if the node is not
   * reachable.
   */
  Optional<ReportedState> reportOf(@Nullable String node) {
    return livenessOf(node).heartbeatIfReachable().map(beat -> new ReportedState(beat, group));
  }

  /**
   * Returns how much of each service's failure counter on the node has been cleared or has expired,
   * by service name.
   */
  Map<String, Long> forgivenFailures(String node) {
    Order order = orders.get(node);
    return order == null ? Map.of() : order.forgiven();
  }

  Instant startDeadline(Assignment assignment) {
    return deadlines().forStart(group, assignment);
  }

  Instant stopDeadline(Assignment assignment) {
    return deadlines().forStop(group, assignment);
  }

  Instant moveDeadline() {
    return deadlines().forMove();
  }

  private Deadlines deadlines() {
    return new Deadlines(record, lateBound, now);
  }

  /** Returns the step that waits for a node which cannot take groups now. */
  Step waitForNode(@Nullable String node, Assignment assignment) {
    return livenessOf(node) instanceof LivenessVerdict.Suspect suspect
        ? new Step.RequeueAfter(assignment, suspect.recheckDelay())
        : new Step.WaitForNode(assignment);
  }

  /**
   * Returns the step that puts the group on hold and journals the hold, or a step that changes
   * nothing if the group already has this hold.
   */
  Step putOnHold(Assignment assignment, Hold hold) {
    return hold.equals(assignment.hold())
        ? new Step.NoChange(assignment)
        : new Step.Hold(
            assignment.withHold(hold), List.of(new ClusterEvent.Held(group.name(), hold)));
  }
}
