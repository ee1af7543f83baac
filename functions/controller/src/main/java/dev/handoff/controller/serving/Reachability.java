package dev.handoff.controller.serving;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Fitness;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Instant;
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
 * <p>A failure counts once the check has passed on any owner, so it also confirms each handover. It
 * is a finding about one owner, made by another node, and ends when either of them is gone. It
 * moves the group if the check has passed on the present owner, or if a switchover can be taken
 * back.
 */
public record Reachability(
    ClusterRecord record, GroupSpec group, Map<String, LivenessVerdict> verdicts, Instant now) {

  /**
   * Returns the record with the checks that have passed, and with the move that a failure asks for.
   */
  public static ClusterRecord update(
      ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      next = new Reachability(next, group, verdicts, now).withTimeOfFailure();
      next = new Reachability(next, group, verdicts, now).updated();
    }
    return next;
  }

  /**
   * Whether a group's check, as the spec has it now, has ever passed with this node as the owner.
   */
  public static boolean hasPassed(ClusterRecord record, GroupSpec group, String node) {
    OutsideCheck check = group.outside();
    return check != null && check.id().equals(record.node(node).fitness(group.name()).reachedBy());
  }

  /**
   * Whether a node reports that a group's shared address no longer answers, and that is news.
   * Something else may have moved that address.
   */
  public static boolean isInDoubt(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings, Instant now) {
    String owner = record.group(group.name()).owner();
    return owner != null
        && group.sharedAddress().isPresent()
        && hasPassed(record, group, owner)
        && !hasLasted(record, group, owner, now)
        && readings.values().stream()
            .anyMatch(reading ->
                reading instanceof NodeReading.Heard(Beat beat, _)
                    && beat.outside(group, owner).filter(r -> !r.passes()).isPresent());
  }

  /**
   * Returns whether the check has failed for a beat timeout. By then an owner that has died is
   * known to be unreachable, and its failover says more.
   */
  private static boolean hasLasted(
      ClusterRecord record, GroupSpec group, String owner, Instant now) {
    Instant since = record.node(owner).fitness(group.name()).unreachedSince();
    return since != null && !now.isBefore(since.plus(record.spec().beat().timeout()));
  }

  private ClusterRecord withTimeOfFailure() {
    ClusterRecord next = record;
    for (NodeSpec node : record.spec().nodes()) {
      NodeRecord known = record.node(node.name());
      Fitness fitness = known.fitness(group.name());
      boolean fails = node.name().equals(assignment().owner()) && failure().isPresent();
      if (fails != (fitness.unreachedSince() != null)) {
        Fitness noted = fitness.withUnreachedSince(fails ? now : null);
        next = next.withNode(node.name(), known.withFitness(group.name(), noted));
      }
    }
    return next;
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
      Fitness reached = node.fitness(group.name()).withPassOf(check.id());
      return withoutMark(owner::equals).withNode(owner, node.withFitness(group.name(), reached));
    }
    boolean blamed =
        check.onFail() == OutsideCheck.OnFail.MOVE
            && finding().isPresent()
            && (hasPassed(record, group, owner) || mayReturnFrom(owner));
    // The group has had to return to a node that it left long ago, and that serves well now. When
    // the only other node comes back, the old mark would move the group before any check has run.
    if (!blamed) {
      return assignment().isMovingAhead() ? record : withoutMark(owner::equals);
    }
    // If the group has left a node for this reason already, the fault is probably not the owner's.
    boolean moves = record.constraints().stream().noneMatch(this::isMark);
    var mark = new RuntimeConstraint(group.name(), owner, RuntimeConstraint.Kind.NOT_REACHED, null);
    return moves
        ? record.withConstraints(Stream.concat(withoutMovesTo(owner), Stream.of(mark)).toList())
        : record;
  }

  /** An operator's move that has failed is withdrawn, or a cleanup would repeat it. */
  private Stream<RuntimeConstraint> withoutMovesTo(String owner) {
    return record.constraints().stream()
        .filter(c -> !(c.kind().isMove() && c.group().equals(group.name()) && c.isOn(owner)));
  }

  /**
   * Returns whether a group may go back to the node from which a switchover brought it. For
   * example, a switchover has taken the group to a node whose firewall drops clients. It goes back,
   * unless it was sent away from the former owner for a reason that still holds. A drain is no
   * obstacle for placement, which would rather use a draining node than none.
   */
  private boolean mayReturnFrom(String owner) {
    String former = record.node(owner).fitness(group.name()).cameFrom();
    return former != null
        && hasPassed(record, group, former)
        && record.noticeOf(former) == null
        && verdicts.get(former) instanceof LivenessVerdict.Alive alive
        && new Eligibility(record, group, alive.beat()).obstacles().isEmpty();
  }

  /**
   * Returns how the check fails, once that has lasted for {@code beat.timeout}; otherwise empty.
   */
  public Optional<String> finding() {
    String owner = assignment().owner();
    return owner != null && hasLasted(record, group, owner, now) ? failure() : Optional.empty();
  }

  /** Returns whether the group has a check that has not passed on any owner yet. */
  public boolean isUnproven() {
    return group.outside() != null && !hasEverPassed();
  }

  /** Returns how a check that has never passed fails now; otherwise empty. */
  public Optional<String> unprovenFailure() {
    return isUnproven() ? reportedFailure() : Optional.empty();
  }

  private boolean hasEverPassed() {
    return record.spec().nodes().stream().anyMatch(node -> hasPassed(record, group, node.name()));
  }

  /**
   * Returns whether the check passes on the owner. One node that gets through is enough. The others
   * may have a fault of their own.
   */
  private boolean passes() {
    return reports().values().stream().anyMatch(OutsideReport::passes);
  }

  private Optional<String> failure() {
    return hasEverPassed() ? reportedFailure() : Optional.empty();
  }

  private Optional<String> reportedFailure() {
    if (passes()) {
      return Optional.empty();
    }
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

  /**
   * Returns whether the owner knows of no failure. A failure that the owner knows of is handled,
   * and alerted, as a failure of its service.
   */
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
    List<RuntimeConstraint> left =
        record.constraints().stream().filter(c -> !(isMark(c) && node.test(c.node()))).toList();
    return left.size() == record.constraints().size() ? record : record.withConstraints(left);
  }

  private boolean isMark(RuntimeConstraint constraint) {
    return constraint.kind() == RuntimeConstraint.Kind.NOT_REACHED
        && constraint.group().equals(group.name());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
