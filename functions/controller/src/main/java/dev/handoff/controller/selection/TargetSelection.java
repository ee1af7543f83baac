package dev.handoff.controller.selection;

import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.Primaries;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Resource;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the best node for each group, and the cause to report if the group has to move.
 *
 * <p>Six layers of rules can override the placement scores. Each runs placement, with all layers
 * below it, on an altered copy of the record. Layers higher in this list take precedence:
 *
 * <ol>
 *   <li>{@link MoveLimit}: a group that has used up its moves stays, unless its owner may not run
 *       it even as a last resort, or an operator moves it.
 *   <li>{@link SwitchoverTargets}: a serving group moves only if the target node has proved ready
 *       and the move stops no other group. This does not apply if the group must leave its owner.
 *   <li>{@link SelfFencedOwners}: a group that self-fencing has stopped restarts on a node that has
 *       kept its contact with the store, if that harms no other group.
 *   <li>{@link LastChoice}: a group that moves avoids a node that has failed a check of the cloud.
 *   <li>{@link Moves#resolveConstraints}: a manual move, a drain, a failed outside check or a
 *       refusal by the cloud applies only while the group can run elsewhere. Bans and drains are
 *       ignored on the node to which a group is pinned after a failed switchover; see {@link
 *       PinnedGroups}.
 *   <li>{@link LastResort}: failures exclude a node only while the group can run elsewhere.
 * </ol>
 *
 * <p>Add any new rule to one of these layers. internals/special-cases.md lists them in words.
 * {@link OwnerWaits} does not change the choice of a node, but may delay the move.
 */
public final class TargetSelection {

  private TargetSelection() {}

  public static Map<String, PlacementDecision> choose(
      ClusterRecord inputRecord, ClusterLiveness liveness, Instant now) {
    Placed preferred =
        new SelfFencedOwners(inputRecord, liveness, now)
            .moveStoppedGroups(Placed.of(inputRecord, liveness, now));
    Placed allowed =
        new SwitchoverTargets(inputRecord, liveness, now).postponeUnsafeMoves(preferred);
    ClusterRecord record = allowed.effectiveRecord();
    // Remove the temporary bans that SelfFencedOwners and SwitchoverTargets have added. Otherwise,
    // one of those bans could be reported as an operator's ban that caused a move.
    ClusterRecord withoutInternalBans =
        RuntimeConstraints.remove(
            record,
            c -> c.kind() == RuntimeConstraint.Kind.BAN && !inputRecord.constraints().contains(c));
    Map<String, PlacementDecision> choices = new TreeMap<>();
    for (GroupSpec group : record.spec().groups()) {
      UnitPlacement placed = allowed.placementOf(group);
      String bestNode = placed.node().orElse(null);
      List<String> reasons =
          placed.isFullyPlaced()
              ? List.of()
              : Placement.explain(preferred.problem(), group.name())
                  .map(explanation ->
                      IneligibilityReasons.describeForEachNode(record, liveness, explanation, null))
                  .orElseThrow();
      choices.put(
          group.name(),
          PlacementDecision.withoutOrdering(
              bestNode,
              placed.unplacedMembers(),
              determineMoveCause(withoutInternalBans, liveness, group, bestNode),
              reasons));
    }
    return choices;
  }

  /** Returns why a group moves from its owner to the best node. */
  private static Cause determineMoveCause(
      ClusterRecord record, ClusterLiveness liveness, GroupSpec group, @Nullable String bestNode) {
    String owner = record.group(group.name()).owner();
    if (owner != null) {
      boolean returnsToPinnedNode =
          bestNode != null
              && !bestNode.equals(owner)
              && bestNode.equals(PinnedGroups.nodesByGroup(record).get(group.name()));
      Optional<Cause> causeToLeave =
          findOwnerDownOrRebootedCause(record.group(group.name()), owner, liveness)
              .or(() ->
                  owner.equals(bestNode)
                      ? Optional.empty()
                      : findFailedTakeoverCause(record, group, owner, bestNode))
              .or(() ->
                  returnsToPinnedNode ? Optional.of(new Cause.MoveFailed(owner)) : Optional.empty())
              .or(() ->
                  owner.equals(bestNode)
                      ? Optional.empty()
                      : findIneligibilityCause(record, group, owner, liveness))
              .or(() ->
                  Primaries.of(record, group, liveness)
                      .flatMap(Primaries::findSolePrimary)
                      .filter(primary -> primary.equals(bestNode) && !primary.equals(owner))
                      .map(Cause.NewPrimary::new));
      if (causeToLeave.isPresent()) {
        return causeToLeave.get();
      }
    }
    if (bestNode == null) {
      return new Cause.NoEligibleNode();
    }
    RuntimeConstraint manualMove = Moves.findManualMoveTo(record, group.name(), bestNode);
    return manualMove == null
        ? new Cause.BetterNode(bestNode, null, null)
        : new Cause.Operator(
            "move " + group.name() + " " + bestNode,
            manualMove.until(),
            manualMove.undoCommand(),
            manualMove.requester());
  }

  private static Optional<Cause> findFailedTakeoverCause(
      ClusterRecord record, GroupSpec group, String owner, @Nullable String bestNode) {
    return record
        .findFailedProbation(group.name(), owner)
        .map(probation ->
            new Cause.TakeoverFailed(
                owner,
                Objects.requireNonNull(probation.failure()),
                probation.from().equals(bestNode)));
  }

  /**
   * Returns a service failure that has put the whole node on standby through {@code on-fail:
   * standby}, or empty if there is none.
   */
  static Optional<Cause.OnFailAction> findFailureCausingStandby(ClusterRecord record, String node) {
    return record.node(node).failures().entrySet().stream()
        .filter(failures -> failures.getValue().onFail() == OnFail.STANDBY)
        .findFirst()
        .map(failures -> new Cause.OnFailAction(failures.getKey(), node, OnFail.STANDBY));
  }

  private static Optional<Cause> findOwnerDownOrRebootedCause(
      Assignment assignment, String owner, ClusterLiveness liveness) {
    return switch (liveness.verdictOf(owner)) {
      case LivenessVerdict.Unreachable _ -> Optional.of(new Cause.NodeUnreachable(owner));
      case LivenessVerdict verdict when verdict.isShuttingDown() ->
          Optional.of(new Cause.NodeShutDown(owner));
      case LivenessVerdict.ShutDown _ -> Optional.of(new Cause.NodeShutDown(owner));
      case LivenessVerdict.Alive alive -> findOwnerRebootedCause(assignment, owner, alive.beat());
      case LivenessVerdict.Suspect suspect ->
          findOwnerRebootedCause(assignment, owner, suspect.beat());
      case LivenessVerdict.NeverHeard _, LivenessVerdict.Unreadable _ -> Optional.empty();
      // Report the owner as terminated if it is no longer in the spec. An owner is removed from the
      // spec only when its Auto Scaling instance has been terminated.
      case null -> Optional.of(new Cause.NodeTerminated(owner));
    };
  }

  private static Optional<Cause> findOwnerRebootedCause(
      Assignment assignment, String owner, Beat beat) {
    return beat.boot().equals(assignment.ownerBoot())
        ? Optional.empty()
        : Optional.of(new Cause.NodeRebooted(owner));
  }

  /**
   * Returns why a reachable node may not run the group, or empty if the cluster record shows no
   * reason.
   */
  private static Optional<Cause> findIneligibilityCause(
      ClusterRecord record, GroupSpec group, String node, ClusterLiveness liveness) {
    if (record.spec().stopsAll()) {
      return Optional.of(new Cause.StopAll());
    }
    boolean isStoppedBySpec =
        group.resources().stream()
            .allMatch(r -> group.options(r.name()).targetRole() == GroupSpec.TargetRole.STOPPED);
    if (isStoppedBySpec) {
      return Optional.of(new Cause.TargetRoleStopped());
    }
    if (record.node(node).standby()) {
      return Optional.of(new Cause.NodeStandby(node));
    }
    if ((record.node(node).staysSelfFenced()
            && record.spec().needsFencing(group)
            && !group.controlledServices().isEmpty())
        || SelfFencedOwners.isBackFromSelfFencing(record, group, liveness)) {
      return Optional.of(new Cause.NodeSelfFenced(node));
    }
    return findOnFailActionCause(record, group, node)
        .or(() -> findServiceFailureCause(record, group, node))
        .or(() ->
            record.constraints().stream()
                .filter(constraint -> appliesToGroupAndNode(constraint, group, node))
                .flatMap(constraint -> toMoveCause(record, constraint).stream())
                .findFirst());
  }

  private static Optional<Cause> findOnFailActionCause(
      ClusterRecord record, GroupSpec group, String node) {
    for (Resource resource : group.resources()) {
      OnFail action = record.node(node).failures(resource.name()).onFail();
      if (action != null) {
        return Optional.of(new Cause.OnFailAction(resource.name(), node, action));
      }
    }
    return findFailureCausingStandby(record, node).map(Function.identity());
  }

  private static Optional<Cause> findServiceFailureCause(
      ClusterRecord record, GroupSpec group, String node) {
    for (Resource resource : group.resources()) {
      int threshold = group.options(resource.name()).meta().migrationThreshold().value();
      int count = record.node(node).failures(resource.name()).count();
      if (Meta.isAtThreshold(count, threshold)) {
        return Optional.of(new Cause.ServiceFailed(resource.name(), node, count, threshold));
      }
    }
    return Optional.empty();
  }

  private static Optional<Cause> toMoveCause(ClusterRecord record, RuntimeConstraint constraint) {
    return switch (constraint.kind()) {
      case PREFER, MOVE, PINNED -> Optional.empty();
      case BAN ->
          Optional.of(
              new Cause.Operator(
                  "ban " + constraint.group() + " " + constraint.node(),
                  constraint.until(),
                  constraint.undoCommand(),
                  constraint.requester()));
      // Leave the node out of the 'handoff clear' command, so that the command covers all nodes.
      // When the move completes, this constraint becomes a preference for the new owner, and the
      // command must still undo it.
      case AWAY ->
          Optional.of(
              new Cause.Operator(
                  "move " + constraint.group(),
                  constraint.until(),
                  "handoff clear " + constraint.group(),
                  constraint.requester()));
      case AT_RISK, DRAIN ->
          Optional.ofNullable(record.noticeOf(constraint.node()))
              .map(notice -> new Cause.NodeDraining(constraint.node(), notice));
      case ADDRESS_REFUSED -> Optional.of(new Cause.AddressRefused(constraint.node()));
      case OUTSIDE_CHECK_FAILED -> Optional.of(new Cause.OutsideCheckFailed(constraint.node()));
      case START_FAILED -> Optional.of(new Cause.StartFailed(constraint.node()));
    };
  }

  private static boolean appliesToGroupAndNode(
      RuntimeConstraint constraint, GroupSpec group, String node) {
    return constraint.group().equals(group.name()) && constraint.node().equals(node);
  }
}
