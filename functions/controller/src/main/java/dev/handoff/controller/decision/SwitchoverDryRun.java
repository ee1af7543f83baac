package dev.handoff.controller.decision;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Delays a planned move until its dry run is done: <em>a group that serves is taken from its owner
 * only after the cloud has answered a dry run for each of its addresses</em>. A failover or a
 * shutdown never waits for that. {@link FailedSwitchovers} deals with a move that the cloud does
 * not allow, or does not complete.
 *
 * @param record with a mark on each group whose dry run has failed
 * @param choices those of placement, except that such a group stays with its owner
 * @param waits the step of each group whose switchover may not begin in this round
 */
record SwitchoverDryRun(
    ClusterRecord record, Map<String, PlacementDecision> choices, Map<String, Step> waits) {

  private static final Duration RECHECK_DELAY = Duration.ofSeconds(1);

  /** Decides which of placement's choices are switchovers, and whether those may begin. */
  static SwitchoverDryRun of(
      Snapshot snapshot,
      ClusterRecord placed,
      ClusterLiveness liveness,
      Map<String, PlacementDecision> wanted) {
    ClusterRecord record = placed;
    Map<String, PlacementDecision> choices = new TreeMap<>(wanted);
    Map<String, Step> waits = new TreeMap<>();
    for (GroupSpec group : placed.spec().groups()) {
      String name = group.name();
      Assignment now = placed.group(name);
      PlacementDecision choice = wanted.get(name);
      if (choice == null || !isSwitchover(placed, group, choice, liveness)) {
        continue;
      }
      choices.put(name, choice.withSwitchover(true));
      String to = choice.node();
      // A ban from a has failed at its dry run, so the operator reboots b first. The mark must not
      // expire while b is away, or the ban would stop the only node that serves.
      if (to == null && PinnedGroups.nodes(snapshot.record()).containsKey(name)) {
        ClusterRecord marked = FailedSwitchovers.postponed(record, name, snapshot.now());
        if (!marked.equals(record)) {
          waits.put(name, Step.Advance.to(now)); // Placement runs again with the mark.
        }
        record = marked;
      }
      if (to == null
          || now.addresses(group).isEmpty()
          || choice.cause() instanceof Cause.NodeShutDown) {
        continue;
      }
      List<Moved> answers = snapshot.dryRuns().get(new Snapshot.Target(name, to));
      if (answers == null) {
        waits.put(name, new Step.DryRun(now, to));
      } else if (!answers.stream().allMatch(Moved.Accepted.class::isInstance)) {
        ClusterRecord marked = FailedSwitchovers.postponed(record, name, snapshot.now());
        if (!marked.equals(record)) {
          waits.put(name, Step.Advance.to(now)); // Placement runs again with the mark.
        }
        record = marked;
        // The mark does not outweigh the spec, but the owner serves on all the same.
        choices.put(
            name,
            PlacementDecision.independent(
                now.owner(), now.inactive(), choice.cause(), choice.reasons()));
      } else if (group.hasExclusiveProgram() && mayStillLand(now, snapshot)) {
        // The group has only just arrived. Its clients would wait until the next call may be made.
        waits.put(name, new Step.RequeueAfter(now, RECHECK_DELAY));
      }
    }
    // Groups that a constraint ties together must begin in one commit, or not at all.
    if (!waits.isEmpty()) {
      choices.forEach((name, choice) -> {
        if (choice.switchover()) {
          waits.putIfAbsent(name, new Step.NoChange(placed.group(name)));
        }
      });
    }
    return new SwitchoverDryRun(record, choices, waits);
  }

  /**
   * Returns whether an earlier call for the group may still take effect. A wrong clock may have
   * written a time that is further away.
   */
  private static boolean mayStillLand(Assignment now, Snapshot snapshot) {
    Instant until = now.callsMayLandUntil();
    return until != null
        && until.isAfter(snapshot.now())
        && !until.isAfter(snapshot.now().plus(snapshot.lateBound()));
  }

  private static boolean isSwitchover(
      ClusterRecord record, GroupSpec group, PlacementDecision choice, ClusterLiveness liveness) {
    Assignment now = record.group(group.name());
    if (now.owner() == null
        || now.owner().equals(choice.node())
        || Objects.equals(now.destination(), choice.node())
        || !group.isManaged()
        || record.deletion() != null) {
      return false;
    }
    Cause cause = choice.cause();
    Phase.Handover handover = now.phase().handoverUnderWay();
    // A script repeats its command while the group returns. That attempt may fail like the first.
    if (handover != null && handover.cause() instanceof Cause.MoveFailed) {
      return !cause.isFailure();
    }
    // A service may be at its threshold and up again. A group may only follow one that stops. A
    // proxy serves on while its node shuts down.
    boolean mayServe =
        !cause.isFailure()
            || cause instanceof Cause.ServiceFailed
            || cause instanceof Cause.NoEligibleNode
            || cause instanceof Cause.NodeShutDown;
    return mayServe && ownerServes(record, group, liveness.verdictOf(now.owner()));
  }

  private static boolean ownerServes(
      ClusterRecord record, GroupSpec group, @Nullable LivenessVerdict verdict) {
    if (!(verdict instanceof LivenessVerdict.Alive owner) || owner.heardBy() != null) {
      return false;
    }
    Beat beat = owner.beat();
    return new Eligibility(record, group, beat).serves()
        && record.group(group.name()).isOnlyWith(beat.node(), beat.boot())
        && new ReportedState(beat, group).serves();
  }
}
