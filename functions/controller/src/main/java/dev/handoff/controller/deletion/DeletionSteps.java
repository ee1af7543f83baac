package dev.handoff.controller.deletion;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Decision.DeletionStep;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.handover.Handovers;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.NodeStatusUpdate;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.steps.GroupSteps;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that delete a cluster. Each depends only on the record and on what was read, so the
 * next evaluation can continue where a crashed one stopped:
 *
 * <pre>
 *   keep      ────────────────────────────────────────────────► done
 *   release   groups stop in order ── all stopped, no call
 *             can land late ── addresses are released ────────► done
 *   done      last orders stored ── outbox delivered ── record removed
 * </pre>
 *
 * <p>As elsewhere, unmanaged groups are never touched. Stopping does not wait for unreachable
 * nodes, even if all are unreachable: there is no new owner to protect.
 */
public final class DeletionSteps {

  private static final String DESTROY = "destroy";

  private DeletionSteps() {}

  /** Returns the next step of the deletion. */
  public static Decision decideNextStep(
      Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness, Deletion deletion) {

    if (deletion.done()) {
      return new Decision(record, liveness, Map.of(), new DeletionStep.Done());
    }
    return switch (deletion.policy()) {
      case DeletionPolicy.Release _ ->
          stopGroupsAndReleaseAddresses(snapshot, record, liveness, deletion);
      case DeletionPolicy.Keep _ ->
          completeDeletion(
              Decision.withoutDeletion(record, liveness, Map.of()), deletion, snapshot.now());
    };
  }

  private static Decision stopGroupsAndReleaseAddresses(
      Snapshot snapshot, ClusterRecord storedRecord, ClusterLiveness liveness, Deletion deletion) {
    Instant now = snapshot.now();
    ClusterRecord record = NodeStatusUpdate.apply(storedRecord.withHold(null), liveness, now);
    Map<String, PlacementDecision> choices = new TreeMap<>();

    for (GroupSpec group : record.spec().groups()) {
      choices.put(group.name(), placementThatStopsGroup(group));
    }
    Decision decision = GroupSteps.advanceGroups(snapshot, record, liveness, choices);
    return managedGroups(record.spec()).allMatch(group -> isStopped(decision.next(), group))
        ? releaseAddresses(snapshot, decision, deletion)
        : decision;
  }

  private static PlacementDecision placementThatStopsGroup(GroupSpec group) {
    List<String> all = group.resources().stream().map(Resource::name).toList();
    return PlacementDecision.withoutOrdering(
        null, all, new Cause.Operator(DESTROY, null, null, null), List.of());
  }

  private static boolean isStopped(ClusterRecord record, GroupSpec group) {
    return record.group(group.name()).phase() instanceof Phase.Stopped;
  }

  private static Stream<GroupSpec> managedGroups(ClusterSpec spec) {
    return spec.groups().stream().filter(GroupSpec::managed);
  }

  /**
   * Returns the decision that releases the addresses once all groups have stopped. The release
   * waits while an earlier cloud call may still take effect.
   */
  private static Decision releaseAddresses(
      Snapshot snapshot, Decision decision, Deletion deletion) {
    Map<String, Moved> results = snapshot.releaseResults();
    List<Address> addresses =
        managedGroups(decision.next().spec()).flatMap(group -> group.addresses().stream()).toList();
    if (addresses.stream().allMatch(a -> results.get(a.name()) instanceof Moved.Accepted)) {
      return completeDeletion(decision, deletion, snapshot.now());
    }
    List<ClusterEvent> refusals = refusalEvents(decision.next(), results);
    if (!refusals.isEmpty()) {
      return markDeletionStuck(snapshot, decision, deletion, refusals);
    }
    Duration pendingCallTime = remainingTimeOfPendingCalls(decision.next(), deletion, snapshot);
    if (pendingCallTime.isPositive()) {
      Duration wait = results.isEmpty() ? pendingCallTime : Handovers.POLL_INTERVAL;
      return withDeletionStep(decision, decision.next(), new DeletionStep.Await(wait));
    }
    ClusterRecord withPendingCalls =
        decision
            .next()
            .withDeletion(
                deletion.withCallsMayLandUntil(snapshot.now().plus(snapshot.lateBound())));
    List<String> groups = managedGroups(withPendingCalls.spec()).map(GroupSpec::name).toList();
    return withDeletionStep(decision, withPendingCalls, new DeletionStep.Release(groups));
  }

  /**
   * Returns how much longer an earlier call to move or release an address may still take effect, or
   * zero if no call is pending.
   */
  private static Duration remainingTimeOfPendingCalls(
      ClusterRecord record, Deletion deletion, Snapshot snapshot) {
    Duration longest = remainingTime(deletion.callsMayLandUntil(), snapshot);
    for (Assignment assignment : record.groups().values()) {
      Duration left = remainingTime(assignment.callsMayLandUntil(), snapshot);
      longest = left.compareTo(longest) > 0 ? left : longest;
    }
    return longest;
  }

  private static Duration remainingTime(@Nullable Instant until, Snapshot snapshot) {
    if (until == null) {
      return Duration.ZERO;
    }
    Duration left = Duration.between(snapshot.now(), until);
    // Ignore a time that is further ahead than any call can take, because a wrong clock must have
    // written it.
    return left.compareTo(snapshot.lateBound()) > 0 ? Duration.ZERO : left;
  }

  private static List<ClusterEvent> refusalEvents(
      ClusterRecord record, Map<String, Moved> results) {
    return managedGroups(record.spec())
        .flatMap(group ->
            Moved.refusalEvents(record, group.name(), group.addresses(), null, results).stream())
        .toList();
  }

  private static Decision markDeletionStuck(
      Snapshot snapshot, Decision decision, Deletion deletion, List<ClusterEvent> refusals) {
    Map<String, Moved> results = snapshot.releaseResults();
    boolean definite = results.values().stream().noneMatch(Moved.Unknown.class::isInstance);
    Instant callsMayLandUntil = definite ? null : deletion.callsMayLandUntil();
    ClusterRecord next =
        decision
            .next()
            .withDeletion(
                deletion.withCallsMayLandUntil(callsMayLandUntil).withStuck(refusals.toString()));
    if (deletion.stuck() == null) {
      for (ClusterEvent refusal : refusals) {
        next = next.withEvent(snapshot.now(), refusal);
      }
    }
    return withDeletionStep(decision, next, new DeletionStep.Stuck());
  }

  private static Decision completeDeletion(Decision decision, Deletion deletion, Instant now) {
    ClusterRecord next = decision.next();
    Map<String, String> addresses = new TreeMap<>();
    for (GroupSpec group : next.spec().groups()) {
      String owner = next.group(group.name()).owner();
      boolean released = group.managed() && deletion.policy() instanceof DeletionPolicy.Release;
      String where = Objects.requireNonNullElse(owner, "no node");
      group
          .addresses()
          .forEach(a ->
              addresses.put(next.displayNameOf(a), released ? "unassigned" : "stays at " + where));
      if (next.group(group.name()).fallback() != null) {
        group
            .fallbackRoutes()
            .forEach(route -> addresses.put(route.displayName(), "stays at " + route.fallback()));
      }
    }
    ClusterRecord last =
        next.withDeletion(deletion.withDone())
            .withEvent(
                now,
                new ClusterEvent.ClusterDestroyed(deletion.policy(), addresses, deletion.by()));
    return withDeletionStep(decision, last, new DeletionStep.Done());
  }

  private static Decision withDeletionStep(
      Decision decision, ClusterRecord next, DeletionStep step) {
    return new Decision(next, decision.liveness(), decision.steps(), step);
  }
}
