package dev.handoff.controller.decision;

import dev.handoff.controller.liveness.Verdict;
import dev.handoff.controller.placement.Placement;
import dev.handoff.controller.placement.PlacementResult.UnitPlacement;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OperatorConstraint;
import dev.handoff.controller.record.OperatorConstraint.Kind;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What operators' moves mean for placement. A move that cannot be fulfilled at the moment holds and
 * stops nothing: it is as if it had not been asked for, until it can.
 */
final class Moves {

  private Moves() {}

  /**
   * The record with those wishes only that placement is to follow now: what has run out is gone, a
   * move whose node cannot have the group is an ordinary preference, and a move away that would
   * stop the group is left out.
   */
  static ClusterRecord inForce(ClusterRecord record, Map<String, Verdict> verdicts, Instant now) {
    ClusterRecord candidate = withoutExpired(record, now);
    for (Optional<OperatorConstraint> vain = vain(candidate, verdicts, now);
        vain.isPresent();
        vain = vain(candidate, verdicts, now)) {
      candidate = without(candidate, vain.get());
    }
    return candidate;
  }

  /** The record without wishes whose time is over. */
  static ClusterRecord withoutExpired(ClusterRecord record, Instant now) {
    List<OperatorConstraint> left =
        record.constraints().stream().filter(constraint -> !constraint.isOver(now)).toList();
    return left.size() == record.constraints().size() ? record : record.withConstraints(left);
  }

  /** A move that placement, if it followed all of them, would not fulfil. */
  private static Optional<OperatorConstraint> vain(
      ClusterRecord record, Map<String, Verdict> verdicts, Instant now) {
    List<OperatorConstraint> pending =
        record.constraints().stream()
            .filter(constraint -> constraint.kind() == Kind.AWAY || isUnderWay(record, constraint))
            .toList();
    if (pending.isEmpty()) {
      return Optional.empty();
    }
    var placed = Placement.place(PlacementInput.of(record, verdicts, now));
    return pending.stream()
        .filter(constraint ->
            !placed.unit(constraint.group()).map(unit -> fulfils(unit, constraint)).orElse(false))
        .findFirst();
  }

  private static boolean fulfils(UnitPlacement unit, OperatorConstraint constraint) {
    boolean there = unit.node().filter(constraint.node()::equals).isPresent();
    return unit.complete() && there == (constraint.kind() == Kind.MOVE);
  }

  private static ClusterRecord without(ClusterRecord record, OperatorConstraint vain) {
    List<OperatorConstraint> left = new ArrayList<>(record.constraints());
    left.remove(vain);
    if (vain.kind() == Kind.MOVE) {
      left.add(vain.as(Kind.PREFER));
    }
    return record.withConstraints(left);
  }

  /** Groups whose stickiness does not hold them: those that are moved, and what goes along. */
  static Set<String> released(ClusterRecord record) {
    Set<String> released = new HashSet<>();
    record.constraints().stream()
        .filter(constraint -> isUnderWay(record, constraint))
        .forEach(constraint -> released.add(constraint.group()));
    boolean grown = !released.isEmpty();
    while (grown) {
      grown = false;
      for (Constraint constraint : record.spec().constraints()) {
        if (constraint instanceof Constraint.Colocation pair && pair.score().isInfinity()) {
          String one = groupOf(record, pair.group());
          String other = groupOf(record, pair.with());
          grown |= released.contains(one) && released.add(other);
          grown |= released.contains(other) && released.add(one);
        }
      }
    }
    return released;
  }

  private static String groupOf(ClusterRecord record, String groupOrResource) {
    return record.spec().groupOf(groupOrResource).map(GroupSpec::name).orElse(groupOrResource);
  }

  private static boolean isUnderWay(ClusterRecord record, OperatorConstraint constraint) {
    return constraint.kind() == Kind.MOVE
        && !constraint.node().equals(record.group(constraint.group()).owner());
  }

  /** The wishes, where those that their group has fulfilled by now are ordinary preferences. */
  static List<OperatorConstraint> arrived(
      List<OperatorConstraint> constraints, Map<String, Assignment> groups) {
    return constraints.stream()
        .map(constraint ->
            arrived(constraint, groups.getOrDefault(constraint.group(), Assignment.NONE)))
        .toList();
  }

  private static OperatorConstraint arrived(OperatorConstraint constraint, Assignment assignment) {
    String owner = assignment.owner();
    if (owner == null || !(assignment.phase() instanceof Phase.Settled)) {
      return constraint;
    }
    return switch (constraint.kind()) {
      case MOVE -> constraint.isOn(owner) ? constraint.as(Kind.PREFER) : constraint;
      case AWAY ->
          constraint.isOn(owner)
              ? constraint
              : new OperatorConstraint(constraint.group(), owner, Kind.PREFER, constraint.until());
      case PREFER, BAN, START_FAILED -> constraint;
    };
  }

  /** The operator's wish that brings a group to a node, if one does. */
  static @Nullable OperatorConstraint towards(ClusterRecord record, String group, String node) {
    return record.constraints().stream()
        .filter(constraint -> constraint.group().equals(group) && constraint.isOn(node))
        .filter(constraint -> constraint.kind() == Kind.PREFER || constraint.kind() == Kind.MOVE)
        .findFirst()
        .orElse(null);
  }
}
