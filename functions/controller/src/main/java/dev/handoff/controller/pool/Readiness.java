package dev.handoff.controller.pool;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.pool.Readiness.NotReadyReason.Kind;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Fallback;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.selection.IneligibilityReasons;
import dev.handoff.controller.selection.PlacementInput;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.placement.AttributeCondition;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Term;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides when a pool's lifecycle hooks may be completed: whether a new member is ready to take
 * over, and whether an old member is drained and may be terminated.
 */
public final class Readiness {
  /**
   * How long a new member must have been up before it counts as ready despite earlier failures, or
   * despite not yet having shown that it can run its groups.
   */
  private static final Duration MIN_UPTIME = Duration.ofMinutes(1);

  private final ClusterRecord record;
  private final ClusterLiveness liveness;
  private final Instant now;

  /** The reason why a new member is not ready, so that its launch hook cannot be completed yet. */
  public record NotReadyReason(String detail, Kind kind) {

    /** The severity of the reason, ordered from the mildest to the worst. */
    public enum Kind {
      /** The member is up, and counts as ready once it has stayed up for a minute. */
      JUST_UP,
      /** The problem may resolve itself, for example if a service is still starting. */
      TEMPORARY,
      /** The problem will not resolve itself, so the alert is sent immediately. */
      PERMANENT
    }
  }

  public Readiness(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    this.record = record;
    this.liveness = liveness;
    this.now = now;
  }

  /**
   * Returns whether every group has finished moving away from a node, or has its routes pointing to
   * their fallback NAT gateways.
   */
  public boolean isDrained(String node) {
    return record.spec().groups().stream()
        .map(group -> record.group(group.name()))
        .allMatch(group -> hasGroupLeftNode(group, node));
  }

  /**
   * Returns whether a group no longer needs a node. The previous owner is needed until the handover
   * is complete, because the group returns to it if the new owner fails to start.
   */
  private static boolean hasGroupLeftNode(Assignment group, String node) {
    Fallback fallback = group.fallback();
    Phase.Handover handover = group.phase().handoverUnderWay();
    return fallback != null
        ? fallback.state() == Fallback.State.ARRIVED
        : !node.equals(group.owner())
            && !group.holders().containsKey(node)
            && (handover == null || !node.equals(handover.from()));
  }

  /**
   * Returns why a member's launch hook cannot be completed yet, or empty if the member is ready.
   *
   * <p>If the hook waits too long, Auto Scaling abandons the instance, and the replacement would
   * often have the same problem. This check is therefore stricter than placement only during the
   * member's first minute of uptime, and a member that already serves a group is always ready.
   */
  public Optional<NotReadyReason> findNotReadyReason(String node) {
    if (!(liveness.verdictOf(node) instanceof LivenessVerdict.Alive(Beat beat, _))) {
      return temporaryNotReadyReason(
          IneligibilityReasons.describeUnavailability(liveness.verdictOf(node))
              .orElse("its heartbeats are late"));
    }
    if (servesAnyGroup(beat)) {
      return Optional.empty();
    }
    Optional<NotReadyReason> obstacle = findWorstPlacementObstacle(record, beat);
    if (findWorstPlacementObstacle(withoutStartupFailures(record, node), beat).isPresent()) {
      return obstacle.map(reason ->
          hasRetryableFailure(node) ? new NotReadyReason(reason.detail(), Kind.TEMPORARY) : reason);
    }
    return obstacle
        .map(NotReadyReason::detail)
        .or(() -> whyReadinessIsUnconfirmed(beat))
        .filter(_ -> !hasBeenUpForAMinute(node))
        .map(detail -> new NotReadyReason(detail, Kind.JUST_UP));
  }

  /**
   * Returns the record with a new member's startup failures forgiven, so that they do not exclude
   * the node until the {@code failure-timeout} expires.
   *
   * <p>This resets the fail-counts of the services that the beacon restarts by itself. It also
   * removes the bans for failed starts, because the member may only have missed its start order
   * while it was cut off. A group's start that really failed remains in the service's fail-count.
   */
  static ClusterRecord withoutStartupFailures(ClusterRecord record, String node) {
    Map<String, Failures> failures = new TreeMap<>(record.node(node).failures());
    failures.replaceAll((service, serviceFailures) ->
        isRestartedByBeacon(record, service, serviceFailures)
            ? serviceFailures.withAllForgiven()
            : serviceFailures);
    ClusterRecord forgiven =
        RuntimeConstraints.remove(record, constraint -> constraint.isFailedStartOn(node));
    return failures.isEmpty()
        ? forgiven
        : forgiven.withNode(node, record.node(node).withFailures(failures));
  }

  private static boolean isRestartedByBeacon(
      ClusterRecord record, String service, Failures failures) {
    return failures.onFail() == null
        && record.spec().groups().stream()
            .flatMap(group -> group.services().stream())
            .anyMatch(
                each -> each.name().equals(service) && each.runs() == Service.Runs.EVERYWHERE);
  }

  /**
   * Returns whether a service that the beacon restarts has failed on a node, but has had fewer than
   * two failed starts. The beacon will retry, so no alert is due yet.
   */
  private boolean hasRetryableFailure(String node) {
    return record.node(node).failures().entrySet().stream()
        .anyMatch(entry ->
            isRestartedByBeacon(record, entry.getKey(), entry.getValue())
                && entry.getValue().count() > 0
                && entry.getValue().reported() < 2 * ResourceReport.FATAL);
  }

  private boolean hasBeenUpForAMinute(String node) {
    PoolMember member = record.members().get(node);
    Instant since = member == null ? null : member.upSince();
    return since != null
        && !now.isBefore(since.plus(MIN_UPTIME))
        && record.node(node).failures().values().stream()
            .noneMatch(failures -> failures.isRecent(now));
  }

  private boolean servesAnyGroup(Beat beat) {
    return record.spec().groups().stream()
        .map(GroupSpec::name)
        .filter(group -> beat.node().equals(record.group(group).owner()))
        .flatMap(group -> beat.group(group).stream())
        .anyMatch(report -> report.progress() == Progress.ACTIVE);
  }

  /**
   * Returns the most severe reason why placement would not give the member one of the groups that
   * the spec allows on it, or empty if there is no such reason.
   */
  private Optional<NotReadyReason> findWorstPlacementObstacle(
      ClusterRecord assumedRecord, Beat beat) {
    boolean isStillApplyingSpec =
        assumedRecord.node(beat.node()).formerPlans() != null || beat.beacon().measuring();
    PlacementProblem problem = PlacementInput.of(assumedRecord, liveness, now);
    return groupsAllowedOnNode(problem, beat.node())
        .flatMap(group ->
            Stream.concat(
                new Eligibility(assumedRecord, group, beat)
                    .obstacles().stream()
                        .filter(found -> found.kind() != Obstacle.Kind.INTENDED)
                        .map(found ->
                            new NotReadyReason(
                                found.reason(),
                                found.isLasting() ? Kind.PERMANENT : Kind.TEMPORARY)),
                scoreTermsThatBanNode(problem, group, beat.node()).stream()
                    .filter(Term.RuleHolds.class::isInstance)
                    .map(rule -> new NotReadyReason("rule " + rule.describe(), Kind.TEMPORARY))))
        .max(Comparator.comparing(NotReadyReason::kind))
        .filter(reason -> reason.kind() == Kind.PERMANENT || !isStillApplyingSpec)
        .or(() ->
            isStillApplyingSpec
                ? temporaryNotReadyReason("it has not taken up the spec yet")
                : Optional.empty());
  }

  private Optional<String> whyReadinessIsUnconfirmed(Beat beat) {
    return groupsAllowedOnNode(PlacementInput.of(record, liveness, now), beat.node())
        .flatMap(
            group -> new Eligibility(record, group, beat).whyReadinessIsUnconfirmed(now).stream())
        .findFirst();
  }

  /** Returns the managed groups that the spec allows to run on a node. */
  private Stream<GroupSpec> groupsAllowedOnNode(PlacementProblem problem, String node) {
    return record.spec().groups().stream()
        .filter(GroupSpec::isManaged)
        .filter(group ->
            scoreTermsThatBanNode(problem, group, node).stream()
                .noneMatch(this::isExclusionByConfiguration));
  }

  private static Optional<NotReadyReason> temporaryNotReadyReason(String detail) {
    return Optional.of(new NotReadyReason(detail, Kind.TEMPORARY));
  }

  private static List<Term> scoreTermsThatBanNode(
      PlacementProblem problem, GroupSpec group, String node) {
    return Placement.explain(problem, group.name()).orElseThrow().members().stream()
        .flatMap(member -> member.nodes().stream())
        .filter(score -> score.node().equals(node))
        .flatMap(score -> score.terms().stream())
        .filter(term -> term.score().isMinusInfinity())
        .toList();
  }

  /**
   * Returns whether a placement term excludes a node by configuration alone, regardless of the
   * node's health. A rule that tests a probe does not count.
   */
  private boolean isExclusionByConfiguration(Term term) {
    return term instanceof Term.NotNamed
        || (term instanceof Term.RuleHolds rule
            && AttributeCondition.allIn(rule.constraint().rule())
                .noneMatch(test ->
                    record.spec().probes().stream()
                        .anyMatch(probe -> probe.name().equals(test.attribute()))));
  }
}
