package dev.handoff.controller.selection;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.NodeStatusUpdate;
import dev.handoff.controller.liveness.OutsideCheckUpdate;
import dev.handoff.controller.liveness.Primaries;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.placement.Explanation;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.PlacementResult;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import dev.handoff.placement.Term;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows where the groups of a cluster belong, and why: the placement that a decision would compute
 * from the same evidence, or from a hypothetical record.
 */
public final class PlacementPreview {

  private final ClusterLiveness liveness;
  private final Instant now;
  private final Placed wanted;
  private final ClusterRecord record;
  private final PlacementProblem problem;
  private final PlacementResult placed;

  /** By group; empty until one is needed. One run of placement explains them all. */
  private final Map<String, Explanation> explanations = new HashMap<>();

  /** The previews in which only one node is left, by that node; empty until one is needed. */
  private final Map<String, PlacementPreview> withOneNode = new HashMap<>();

  /** Runs placement on a record that knows these verdicts already. */
  public PlacementPreview(ClusterRecord asked, ClusterLiveness liveness, Instant now) {
    this.liveness = liveness;
    this.now = now;
    this.wanted = Placed.of(asked, liveness, now);
    this.record = wanted.inForce();
    this.problem = wanted.problem();
    this.placed = wanted.result();
  }

  /** Returns the preview of the current state. */
  public static PlacementPreview of(Evidence evidence) {
    ClusterLiveness liveness = Liveness.judge(evidence);
    return updated(evidence.record(), liveness, evidence.now());
  }

  private static PlacementPreview updated(
      ClusterRecord stored, ClusterLiveness liveness, Instant now) {
    ClusterRecord record = NodeStatusUpdate.apply(stored, liveness, now);
    return new PlacementPreview(OutsideCheckUpdate.update(record, liveness, now), liveness, now);
  }

  /** Returns why placement cannot finish in bounded time; empty if it can. */
  public static Optional<String> obstacle(Evidence evidence) {
    ClusterLiveness liveness = Liveness.judge(evidence);
    return Placement.obstacle(PlacementInput.of(evidence.record(), liveness, evidence.now()));
  }

  /** Returns the preview for another record of the same cluster, with the same nodes. */
  public PlacementPreview with(ClusterRecord other) {
    return updated(other, liveness, now);
  }

  /** Returns the record with only the operator constraints that apply now. */
  public ClusterRecord record() {
    return record;
  }

  /** Returns the input of placement. */
  public PlacementProblem problem() {
    return problem;
  }

  /** Whether anything is known of any node; if not, nothing may be concluded. */
  public boolean isKnown() {
    return !liveness.verdicts().stream().allMatch(LivenessVerdict.Unreadable.class::isInstance);
  }

  /** Returns the best node that may run the whole group. */
  public Optional<String> node(String group) {
    return placed.unit(group).filter(UnitPlacement::complete).flatMap(UnitPlacement::node);
  }

  /** Returns the node that may run all that a group requires, if not its optional resources. */
  public Optional<String> server(GroupSpec group) {
    return placed
        .unit(group.name())
        .filter(unit ->
            unit.members().stream().allMatch(m -> m.node() != null || !group.requires(m.member())))
        .flatMap(UnitPlacement::node);
  }

  /**
   * Returns why a group that serves does not move to {@link #node} yet; empty: nothing delays it.
   *
   * @throws java.util.NoSuchElementException if the spec has no such group
   */
  public Optional<String> awaitedAtGate(String group) {
    return new SwitchoverTargets(wanted.asked(), liveness, now)
        .awaited(wanted, record.spec().group(group).orElseThrow());
  }

  /** Returns the node of a group's resource, which may be all that runs of it; empty: none. */
  public Optional<String> nodeOfResource(String group, String resource) {
    return spared().result().unit(group).stream()
        .flatMap(unit -> unit.members().stream())
        .filter(member -> member.member().equals(resource))
        .flatMap(member -> Stream.ofNullable(member.node()))
        .findFirst();
  }

  /** Returns whether a group keeps running only because the move of another one is held back. */
  public boolean isSpared(String group) {
    return node(group).isEmpty()
        && spared().result().unit(group).filter(UnitPlacement::complete).isPresent();
  }

  private Placed spared() {
    return new SwitchoverTargets(wanted.asked(), liveness, now).sparingOthers(wanted);
  }

  /** Explains the placement of a group. */
  public Explanation explain(String group) {
    if (explanations.isEmpty()) {
      Placement.explain(problem).forEach(each -> explanations.put(each.unit(), each));
    }
    return Objects.requireNonNull(explanations.get(group), group);
  }

  /**
   * Returns whether a node that now runs no part of a group could run all of it. Failures do not
   * count against a node whose services pass now, because the last resort would choose it. A
   * replica is judged as if it had been elected.
   */
  public boolean couldTake(String group, String node) {
    if (unreached(group, node).isPresent()) {
      return false;
    }
    List<Probe> ordinary = record.spec().namedProbes().toList();
    if (ordinary.size() < record.spec().probes().size()) {
      ClusterRecord elected = wanted.asked().withSpec(wanted.asked().spec().withProbes(ordinary));
      return Primaries.of(record, record.spec().group(group).orElseThrow(), liveness)
              .filter(primaries -> primaries.cannotCheck(node))
              .isEmpty()
          && new PlacementPreview(elected, liveness, now).couldTake(group, node);
    }
    return isAllowed(group, node) || isAllowedOnceCleaned(group, node) || wouldFollow(group, node);
  }

  /**
   * Returns whether a colocated group would go to a node if no other one were left. For example,
   * mail must run beside web. That rules out the backup only until web fails over too.
   */
  private boolean wouldFollow(String group, String node) {
    return isOnlyHeldByColocation(group, node)
        && withOneNode.computeIfAbsent(node, this::withOnly).node(group).equals(Optional.of(node));
  }

  private PlacementPreview withOnly(String node) {
    ClusterRecord only = wanted.asked();
    for (String other : liveness.nodes()) {
      only = other.equals(node) ? only : only.withNode(other, only.node(other).withStandby(true));
    }
    return new PlacementPreview(only, liveness, now);
  }

  /**
   * Returns what every command says of a backup that only the last resort would choose; empty for
   * any other node. For example, its proxy has failed, and has run again for a minute.
   */
  public Optional<String> lastResort(String group, String node) {
    String owner = record.group(group).owner();
    if (owner == null
        || owner.equals(node)
        || record.spec().followedBy(group).isPresent()
        || unreached(group, node).isPresent()
        || isAllowed(group, node)
        || !isAllowedOnceCleaned(group, node)) {
      return Optional.empty();
    }
    boolean hasRival =
        record.spec().nodes().stream()
            .anyMatch(other -> !other.name().equals(owner) && isAllowed(group, other.name()));
    return Optional.of(
        "%1$s takes over if %2$s fails%3$s, and 'handoff cleanup %4$s %1$s' frees it for a switchover"
            .formatted(node, owner, hasRival ? " and no other node can" : "", group));
  }

  private boolean isAllowedOnceCleaned(String group, String node) {
    ClusterRecord asked = wanted.asked();
    GroupSpec spec = asked.spec().group(group).orElseThrow();
    ClusterRecord passed = LastResort.overlookingPassed(asked, spec, now);
    return asked.spec().keepsTrying()
        && LastResort.hasAMoveLeft(asked, spec, node)
        && !passed.equals(asked)
        && new PlacementPreview(passed, liveness, now).isAllowed(group, node);
  }

  /**
   * Returns how the outside check fails on a backup, once that counts. Placement still chooses such
   * a node if no other one can run the group.
   */
  public Optional<String> unreached(String group, String node) {
    return record.node(node).readiness(group).finding().map(OutsideResult.Finding::describe);
  }

  /**
   * Returns why a backup may not answer clients, although placement chooses it if no other node is
   * left; empty: nothing suggests that.
   */
  public Optional<String> whyMayNotAnswer(GroupSpec group, String node) {
    return unreached(group.name(), node)
        .or(() ->
            liveness
                .heartbeatOf(node)
                .flatMap(
                    beat -> new Eligibility(record, group, beat).describeFailingExternalService()));
  }

  /**
   * Returns whether the spec or a ban keeps a group off a node, so that no repair of the node would
   * let it run there. A rule that tests probes is about the node's health, and does not count.
   */
  public boolean isNotMeantFor(GroupSpec group, String node) {
    boolean failsProbe =
        liveness
            .heartbeatOf(node)
            .filter(new ProbeBans(record.spec(), group)::mayExclude)
            .isPresent();
    return exclusions(group.name(), node)
        .anyMatch(term ->
            switch (term) {
              case Term.Location at ->
                  at.constraint().origin() == PlacementConstraint.Origin.CONFIGURED
                      || at.constraint().origin() == PlacementConstraint.Origin.BAN;
              case Term.RuleHolds _ ->
                  absence(node).isEmpty()
                      && !failsProbe
                      && record.spec().followedBy(group.name()).isEmpty();
              default -> term instanceof Term.NotNamed;
            });
  }

  /** Returns whether nothing but the place of other groups keeps a group off a node. */
  public boolean isOnlyHeldByColocation(String group, String node) {
    List<Term> terms = exclusions(group, node).toList();
    return !terms.isEmpty()
        && terms.stream()
            .allMatch(term -> term instanceof Term.Follows || term instanceof Term.Pulled);
  }

  private Stream<Term> exclusions(String group, String node) {
    Explanation explanation = explain(group);
    return explanation.members().stream()
        .flatMap(member -> member.nodes().stream())
        .filter(score -> score.node().equals(node))
        .flatMap(score -> score.terms().stream())
        .filter(term ->
            term.score().isMinusInfinity() && !IneligibilityReasons.isWithin(explanation, term));
  }

  private boolean isAllowed(String group, String node) {
    return absence(node).isEmpty()
        && explain(group).whole().nodes().stream()
            .anyMatch(score -> score.node().equals(node) && !score.total().isMinusInfinity());
  }

  /** Returns {@link #lastResort} for each node that it applies to, in the order of the spec. */
  public List<String> lastResorts(String group) {
    return record.spec().nodes().stream()
        .flatMap(node -> lastResort(group, node.name()).stream())
        .toList();
  }

  /** Describes all that keeps a group off a node that was not chosen. */
  public List<String> obstacles(String group, String node) {
    return found(group, node).stream().map(IneligibilityReasons.Reason::message).toList();
  }

  /** Returns the commands, if any, that remove what keeps a group off a node. */
  public List<String> remedies(String group, String node) {
    return found(group, node).stream()
        .flatMap(obstacle -> Optional.ofNullable(obstacle.remedy()).stream())
        .distinct()
        .toList();
  }

  /** Returns why each node cannot run a group, one line each, with the command that fixes it. */
  public List<String> reasons(String group, @Nullable String exceptNode) {
    return IneligibilityReasons.lines(record, liveness, explain(group), exceptNode);
  }

  private List<IneligibilityReasons.Reason> found(String group, String node) {
    return IneligibilityReasons.of(record, explain(group), node, liveness);
  }

  /** Returns why a node is unavailable; empty if it is available. */
  public Optional<String> absence(String node) {
    return IneligibilityReasons.absence(liveness.verdictOf(node));
  }

  /** Returns the boot of a reachable node. */
  public Optional<String> boot(String node) {
    return liveness.heartbeatOf(node).map(Beat::boot);
  }

  public ClusterLiveness liveness() {
    return liveness;
  }

  public Instant now() {
    return now;
  }
}
