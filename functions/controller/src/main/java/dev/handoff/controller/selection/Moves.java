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
 * constraint that {@linkplain Kind#givesWay gives way} never stops or blocks a group. It is ignored
 * until it can be satisfied.
 */
public final class Moves {
  /** For this long after a switchover began, repeated failures send the group back. */
  private static final Duration RETURN_WINDOW = Duration.ofMinutes(2);

  private Moves() {}

  /**
   * Returns the record with the stored and the derived constraints that placement must follow now.
   * A move to a node that cannot run the group becomes a preference.
   */
  static ClusterRecord inForce(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord candidate =
        RuntimeConstraints.add(RuntimeConstraints.expire(record, now), derived(record).stream());
    candidate = withTargetsUnbarred(candidate);
    for (Optional<RuntimeConstraint> unsatisfiable = unsatisfiable(candidate, liveness, now);
        unsatisfiable.isPresent();
        unsatisfiable = unsatisfiable(candidate, liveness, now)) {
      candidate = without(candidate, unsatisfiable.get());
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
            .anyMatch(each -> record.node(owner).readiness(each).finding().isPresent());
  }

  /** Returns the record in which no outside check bars the target of a move off a failing owner. */
  private static ClusterRecord withTargetsUnbarred(ClusterRecord record) {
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
  private static List<RuntimeConstraint> derived(ClusterRecord record) {
    List<RuntimeConstraint> found = new ArrayList<>();
    for (GroupSpec group : record.spec().groups()) {
      for (NodeSpec node : record.spec().nodes()) {
        Notice notice = record.noticeOf(node.name());
        if (notice != null && group.isManaged()) {
          Kind kind = notice.isFinal() ? Kind.DRAIN : Kind.AT_RISK;
          found.add(RuntimeConstraint.withoutRequester(group.name(), node.name(), kind, null));
        }
        if (ranksLast(record, group.name(), node.name())) {
          // To leave its owner, a group has to take along those that must run beside it.
          Set<String> own = Set.of(group.name());
          boolean leaves = node.name().equals(record.group(group.name()).owner());
          for (String each : leaves ? record.spec().colocatedWith(own) : own) {
            found.add(
                RuntimeConstraint.withoutRequester(
                    each, node.name(), Kind.OUTSIDE_CHECK_FAILED, null));
          }
        }
      }
    }
    return found;
  }

  /** Returns whether a finding of the outside check makes a group avoid a node. */
  static boolean ranksLast(ClusterRecord record, String group, String node) {
    OutsideResult.Finding finding = record.node(node).readiness(group).finding().orElse(null);
    Assignment now = record.group(group);
    if (finding == null) {
      return false;
    }
    // The group had to go to a closed node, and the operator has opened the port. When the only
    // other node comes back, the old finding must not move the group before a check has run.
    return node.equals(now.owner())
        ? finding.evicts() && finding.epoch() == now.epoch()
        : !node.equals(now.destination());
  }

  /** Finds the weakest constraint that placement would not fulfil with all of them in force. */
  private static Optional<RuntimeConstraint> unsatisfiable(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    Map<PlacementProblem, PlacementResult> placed = new HashMap<>();
    return record.constraints().stream()
        .filter(c -> c.kind().givesWay() && (c.kind() != Kind.MOVE || isUnderWay(record, c)))
        .sorted(weakestFirst(record))
        .filter(constraint ->
            !placed
                .computeIfAbsent(alternatives(record, constraint, liveness, now), Placement::place)
                .unit(constraint.group())
                .map(unit -> fulfils(record, unit, constraint))
                .orElse(false))
        .findFirst();
  }

  /** Among equals the owner's constraint gives way, so that the group stays where it is. */
  private static Comparator<RuntimeConstraint> weakestFirst(ClusterRecord record) {
    return Comparator.<RuntimeConstraint>comparingInt(c -> precedence(record, c))
        .thenComparing(RuntimeConstraint::since, Comparator.nullsFirst(Comparator.naturalOrder()))
        .thenComparing(
            c -> record.noticeOf(c.node()), Comparator.nullsFirst(Comparator.naturalOrder()))
        .thenComparing(c -> !c.node().equals(record.group(c.group()).owner()));
  }

  /** Returns a constraint's precedence. A move off a failing owner outranks the outside check. */
  private static int precedence(ClusterRecord record, RuntimeConstraint constraint) {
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
  private static PlacementProblem alternatives(
      ClusterRecord record, RuntimeConstraint constraint, ClusterLiveness liveness, Instant now) {
    if (constraint.kind() != Kind.OUTSIDE_CHECK_FAILED) {
      return constraint.kind() == Kind.ADDRESS_REFUSED
          ? LastResort.problem(record, liveness, now)
          : PlacementInput.of(record, liveness, now);
    }
    GroupSpec group = record.spec().group(constraint.group()).orElseThrow();
    String owner = record.group(group.name()).owner();
    boolean hasItsTurn =
        constraint.node().equals(owner)
            || successorKeepsFailing(record, group, constraint.node(), now)
            || ActiveWarning.raised(record, WarningKind.GROUP_DOWN, group.name()).isPresent();
    return hasItsTurn && record.spec().keepsTrying()
        ? PlacementInput.of(LastResort.overlookingPassed(record, group, now), liveness, now)
        : LastResort.problem(record, liveness, now);
  }

  /**
   * Returns whether a group has just left a node, and its new owner has failed to start it or has
   * failed twice. One crash is no reason to return to a node that fails the outside check.
   */
  private static boolean successorKeepsFailing(
      ClusterRecord record, GroupSpec group, String former, Instant now) {
    Probation probation = record.group(group.name()).probation();
    String failed = probation == null ? null : probation.failedOn();
    return probation != null
        && failed != null
        && probation.from().equals(former)
        && now.isBefore(probation.since().plus(RETURN_WINDOW))
        && group.services().stream()
            .anyMatch(s -> record.node(failed).failures(s.name()).count() > 1);
  }

  private static boolean fulfils(
      ClusterRecord record, UnitPlacement unit, RuntimeConstraint constraint) {
    boolean there = unit.node().filter(constraint.node()::equals).isPresent();
    if (constraint.kind().isMove()) {
      return unit.complete() && there == (constraint.kind() == Kind.MOVE);
    }
    List<String> stopped =
        unit.members().stream().filter(m -> m.node() == null).map(m -> m.member()).toList();
    return !there
        && RequiredResources.servesWithout(record.spec().group(unit.unit()).orElseThrow(), stopped);
  }

  private static ClusterRecord without(ClusterRecord record, RuntimeConstraint unsatisfiable) {
    ClusterRecord left = RuntimeConstraints.remove(record, unsatisfiable::equals);
    return unsatisfiable.kind() == Kind.MOVE
        ? RuntimeConstraints.add(left, unsatisfiable.withKind(Kind.PREFER))
        : left;
  }

  /** Returns the groups whose stickiness is ignored: the moved ones, and those colocated. */
  static Set<String> released(ClusterRecord record) {
    Set<String> released = new HashSet<>();
    record.constraints().stream()
        .filter(constraint -> isUnderWay(record, constraint))
        .forEach(constraint -> released.add(constraint.group()));
    return record.spec().colocatedWith(released);
  }

  private static boolean isUnderWay(ClusterRecord record, RuntimeConstraint constraint) {
    return constraint.kind() == Kind.MOVE
        && !constraint.node().equals(record.group(constraint.group()).owner());
  }

  /** Returns the record with each fulfilled move changed to a preference. */
  public static ClusterRecord arrived(ClusterRecord record) {
    ClusterRecord next = record;
    for (RuntimeConstraint move : record.constraints()) {
      Assignment now = record.group(move.group());
      String owner = now.owner();
      if (owner != null
          && now.phase() instanceof Phase.Settled
          && (move.isOn(owner)
              ? move.kind() == Kind.MOVE
              : move.kind() == Kind.AWAY && !now.isOnProbation())) {
        var preference =
            RuntimeConstraint.withoutRequester(move.group(), owner, Kind.PREFER, move.until());
        next = RuntimeConstraints.add(RuntimeConstraints.remove(next, move::equals), preference);
      }
    }
    return next;
  }

  /** Returns the manual move that sends a group to a node, or null. */
  static @Nullable RuntimeConstraint towards(ClusterRecord record, String group, String node) {
    return record.constraints().stream()
        .filter(constraint -> constraint.group().equals(group) && constraint.isOn(node))
        .filter(constraint -> constraint.kind() == Kind.PREFER || constraint.kind() == Kind.MOVE)
        .findFirst()
        .orElse(null);
  }
}
