package dev.handoff.controller.pool;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.pool.Readiness.Lack.Kind;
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

/** Decides when a pool may go on: whether a new member could take over, and an old one may go. */
public final class Readiness {
  /** How long a member must have been up before its failures and missing proofs are ignored. */
  private static final Duration MIN_UPTIME = Duration.ofMinutes(1);

  private final ClusterRecord record;
  private final ClusterLiveness liveness;
  private final Instant now;

  /** Why the launch hook of a member waits. */
  public record Lack(String detail, Kind kind) {

    /** From the mildest to the worst. */
    public enum Kind {
      /** The member is up now. That ends the wait once it has lasted for a minute. */
      JUST_UP,
      /** The obstacle may go away, as when a service is still starting. */
      PASSING,
      /** Waiting will not help. */
      LASTING
    }
  }

  public Readiness(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    this.record = record;
    this.liveness = liveness;
    this.now = now;
  }

  /** Whether each group of a node has settled elsewhere, or has left its routes to a gateway. */
  public boolean isDrained(String node) {
    return record.spec().groups().stream()
        .map(group -> record.group(group.name()))
        .allMatch(group -> hasLeft(group, node));
  }

  /**
   * Returns whether a group has no more need of a node. If the new owner does not start, the group
   * comes back. So the node waits for that start.
   */
  private static boolean hasLeft(Assignment group, String node) {
    Fallback fallback = group.fallback();
    Phase.Handover handover = group.phase().handoverUnderWay();
    return fallback != null
        ? fallback.state() == Fallback.State.ARRIVED
        : !node.equals(group.owner())
            && !group.holders().containsKey(node)
            && (handover == null || !node.equals(handover.from()));
  }

  /**
   * Returns why the launch hook of a member must wait; empty: it need not.
   *
   * <p>A hook that waits too long gets the machine abandoned, and its successor would often stumble
   * in the same way. So this is stricter than placement for one minute at most, and never for a
   * member that serves.
   */
  public Optional<Lack> lack(String node) {
    if (!(liveness.verdictOf(node) instanceof LivenessVerdict.Alive(Beat beat, _))) {
      return waiting(
          IneligibilityReasons.absence(liveness.verdictOf(node)).orElse("its heartbeats are late"));
    }
    if (serves(beat)) {
      return Optional.empty();
    }
    Optional<Lack> obstacle = obstacle(record, beat);
    if (obstacle(withoutFirstFailures(record, node), beat).isPresent()) {
      return obstacle.map(
          lack -> hasFailedOnce(node) ? new Lack(lack.detail(), Kind.PASSING) : lack);
    }
    return obstacle
        .map(Lack::detail)
        .or(() -> missingProof(beat))
        .filter(_ -> !hasBeenUpForAMinute(node))
        .map(detail -> new Lack(detail, Kind.JUST_UP));
  }

  /**
   * Returns the record with a member's failures forgiven, for the services that the beacon restarts
   * by itself. A first start that fails would otherwise bar the node for the failure-timeout. So
   * would a start that the member has only missed, because it was cut off when its order came. A
   * start that has really failed remains in its fail-count.
   */
  static ClusterRecord withoutFirstFailures(ClusterRecord record, String node) {
    Map<String, Failures> failures = new TreeMap<>(record.node(node).failures());
    failures.replaceAll(
        (service, known) -> isRetried(record, service, known) ? known.withAllForgiven() : known);
    ClusterRecord forgiven = RuntimeConstraints.remove(record, mark -> mark.isFailedStartOn(node));
    return failures.isEmpty()
        ? forgiven
        : forgiven.withNode(node, record.node(node).withFailures(failures));
  }

  private static boolean isRetried(ClusterRecord record, String service, Failures failures) {
    return failures.onFail() == null
        && record.spec().groups().stream()
            .flatMap(group -> group.services().stream())
            .anyMatch(
                each -> each.name().equals(service) && each.runs() == Service.Runs.EVERYWHERE);
  }

  /**
   * Returns whether a service has failed on a node, but not at two starts. The beacon tries again,
   * so the first failed start is no reason for an alert yet.
   */
  private boolean hasFailedOnce(String node) {
    return record.node(node).failures().entrySet().stream()
        .anyMatch(known ->
            isRetried(record, known.getKey(), known.getValue())
                && known.getValue().count() > 0
                && known.getValue().reported() < 2 * ResourceReport.FATAL);
  }

  private boolean hasBeenUpForAMinute(String node) {
    PoolMember member = record.members().get(node);
    Instant since = member == null ? null : member.upSince();
    return since != null
        && !now.isBefore(since.plus(MIN_UPTIME))
        && record.node(node).failures().values().stream().noneMatch(known -> known.isRecent(now));
  }

  private boolean serves(Beat beat) {
    return record.spec().groups().stream()
        .map(GroupSpec::name)
        .filter(group -> beat.node().equals(record.group(group).owner()))
        .flatMap(group -> beat.group(group).stream())
        .anyMatch(report -> report.progress() == Progress.ACTIVE);
  }

  /** Returns the worst reason why placement would not give the member a group that it should. */
  private Optional<Lack> obstacle(ClusterRecord assumed, Beat beat) {
    boolean behind = assumed.node(beat.node()).formerPlans() != null || beat.beacon().measuring();
    PlacementProblem problem = PlacementInput.of(assumed, liveness, now);
    return groupsOf(problem, beat.node())
        .flatMap(group ->
            Stream.concat(
                new Eligibility(assumed, group, beat)
                    .obstacles().stream()
                        .filter(found -> found.kind() != Obstacle.Kind.INTENDED)
                        .map(found ->
                            new Lack(
                                found.reason(), found.isLasting() ? Kind.LASTING : Kind.PASSING)),
                exclusions(problem, group, beat.node()).stream()
                    .filter(Term.RuleHolds.class::isInstance)
                    .map(rule -> new Lack("rule " + rule.describe(), Kind.PASSING))))
        .max(Comparator.comparing(Lack::kind))
        .filter(lack -> lack.kind() == Kind.LASTING || !behind)
        .or(() -> behind ? waiting("it has not taken up the spec yet") : Optional.empty());
  }

  private Optional<String> missingProof(Beat beat) {
    return groupsOf(PlacementInput.of(record, liveness, now), beat.node())
        .flatMap(group -> new Eligibility(record, group, beat).missingProof(now).stream())
        .findFirst();
  }

  /** Returns the groups that the spec allows a node. */
  private Stream<GroupSpec> groupsOf(PlacementProblem problem, String node) {
    return record.spec().groups().stream()
        .filter(GroupSpec::isManaged)
        .filter(group -> exclusions(problem, group, node).stream().noneMatch(this::isIntended));
  }

  private static Optional<Lack> waiting(String detail) {
    return Optional.of(new Lack(detail, Kind.PASSING));
  }

  private static List<Term> exclusions(PlacementProblem problem, GroupSpec group, String node) {
    return Placement.explain(problem, group.name()).orElseThrow().members().stream()
        .flatMap(member -> member.nodes().stream())
        .filter(score -> score.node().equals(node))
        .flatMap(score -> score.terms().stream())
        .filter(term -> term.score().isMinusInfinity())
        .toList();
  }

  /** Whether the spec keeps the group off the node, however healthy that is. */
  private boolean isIntended(Term term) {
    return term instanceof Term.NotNamed
        || (term instanceof Term.RuleHolds rule
            && AttributeCondition.in(rule.constraint().rule())
                .noneMatch(test ->
                    record.spec().probes().stream()
                        .anyMatch(probe -> probe.name().equals(test.attribute()))));
  }
}
