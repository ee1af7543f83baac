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
 * @param waitingSteps the step of each group whose switchover may not begin in this round
 */
record SwitchoverDryRun(
    ClusterRecord record, Map<String, PlacementDecision> choices, Map<String, Step> waitingSteps) {

  private static final Duration RECHECK_DELAY = Duration.ofSeconds(1);

  /** Decides which of placement's choices are switchovers, and whether those may begin. */
  static SwitchoverDryRun evaluateSwitchovers(
      Snapshot snapshot,
      ClusterRecord initialRecord,
      ClusterLiveness liveness,
      Map<String, PlacementDecision> placements) {
    ClusterRecord record = initialRecord;
    Map<String, PlacementDecision> choices = new TreeMap<>(placements);
    Map<String, Step> waitingSteps = new TreeMap<>();
    for (GroupSpec group : initialRecord.spec().groups()) {
      String name = group.name();
      Assignment assignment = initialRecord.group(name);
      PlacementDecision choice = placements.get(name);
      if (choice == null || !isSwitchover(initialRecord, group, choice, liveness)) {
        continue;
      }
      choices.put(name, choice.withSwitchover(true));
      String to = choice.node();
      // A ban from a has failed at its dry run, so the operator reboots b first. The mark must not
      // expire while b is away, or the ban would stop the only node that serves.
      if (to == null && PinnedGroups.nodesByGroup(snapshot.record()).containsKey(name)) {
        ClusterRecord withPin = FailedSwitchovers.pinUntilNextDryRun(record, name, snapshot.now());
        if (!withPin.equals(record)) {
          waitingSteps.put(
              name, Step.Advance.to(assignment)); // Placement runs again with the mark.
        }
        record = withPin;
      }
      if (to == null
          || assignment.addresses(group).isEmpty()
          || choice.cause() instanceof Cause.NodeShutDown) {
        continue;
      }
      List<Moved> answers = snapshot.dryRuns().get(new Snapshot.Target(name, to));
      if (answers == null) {
        waitingSteps.put(name, new Step.DryRun(assignment, to));
      } else if (!answers.stream().allMatch(Moved.Accepted.class::isInstance)) {
        ClusterRecord withPin = FailedSwitchovers.pinUntilNextDryRun(record, name, snapshot.now());
        if (!withPin.equals(record)) {
          waitingSteps.put(
              name, Step.Advance.to(assignment)); // Placement runs again with the mark.
        }
        record = withPin;
        // The mark does not outweigh the spec, but the owner serves on all the same.
        choices.put(
            name,
            PlacementDecision.withoutOrdering(
                assignment.owner(), assignment.inactive(), choice.cause(), choice.reasons()));
      } else if (group.hasExclusiveProgram() && mayEarlierCallTakeEffect(assignment, snapshot)) {
        // The group has only just arrived. Its clients would wait until the next call may be made.
        waitingSteps.put(name, new Step.RequeueAfter(assignment, RECHECK_DELAY));
      }
    }
    // Groups that a constraint ties together must begin in one commit, or not at all.
    if (!waitingSteps.isEmpty()) {
      choices.forEach((name, choice) -> {
        if (choice.switchover()) {
          waitingSteps.putIfAbsent(name, new Step.NoChange(initialRecord.group(name)));
        }
      });
    }
    return new SwitchoverDryRun(record, choices, waitingSteps);
  }

  /**
   * Returns whether an earlier call for the group may still take effect. A wrong clock may have
   * written a time that is further away.
   */
  private static boolean mayEarlierCallTakeEffect(Assignment assignment, Snapshot snapshot) {
    Instant until = assignment.callsMayLandUntil();
    return until != null
        && until.isAfter(snapshot.now())
        && !until.isAfter(snapshot.now().plus(snapshot.lateBound()));
  }

  private static boolean isSwitchover(
      ClusterRecord record, GroupSpec group, PlacementDecision choice, ClusterLiveness liveness) {
    Assignment assignment = record.group(group.name());
    if (assignment.owner() == null
        || assignment.owner().equals(choice.node())
        || Objects.equals(assignment.destination(), choice.node())
        || !group.isManaged()
        || record.deletion() != null) {
      return false;
    }
    Cause cause = choice.cause();
    Phase.Handover handover = assignment.phase().handoverUnderWay();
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
    return mayServe && isOwnerServing(record, group, liveness.verdictOf(assignment.owner()));
  }

  private static boolean isOwnerServing(
      ClusterRecord record, GroupSpec group, @Nullable LivenessVerdict verdict) {
    if (!(verdict instanceof LivenessVerdict.Alive owner) || owner.failsafeWitness() != null) {
      return false;
    }
    Beat beat = owner.beat();
    return new Eligibility(record, group, beat).isServing()
        && record.group(group.name()).isHeldExclusivelyBy(beat.node(), beat.boot())
        && new ReportedState(beat, group).runsWholeGroup();
  }
}
