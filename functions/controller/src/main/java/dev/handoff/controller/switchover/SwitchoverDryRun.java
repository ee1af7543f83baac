package dev.handoff.controller.switchover;

import dev.handoff.controller.decision.Snapshot;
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
 * Delays a switchover until its dry run is done: <em>a working group is taken from its owner only
 * after the cloud has accepted a dry run for each of its addresses</em>. If the owner has stopped
 * serving or is shutting down, the group does not wait. {@link FailedSwitchovers} handles a move
 * that the cloud does not allow or does not complete.
 *
 * @param record the record, in which each group whose dry run has failed is pinned to its owner
 * @param choices the results of placement, except that a group whose dry run has failed stays with
 *     its owner
 * @param waitingSteps the step of each group whose switchover may not start in this round, by group
 *     name
 */
public record SwitchoverDryRun(
    ClusterRecord record, Map<String, PlacementDecision> choices, Map<String, Step> waitingSteps) {

  private static final Duration RECHECK_DELAY = Duration.ofSeconds(1);

  /**
   * Determines which of the placement results are switchovers, and which of these switchovers must
   * wait.
   */
  public static SwitchoverDryRun evaluateSwitchovers(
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
      if (choice == null
          || assignment.findOngoingOwnerWait(snapshot.now()).isPresent()
          || !isSwitchover(initialRecord, group, choice, liveness)) {
        continue;
      }
      choices.put(name, choice.withSwitchover(true));
      String to = choice.node();
      // Keep the group pinned to its owner while no other node can take over. For example, an
      // operator bans the owner, the switchover fails its dry run, and the backup then reboots. If
      // the pin expired now, the ban would stop the only working node.
      if (to == null && PinnedGroups.nodesByGroup(snapshot.record()).containsKey(name)) {
        ClusterRecord withPin = FailedSwitchovers.pinUntilNextDryRun(record, name, snapshot.now());
        if (!withPin.equals(record)) {
          // Run placement again, so that it takes the new pin into account.
          waitingSteps.put(name, Step.Advance.to(assignment));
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
          // Run placement again, so that it takes the new pin into account.
          waitingSteps.put(name, Step.Advance.to(assignment));
        }
        record = withPin;
        // The dry run has failed, so override placement and keep the group on its owner. Pinning
        // the group is not enough, because a ban in the spec outweighs the pin.
        choices.put(
            name,
            PlacementDecision.withoutOrdering(
                assignment.owner(), assignment.inactive(), choice.cause(), choice.reasons()));
      } else if (group.hasExclusiveProgram() && mayEarlierCallTakeEffect(assignment, snapshot)) {
        // Delay the switchover while a cloud call of the previous move may still take effect.
        // Otherwise the service would stop now, and stay down until the addresses may be moved
        // again.
        waitingSteps.put(name, new Step.RequeueAfter(assignment, RECHECK_DELAY));
      }
    }
    // If any switchover must wait, make all of them wait, because groups that a constraint ties
    // together must start their handovers in the same commit.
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
   * Returns whether an earlier call to move the group's addresses may still take effect. A stored
   * time that is further ahead than any call can take is ignored, because a wrong clock must have
   * written it.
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
    // The group is still returning from a failed move. Treat another planned move as a switchover,
    // with a dry run, because it may fail in the same way. This happens, for example, if a script
    // repeats its command.
    if (handover != null && handover.cause() instanceof Cause.MoveFailed) {
      return !cause.isFailure();
    }
    // The owner may still be serving after these three kinds of failure, so check it in those cases
    // too. A failed service may have recovered. A healthy group may have no eligible node because a
    // group that it depends on is stopping. A proxy keeps serving while its node shuts down.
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
