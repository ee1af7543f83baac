package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies manual moves to placement. A move that cannot be fulfilled now blocks and stops nothing:
 * it has no effect until it can be fulfilled.
 */
public final class Moves {

  private Moves() {}

  /**
   * Returns the record with the operator constraints that placement must follow now. Expired ones
   * are removed. A move to a node that cannot run the group becomes a preference. A move away that
   * would stop the group is omitted, and so are a refusal by the cloud, the drain of a node, and
   * the ban of a backup that is not reached.
   */
  static ClusterRecord inForce(
      ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {
    ClusterRecord candidate = withUnreachedBackups(withDrains(withoutExpired(record, now)));
    for (Optional<RuntimeConstraint> unsatisfiable = unsatisfiable(candidate, verdicts, now);
        unsatisfiable.isPresent();
        unsatisfiable = unsatisfiable(candidate, verdicts, now)) {
      candidate = without(candidate, unsatisfiable.get());
    }
    return candidate;
  }

  /**
   * Returns the record with a constraint for each group and each node that has a notice. If all
   * nodes have one, the first constraint gives way: that of the weakest notice, and among equals
   * the owner's.
   */
  private static ClusterRecord withDrains(ClusterRecord record) {
    List<RuntimeConstraint> all = new ArrayList<>();
    for (Notice notice : Notice.values()) {
      for (GroupSpec group : record.spec().groups()) {
        String owner = record.group(group.name()).owner();
        record.members().keySet().stream()
            .filter(node -> record.noticeOf(node) == notice && group.isManaged())
            .sorted(Comparator.comparing(node -> !node.equals(owner)))
            .forEach(node -> all.add(new RuntimeConstraint(group.name(), node, Kind.DRAIN, null)));
      }
    }
    record.constraints().stream().filter(c -> c.kind() != Kind.DRAIN).forEach(all::add);
    return record.withConstraints(all);
  }

  /** These constraints come first, so they are the first to give way: a drain goes ahead. */
  private static ClusterRecord withUnreachedBackups(ClusterRecord record) {
    return record.withConstraints(
        Stream.concat(unreachedBackups(record).stream(), record.constraints().stream())
            .distinct()
            .toList());
  }

  /** Returns a constraint for each backup that is not reached, unless its group is on the way. */
  static List<RuntimeConstraint> unreachedBackups(ClusterRecord record) {
    List<RuntimeConstraint> found = new ArrayList<>();
    record
        .nodes()
        .forEach((node, known) ->
            known
                .fitnessByGroup()
                .forEach((group, fitness) -> {
                  if (fitness.unreachedAsBackup().isPresent()
                      && record.spec().group(group).isPresent()
                      && !node.equals(record.group(group).destination())) {
                    found.add(new RuntimeConstraint(group, node, Kind.NOT_REACHED, null));
                  }
                }));
    return found;
  }

  /** Returns the record without expired operator constraints. */
  public static ClusterRecord withoutExpired(ClusterRecord record, Instant now) {
    List<RuntimeConstraint> left =
        record.constraints().stream().filter(constraint -> !constraint.isOver(now)).toList();
    return left.size() == record.constraints().size() ? record : record.withConstraints(left);
  }

  /** Finds a move that placement would not fulfil with all moves in force. */
  private static Optional<RuntimeConstraint> unsatisfiable(
      ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {
    List<RuntimeConstraint> pending =
        record.constraints().stream()
            .filter(constraint ->
                constraint.kind() == Kind.AWAY
                    || constraint.kind() == Kind.DRAIN
                    || constraint.kind() == Kind.ADDRESS_REFUSED
                    || constraint.kind() == Kind.NOT_REACHED
                    || isUnderWay(record, constraint))
            .toList();
    // A node whose service keeps failing may still serve at times. One without the address cannot.
    Function<Kind, PlacementProblem> problem =
        kind ->
            kind == Kind.ADDRESS_REFUSED
                ? LastResort.problem(record, verdicts, now)
                : PlacementInput.of(record, verdicts, now);
    Map<Kind, PlacementResult> placed = new EnumMap<>(Kind.class);
    return pending.stream()
        .filter(constraint ->
            !placed
                .computeIfAbsent(constraint.kind(), problem.andThen(Placement::place))
                .unit(constraint.group())
                .map(unit -> fulfils(record, unit, constraint))
                .orElse(false))
        .findFirst();
  }

  private static boolean fulfils(
      ClusterRecord record, UnitPlacement unit, RuntimeConstraint constraint) {
    boolean there = unit.node().filter(constraint.node()::equals).isPresent();
    if (constraint.kind() == Kind.ADDRESS_REFUSED || constraint.kind() == Kind.DRAIN) {
      List<String> stopped =
          unit.members().stream().filter(m -> m.node() == null).map(m -> m.member()).toList();
      return !there
          && RequiredResources.servesWithout(
              record.spec().group(unit.unit()).orElseThrow(), stopped);
    }
    return unit.complete() && there == (constraint.kind() == Kind.MOVE);
  }

  private static ClusterRecord without(ClusterRecord record, RuntimeConstraint unsatisfiable) {
    List<RuntimeConstraint> left = new ArrayList<>(record.constraints());
    left.remove(unsatisfiable);
    if (unsatisfiable.kind() == Kind.MOVE) {
      left.add(unsatisfiable.withKind(Kind.PREFER));
    }
    return record.withConstraints(left);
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

  /** Returns the constraints, with each fulfilled move changed to a preference. */
  public static List<RuntimeConstraint> arrived(
      List<RuntimeConstraint> constraints, Map<String, Assignment> groups) {
    return constraints.stream()
        .map(constraint ->
            arrived(constraint, groups.getOrDefault(constraint.group(), Assignment.NONE)))
        .toList();
  }

  private static RuntimeConstraint arrived(RuntimeConstraint constraint, Assignment assignment) {
    String owner = assignment.owner();
    if (owner == null || !(assignment.phase() instanceof Phase.Settled)) {
      return constraint;
    }
    return switch (constraint.kind()) {
      case MOVE -> constraint.isOn(owner) ? constraint.withKind(Kind.PREFER) : constraint;
      case AWAY ->
          constraint.isOn(owner)
              ? constraint
              : new RuntimeConstraint(constraint.group(), owner, Kind.PREFER, constraint.until());
      case PREFER, BAN, DRAIN, START_FAILED, ADDRESS_REFUSED, NOT_REACHED, KEPT -> constraint;
    };
  }

  /** Returns the operator constraint that moves a group to a node, or null. */
  static @Nullable RuntimeConstraint towards(ClusterRecord record, String group, String node) {
    return record.constraints().stream()
        .filter(constraint -> constraint.group().equals(group) && constraint.isOn(node))
        .filter(constraint -> constraint.kind() == Kind.PREFER || constraint.kind() == Kind.MOVE)
        .findFirst()
        .orElse(null);
  }
}
