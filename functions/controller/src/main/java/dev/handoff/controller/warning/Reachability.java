package dev.handoff.controller.warning;

import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.OperatorConstraint;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Standing;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.Warning;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges what the other nodes have found with the {@link OutsideCheck} of one group.
 *
 * <p>A failure is alerted once the check has passed on any owner, so it also confirms each
 * handover. It moves the group only if it has passed on the present owner.
 */
public record Reachability(
    ClusterRecord record, GroupSpec group, Map<String, LivenessVerdict> verdicts) {

  /**
   * Returns the record with the checks that have passed, and with the move that a failure asks for.
   */
  public static ClusterRecord update(ClusterRecord record, Map<String, LivenessVerdict> verdicts) {
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      next = new Reachability(next, group, verdicts).updated();
    }
    return next;
  }

  /**
   * Whether a group's check, as the spec has it now, has ever passed with this node as the owner.
   */
  public static boolean hasPassed(ClusterRecord record, GroupSpec group, String node) {
    OutsideCheck check = group.outside();
    return check != null && check.id().equals(record.node(node).standing(group.name()).reachedBy());
  }

  /**
   * Whether a node reports that a group's shared address no longer answers, and nobody has been
   * told yet. Something else may have moved that address.
   */
  public static boolean isInDoubt(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    String owner = record.group(group.name()).owner();
    return owner != null
        && group.sharedAddress().isPresent()
        && hasPassed(record, group, owner)
        && ActiveWarning.raised(record, Warning.Kind.NOT_REACHED, group.name()).isEmpty()
        && readings.values().stream()
            .anyMatch(reading ->
                reading instanceof NodeReading.Heard(Beat beat, _)
                    && beat.outside(group, owner).filter(r -> !r.passes()).isPresent());
  }

  private ClusterRecord updated() {
    OutsideCheck check = group.outside();
    String owner = assignment().owner();
    if (check == null) {
      return withoutMark(_ -> true);
    }
    if (owner == null) {
      return record;
    }
    if (passes()) {
      NodeRecord node = record.node(owner);
      Standing reached = node.standing(group.name()).reachedBy(check.id());
      return withoutMark(owner::equals).withNode(owner, node.withStanding(group.name(), reached));
    }
    boolean blamed =
        check.onFail() == OutsideCheck.OnFail.MOVE
            && alerted().isPresent()
            && failure().isPresent()
            && hasPassed(record, group, owner);
    // The group has had to return to a node that it left long ago, and that serves well now. When
    // the only other node comes back, the old mark would move the group before any check has run.
    if (!blamed) {
      return assignment().isMovingAhead() ? record : withoutMark(owner::equals);
    }
    // If the group has left a node for this reason already, the fault is probably not the owner's.
    boolean moves = record.constraints().stream().noneMatch(this::isMark);
    var mark =
        new OperatorConstraint(group.name(), owner, OperatorConstraint.Kind.NOT_REACHED, null);
    return moves
        ? record.withConstraints(
            Stream.concat(record.constraints().stream(), Stream.of(mark)).toList())
        : record;
  }

  /** Returns the condition, if it holds now. Once alerted, it lasts until the check passes. */
  Optional<Warning> condition() {
    if (group.outside() == null || !hasEverPassed() || passes()) {
      return Optional.empty();
    }
    return failure()
        .map(detail -> new Warning(Warning.Kind.NOT_REACHED, group.name(), null, null, detail))
        .or(this::alerted);
  }

  private Optional<Warning> alerted() {
    return ActiveWarning.raised(record, Warning.Kind.NOT_REACHED, group.name())
        .map(ActiveWarning::warning);
  }

  private boolean hasEverPassed() {
    return record.spec().nodes().stream().anyMatch(node -> hasPassed(record, group, node.name()));
  }

  /** One node that gets through is enough. The others may have a fault of their own. */
  private boolean passes() {
    return reports().values().stream().anyMatch(OutsideReport::passes);
  }

  private Optional<String> failure() {
    return reports().entrySet().stream()
        .filter(report -> !report.getValue().passes() && ownerReportsHealthy())
        .map(report ->
            "%s reports that it runs, but %s finds: %s"
                .formatted(
                    assignment().owner(),
                    report.getKey(),
                    Objects.requireNonNull(report.getValue().failure()).detail()))
        .findFirst();
  }

  /** A failure that the owner knows of is handled, and alerted, as a failure of its service. */
  private boolean ownerReportsHealthy() {
    return !record.maintenance()
        && verdicts.get(assignment().owner()) instanceof LivenessVerdict.Alive alive
        && alive
            .beat()
            .group(group.name())
            .filter(report -> report.progress() == Progress.ACTIVE)
            .isPresent();
  }

  /** Returns the current reports about the owner of a settled group, by the node that made them. */
  private Map<String, OutsideReport> reports() {
    Map<String, OutsideReport> reports = new TreeMap<>();
    OutsideCheck check = group.outside();
    String owner = assignment().owner();
    if (check == null || owner == null || !(assignment().phase() instanceof Phase.Settled)) {
      return reports;
    }
    verdicts.forEach((node, verdict) -> {
      // A node in failsafe is alive, but its beat is old.
      if (!node.equals(owner)
          && verdict instanceof LivenessVerdict.Alive alive
          && alive.heardBy() == null) {
        alive
            .beat()
            .outside(group, owner)
            .filter(report ->
                report.epoch() == assignment().epoch() && report.check().equals(check.id()))
            .ifPresent(report -> reports.put(node, report));
      }
    });
    return reports;
  }

  private ClusterRecord withoutMark(Predicate<String> node) {
    List<OperatorConstraint> left =
        record.constraints().stream().filter(c -> !(isMark(c) && node.test(c.node()))).toList();
    return left.size() == record.constraints().size() ? record : record.withConstraints(left);
  }

  private boolean isMark(OperatorConstraint constraint) {
    return constraint.kind() == OperatorConstraint.Kind.NOT_REACHED
        && constraint.group().equals(group.name());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
