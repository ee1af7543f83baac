package dev.handoff.controller.handover;

import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Order;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link Handovers#advance} for one group, apart from its assignment: what this
 * evaluation has read from the store and the cloud, and what its own calls have returned.
 *
 * @param hasNewBeat whether this evaluation has read a beat that the record had not seen
 * @param orders the group's stored order for the present boot of each node, with all failures that
 *     the record has forgiven since
 * @param places where each address pointed when the cloud was last asked; absent: not asked
 * @param moveResults the results of this evaluation's calls, by address
 * @param earlierCallsMayLandUntil until when calls before those of this evaluation may land; null:
 *     it did not make the calls of the move in progress
 * @param fenceResults the results of this evaluation's power-off calls, by node
 * @param lateBound the longest time after which an unanswered call may still take effect
 * @param addressesCheckedAt when an earlier evaluation last located all addresses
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

  /**
   * The least time that the cloud gets for a switchover. A busy API server needs 2 s to answer,
   * although none of its calls lands late. The late bound alone would give up too early.
   */
  private static final Duration MIN_MOVE_TIME = Duration.ofSeconds(10);

  ClusterSpec cluster() {
    return record.spec();
  }

  /** Whether this evaluation made the calls of the move in progress. */
  boolean hasMadeMoveCalls() {
    return earlierCallsMayLandUntil != null;
  }

  LivenessVerdict livenessOf(@Nullable String node) {
    LivenessVerdict verdict = liveness.verdictOf(node);
    return verdict == null ? new LivenessVerdict.NeverHeard() : verdict;
  }

  /** Returns what a reachable node reports about the group. */
  Optional<ReportedState> reportOf(@Nullable String node) {
    return livenessOf(node).heartbeatIfReachable().map(beat -> new ReportedState(beat, group));
  }

  /** Returns the part of a node's failure counters that no longer counts, by service. */
  Map<String, Long> forgivenFailures(String node) {
    Order order = orders.get(node);
    return order == null ? Map.of() : order.forgiven();
  }

  /** Returns when an owner that gets its start order now must have reported that it is done. */
  Instant startDeadline(Assignment assignment) {
    BeatSpec timing = record.beatTimingOf(Objects.requireNonNull(assignment.owner()));
    return now.plus(timing.timeToReport(group.startTime()));
  }

  /**
   * Returns when holders that get their backup order now must have reported that they are done. A
   * holder with a former plan may read its orders less often, and may have more to stop.
   */
  Instant stopDeadline(Assignment assignment) {
    Duration longest = cluster().beat().timeToReport(group.stopTime());
    for (String holder : assignment.holders().keySet()) {
      if (record.node(holder).formerPlans() != null) {
        FormerPlans plans = record.worstCasePlansOf(holder);
        longest = Collections.max(List.of(longest, plans.beat().timeToReport(plans.stopTime())));
      }
    }
    return now.plus(longest);
  }

  /** Returns when the addresses of a switchover must have arrived, if it makes its calls next. */
  Instant moveDeadline(Assignment assignment) {
    Instant callsMayLandUntil = assignment.callsMayLandUntil();
    Instant firstCallAt =
        callsMayLandUntil != null && callsMayLandUntil.isAfter(now) ? now.plus(lateBound) : now;
    return firstCallAt.plus(Collections.max(List.of(MIN_MOVE_TIME, lateBound)));
  }

  /** Returns the step that waits for a node which cannot take groups now. */
  Step waitForNode(@Nullable String node, Assignment assignment) {
    return livenessOf(node) instanceof LivenessVerdict.Suspect suspect
        ? new Step.RequeueAfter(assignment, suspect.recheckDelay())
        : new Step.WaitForNode(assignment);
  }

  /** Returns the step that puts the group on hold, and reports that once. */
  Step putOnHold(Assignment assignment, Hold hold) {
    return hold.equals(assignment.hold())
        ? new Step.NoChange(assignment)
        : new Step.Hold(
            assignment.withHold(hold), List.of(new ClusterEvent.Held(group.name(), hold)));
  }
}
