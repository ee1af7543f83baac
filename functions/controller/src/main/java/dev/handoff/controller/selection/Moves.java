package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Notice;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which runtime constraints, such as manual moves and drains, are passed to placement. A
 * constraint that {@linkplain Kind#isBestEffort gives way} never stops or blocks a group. It is
 * ignored until it can be satisfied.
 */
public final class Moves {
  /** For this long after a switchover began, repeated failures send the group back. */
  private static final Duration RETURN_WINDOW = Duration.ofMinutes(2);

  private Moves() {}

  /**
   * Returns the record with the stored and the derived constraints that placement must follow now.
   * A move to a node that cannot run the group becomes a preference.
   */
  static ClusterRecord resolveConstraints(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord candidate =
        RuntimeConstraints.add(
            RuntimeConstraints.removeExpired(record, now),
            deriveAvoidanceConstraints(record).stream());
    candidate = allowManualMovesOffFailingOwners(candidate);
    for (Optional<RuntimeConstraint> unsatisfiable =
            findUnsatisfiableConstraint(candidate, liveness, now);
        unsatisfiable.isPresent();
        unsatisfiable = findUnsatisfiableConstraint(candidate, liveness, now)) {
      candidate = dropOrWeakenConstraint(candidate, unsatisfiable.get());
    }
    return candidate;
  }

  /**
   * Returns whether the outside check has failed on a group's owner, for that group or for one that
   * must run beside it. An operator may then move the group to a node that has failed the check
   * too, because the owner's own fault may be what keeps it from reaching that node.
   */
  public static boolean ownerFailsOutsideCheck(ClusterRecord record, String group) {
    String owner = record.group(group).owner();
    return owner != null
        && record.spec().colocatedWith(Set.of(group)).stream()
            .anyMatch(each -> record.node(owner).readiness(each).outsideCheckFinding().isPresent());
  }

  /** Returns the record in which no outside check bars the target of a move off a failing owner. */
  private static ClusterRecord allowManualMovesOffFailingOwners(ClusterRecord record) {
    ClusterRecord next = record;
    for (RuntimeConstraint move : record.constraints()) {
      if (move.kind() == Kind.MOVE && ownerFailsOutsideCheck(record, move.group())) {
        Set<String> moved = record.spec().colocatedWith(Set.of(move.group()));
        next =
            RuntimeConstraints.remove(
                next,
                c ->
                    c.kind() == Kind.OUTSIDE_CHECK_FAILED
                        && c.isOn(move.node())
                        && moved.contains(c.group()));
      }
    }
    return next;
  }

  /** Returns the constraints that follow from the cloud's notices and from outside checks. */
  private static List<RuntimeConstraint> deriveAvoidanceConstraints(ClusterRecord record) {
    List<RuntimeConstraint> constraints = new ArrayList<>();
    for (GroupSpec group : record.spec().groups()) {
      for (NodeSpec node : record.spec().nodes()) {
        Notice notice = record.noticeOf(node.name());
        if (notice != null && group.isManaged()) {
          Kind kind = notice.isFinal() ? Kind.DRAIN : Kind.AT_RISK;
          constraints.add(
              RuntimeConstraint.withoutRequester(group.name(), node.name(), kind, null));
        }
        if (isAvoidedAfterOutsideCheck(record, group.name(), node.name())) {
          // To leave its owner, a group has to take along those that must run beside it.
          Set<String> onlyThisGroup = Set.of(group.name());
          boolean isOwner = node.name().equals(record.group(group.name()).owner());
          for (String each : isOwner ? record.spec().colocatedWith(onlyThisGroup) : onlyThisGroup) {
            constraints.add(
                RuntimeConstraint.withoutRequester(
                    each, node.name(), Kind.OUTSIDE_CHECK_FAILED, null));
          }
        }
      }
    }
    return constraints;
  }

  /** Returns whether a finding of the outside check makes a group avoid a node. */
  static boolean isAvoidedAfterOutsideCheck(ClusterRecord record, String group, String node) {
    OutsideResult.Finding finding =
        record.node(node).readiness(group).outsideCheckFinding().orElse(null);
    Assignment assignment = record.group(group);
    if (finding == null) {
      return false;
    }
    // The group had to go to a closed node, and the operator has opened the port. When the only
    // other node comes back, the old finding must not move the group before a check has run.
    return node.equals(assignment.owner())
        ? finding.evicts() && finding.epoch() == assignment.epoch()
        : !node.equals(assignment.destination());
  }

  /** Finds the weakest constraint that placement would not fulfil with all of them in force. */
  private static Optional<RuntimeConstraint> findUnsatisfiableConstraint(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    Map<PlacementProblem, PlacementResult> resultCache = new HashMap<>();
    return record.constraints().stream()
        .filter(c ->
            c.kind().isBestEffort() && (c.kind() != Kind.MOVE || isPendingManualMove(record, c)))
        .sorted(lowestPrecedenceFirst(record))
        .filter(constraint ->
            !resultCache
                .computeIfAbsent(
                    buildProblemToTestConstraint(record, constraint, liveness, now),
                    Placement::place)
                .unit(constraint.group())
                .map(unit -> satisfiesConstraint(record, unit, constraint))
                .orElse(false))
        .findFirst();
  }

  /** Among equals the owner's constraint gives way, so that the group stays where it is. */
  private static Comparator<RuntimeConstraint> lowestPrecedenceFirst(ClusterRecord record) {
    return Comparator.<RuntimeConstraint>comparingInt(c -> effectivePrecedence(record, c))
        .thenComparing(RuntimeConstraint::since, Comparator.nullsFirst(Comparator.naturalOrder()))
        .thenComparing(
            c -> record.noticeOf(c.node()), Comparator.nullsFirst(Comparator.naturalOrder()))
        .thenComparing(c -> !c.node().equals(record.group(c.group()).owner()));
  }

  /** Returns a constraint's precedence. A move off a failing owner outranks the outside check. */
  private static int effectivePrecedence(ClusterRecord record, RuntimeConstraint constraint) {
    return constraint.kind() == Kind.AWAY
            && constraint.node().equals(record.group(constraint.group()).owner())
            && ownerFailsOutsideCheck(record, constraint.group())
        ? Kind.OUTSIDE_CHECK_FAILED.precedence() + 1
        : constraint.kind().precedence();
  }

  /**
   * Returns the placement problem that tests whether a group can run without the constraint's node.
   * A node whose service keeps failing may still serve at times. It is therefore preferred to a
   * node that cannot get the address, and to a backup that fails the outside check. However, that
   * backup may be unreachable only from its peer. So the backup is tried once the outage has paged
   * an operator, and it keeps the group until another node is healthy.
   */
  private static PlacementProblem buildProblemToTestConstraint(
      ClusterRecord record, RuntimeConstraint constraint, ClusterLiveness liveness, Instant now) {
    if (constraint.kind() != Kind.OUTSIDE_CHECK_FAILED) {
      return constraint.kind() == Kind.ADDRESS_REFUSED
          ? LastResort.buildPlacementProblem(record, liveness, now)
          : PlacementInput.of(record, liveness, now);
    }
    GroupSpec group = record.spec().group(constraint.group()).orElseThrow();
    String owner = record.group(group.name()).owner();
    boolean shouldTryAvoidedNode =
        constraint.node().equals(owner)
            || newOwnerKeepsFailing(record, group, constraint.node(), now)
            || ActiveWarning.findRaised(record, WarningKind.GROUP_DOWN, group.name()).isPresent();
    return shouldTryAvoidedNode && record.spec().keepsTrying()
        ? PlacementInput.of(
            LastResort.ignoreFailuresOnRecoveredNodes(record, group, now), liveness, now)
        : LastResort.buildPlacementProblem(record, liveness, now);
  }

  /**
   * Returns whether a group has just left a node, and its new owner has failed to start it or has
   * failed twice. One crash is no reason to return to a node that fails the outside check.
   */
  private static boolean newOwnerKeepsFailing(
      ClusterRecord record, GroupSpec group, String previousOwner, Instant now) {
    Probation probation = record.group(group.name()).probation();
    String failedNode = probation == null ? null : probation.failedOn();
    return probation != null
        && failedNode != null
        && probation.from().equals(previousOwner)
        && now.isBefore(probation.since().plus(RETURN_WINDOW))
        && group.services().stream()
            .anyMatch(s -> record.node(failedNode).failures(s.name()).count() > 1);
  }

  private static boolean satisfiesConstraint(
      ClusterRecord record, UnitPlacement placement, RuntimeConstraint constraint) {
    boolean isOnConstraintNode = placement.node().filter(constraint.node()::equals).isPresent();
    if (constraint.kind().isMove()) {
      return placement.isFullyPlaced() && isOnConstraintNode == (constraint.kind() == Kind.MOVE);
    }
    List<String> stopped =
        placement.members().stream().filter(m -> m.node() == null).map(m -> m.member()).toList();
    return !isOnConstraintNode
        && RequiredResources.servesWithout(
            record.spec().group(placement.unit()).orElseThrow(), stopped);
  }

  private static ClusterRecord dropOrWeakenConstraint(
      ClusterRecord record, RuntimeConstraint unsatisfiable) {
    ClusterRecord remaining = RuntimeConstraints.remove(record, unsatisfiable::equals);
    return unsatisfiable.kind() == Kind.MOVE
        ? RuntimeConstraints.add(remaining, unsatisfiable.withKind(Kind.PREFER))
        : remaining;
  }

  /** Returns the groups whose stickiness is ignored: the moved ones, and those colocated. */
  static Set<String> groupsInManualMove(ClusterRecord record) {
    Set<String> movingGroups = new HashSet<>();
    record.constraints().stream()
        .filter(constraint -> isPendingManualMove(record, constraint))
        .forEach(constraint -> movingGroups.add(constraint.group()));
    return record.spec().colocatedWith(movingGroups);
  }

  private static boolean isPendingManualMove(ClusterRecord record, RuntimeConstraint constraint) {
    return constraint.kind() == Kind.MOVE
        && !constraint.node().equals(record.group(constraint.group()).owner());
  }

  /** Returns the record with each fulfilled move changed to a preference. */
  public static ClusterRecord completeManualMoves(ClusterRecord record) {
    ClusterRecord next = record;
    for (RuntimeConstraint move : record.constraints()) {
      Assignment assignment = record.group(move.group());
      String owner = assignment.owner();
      if (owner != null
          && assignment.phase() instanceof Phase.Settled
          && (move.isOn(owner)
              ? move.kind() == Kind.MOVE
              : move.kind() == Kind.AWAY && !assignment.isOnProbation())) {
        var preference =
            RuntimeConstraint.withoutRequester(move.group(), owner, Kind.PREFER, move.until());
        next = RuntimeConstraints.add(RuntimeConstraints.remove(next, move::equals), preference);
      }
    }
    return next;
  }

  /** Returns the manual move that sends a group to a node, or null. */
  static @Nullable RuntimeConstraint findManualMoveTo(
      ClusterRecord record, String group, String node) {
    return record.constraints().stream()
        .filter(constraint -> constraint.group().equals(group) && constraint.isOn(node))
        .filter(constraint -> constraint.kind() == Kind.PREFER || constraint.kind() == Kind.MOVE)
        .findFirst()
        .orElse(null);
  }
}
