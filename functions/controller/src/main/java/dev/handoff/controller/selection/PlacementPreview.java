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
  private final Placed preferred;
  private final ClusterRecord record;
  private final PlacementProblem problem;
  private final PlacementResult result;

  /** By group; empty until one is needed. One run of placement explains them all. */
  private final Map<String, Explanation> explanations = new HashMap<>();

  /** The previews in which only one node is left, by that node; empty until one is needed. */
  private final Map<String, PlacementPreview> singleNodePreviews = new HashMap<>();

  /** Runs placement on a record that knows these verdicts already. */
  public PlacementPreview(ClusterRecord inputRecord, ClusterLiveness liveness, Instant now) {
    this.liveness = liveness;
    this.now = now;
    this.preferred = Placed.of(inputRecord, liveness, now);
    this.record = preferred.effectiveRecord();
    this.problem = preferred.problem();
    this.result = preferred.result();
  }

  /** Returns the preview of the current state. */
  public static PlacementPreview of(Evidence evidence) {
    ClusterLiveness liveness = Liveness.judge(evidence);
    return updateRecordAndPreview(evidence.record(), liveness, evidence.now());
  }

  private static PlacementPreview updateRecordAndPreview(
      ClusterRecord stored, ClusterLiveness liveness, Instant now) {
    ClusterRecord record = NodeStatusUpdate.apply(stored, liveness, now);
    return new PlacementPreview(OutsideCheckUpdate.update(record, liveness, now), liveness, now);
  }

  /** Returns why placement cannot finish in bounded time; empty if it can. */
  public static Optional<String> describeExcessiveComplexity(Evidence evidence) {
    ClusterLiveness liveness = Liveness.judge(evidence);
    return Placement.findComplexityProblem(
        PlacementInput.of(evidence.record(), liveness, evidence.now()));
  }

  /** Returns the preview for another record of the same cluster, with the same nodes. */
  public PlacementPreview withRecord(ClusterRecord other) {
    return updateRecordAndPreview(other, liveness, now);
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
  public boolean isAnyNodeReadable() {
    return !liveness.verdicts().stream().allMatch(LivenessVerdict.Unreadable.class::isInstance);
  }

  /** Returns the best node that may run the whole group. */
  public Optional<String> bestNodeFor(String group) {
    return result.unit(group).filter(UnitPlacement::isFullyPlaced).flatMap(UnitPlacement::node);
  }

  /** Returns the node that may run all that a group requires, if not its optional resources. */
  public Optional<String> nodeForRequiredResources(GroupSpec group) {
    return result
        .unit(group.name())
        .filter(unit ->
            unit.members().stream()
                .allMatch(m -> m.node() != null || !group.requiresResource(m.member())))
        .flatMap(UnitPlacement::node);
  }

  /**
   * Returns why a group that serves does not move to {@link #bestNodeFor} yet; empty: nothing
   * delays it.
   *
   * @throws java.util.NoSuchElementException if the spec has no such group
   */
  public Optional<String> whySwitchoverWaits(String group) {
    return new SwitchoverTargets(preferred.inputRecord(), liveness, now)
        .whySwitchoverWaits(preferred, record.spec().group(group).orElseThrow());
  }

  /** Returns the node of a group's resource, which may be all that runs of it; empty: none. */
  public Optional<String> nodeOfResource(String group, String resource) {
    return placementWithoutHarmfulMoves().result().unit(group).stream()
        .flatMap(unit -> unit.members().stream())
        .filter(member -> member.member().equals(resource))
        .flatMap(member -> Stream.ofNullable(member.node()))
        .findFirst();
  }

  /** Returns whether a group keeps running only because the move of another one is held back. */
  public boolean isKeptRunningByPostponedMove(String group) {
    return bestNodeFor(group).isEmpty()
        && placementWithoutHarmfulMoves()
            .result()
            .unit(group)
            .filter(UnitPlacement::isFullyPlaced)
            .isPresent();
  }

  private Placed placementWithoutHarmfulMoves() {
    return new SwitchoverTargets(preferred.inputRecord(), liveness, now)
        .postponeMovesThatStopOtherGroups(preferred);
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
  public boolean couldTakeOver(String group, String node) {
    if (describeOutsideCheckFailure(group, node).isPresent()) {
      return false;
    }
    List<Probe> ordinaryProbes = record.spec().namedProbes().toList();
    if (ordinaryProbes.size() < record.spec().probes().size()) {
      ClusterRecord withoutPrimaryChecks =
          preferred
              .inputRecord()
              .withSpec(preferred.inputRecord().spec().withProbes(ordinaryProbes));
      return Primaries.of(record, record.spec().group(group).orElseThrow(), liveness)
              .filter(primaries -> primaries.cannotRunCheck(node))
              .isEmpty()
          && new PlacementPreview(withoutPrimaryChecks, liveness, now).couldTakeOver(group, node);
    }
    return isNodeEligible(group, node)
        || isEligibleAsLastResort(group, node)
        || wouldFollowColocatedGroupTo(group, node);
  }

  /**
   * Returns whether a colocated group would go to a node if no other one were left. For example,
   * mail must run beside web. That rules out the backup only until web fails over too.
   */
  private boolean wouldFollowColocatedGroupTo(String group, String node) {
    return isExcludedOnlyByColocation(group, node)
        && singleNodePreviews
            .computeIfAbsent(node, this::previewWithOtherNodesOnStandby)
            .bestNodeFor(group)
            .equals(Optional.of(node));
  }

  private PlacementPreview previewWithOtherNodesOnStandby(String node) {
    ClusterRecord hypothetical = preferred.inputRecord();
    for (String other : liveness.nodes()) {
      hypothetical =
          other.equals(node)
              ? hypothetical
              : hypothetical.withNode(other, hypothetical.node(other).withStandby(true));
    }
    return new PlacementPreview(hypothetical, liveness, now);
  }

  /**
   * Returns what every command says of a backup that only the last resort would choose; empty for
   * any other node. For example, its proxy has failed, and has run again for a minute.
   */
  public Optional<String> describeLastResortBackup(String group, String node) {
    String owner = record.group(group).owner();
    if (owner == null
        || owner.equals(node)
        || record.spec().followedBy(group).isPresent()
        || describeOutsideCheckFailure(group, node).isPresent()
        || isNodeEligible(group, node)
        || !isEligibleAsLastResort(group, node)) {
      return Optional.empty();
    }
    boolean hasOtherBackup =
        record.spec().nodes().stream()
            .anyMatch(other -> !other.name().equals(owner) && isNodeEligible(group, other.name()));
    return Optional.of(
        "%1$s takes over if %2$s fails%3$s, and 'handoff cleanup %4$s %1$s' frees it for a switchover"
            .formatted(node, owner, hasOtherBackup ? " and no other node can" : "", group));
  }

  private boolean isEligibleAsLastResort(String group, String node) {
    ClusterRecord inputRecord = preferred.inputRecord();
    GroupSpec spec = inputRecord.spec().group(group).orElseThrow();
    ClusterRecord withoutFailures =
        LastResort.ignoreFailuresOnRecoveredNodes(inputRecord, spec, now);
    return inputRecord.spec().keepsTrying()
        && LastResort.hasLastResortMoveLeft(inputRecord, spec, node)
        && !withoutFailures.equals(inputRecord)
        && new PlacementPreview(withoutFailures, liveness, now).isNodeEligible(group, node);
  }

  /**
   * Returns how the outside check fails on a backup, once that counts. Placement still chooses such
   * a node if no other one can run the group.
   */
  public Optional<String> describeOutsideCheckFailure(String group, String node) {
    return record
        .node(node)
        .readiness(group)
        .outsideCheckFinding()
        .map(OutsideResult.Finding::describe);
  }

  /**
   * Returns why a backup may not answer clients, although placement chooses it if no other node is
   * left; empty: nothing suggests that.
   */
  public Optional<String> whyBackupMayNotServe(GroupSpec group, String node) {
    return describeOutsideCheckFailure(group.name(), node)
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
  public boolean isExcludedBySpecOrBan(GroupSpec group, String node) {
    boolean failsProbe =
        liveness
            .heartbeatOf(node)
            .filter(new ProbeBans(record.spec(), group)::mayExclude)
            .isPresent();
    return scoreTermsExcludingNode(group.name(), node)
        .anyMatch(term ->
            switch (term) {
              case Term.Location location ->
                  location.constraint().origin() == PlacementConstraint.Origin.CONFIGURED
                      || location.constraint().origin() == PlacementConstraint.Origin.BAN;
              case Term.RuleHolds _ ->
                  describeUnavailability(node).isEmpty()
                      && !failsProbe
                      && record.spec().followedBy(group.name()).isEmpty();
              default -> term instanceof Term.NotNamed;
            });
  }

  /** Returns whether nothing but the place of other groups keeps a group off a node. */
  public boolean isExcludedOnlyByColocation(String group, String node) {
    List<Term> terms = scoreTermsExcludingNode(group, node).toList();
    return !terms.isEmpty()
        && terms.stream()
            .allMatch(term -> term instanceof Term.Follows || term instanceof Term.Pulled);
  }

  private Stream<Term> scoreTermsExcludingNode(String group, String node) {
    Explanation explanation = explain(group);
    return explanation.members().stream()
        .flatMap(member -> member.nodes().stream())
        .filter(score -> score.node().equals(node))
        .flatMap(score -> score.terms().stream())
        .filter(term ->
            term.score().isMinusInfinity()
                && !IneligibilityReasons.isColocationWithinGroup(explanation, term));
  }

  private boolean isNodeEligible(String group, String node) {
    return describeUnavailability(node).isEmpty()
        && explain(group).whole().nodes().stream()
            .anyMatch(score -> score.node().equals(node) && !score.total().isMinusInfinity());
  }

  /**
   * Returns {@link #describeLastResortBackup} for each node that it applies to, in the order of the
   * spec.
   */
  public List<String> describeLastResortBackups(String group) {
    return record.spec().nodes().stream()
        .flatMap(node -> describeLastResortBackup(group, node.name()).stream())
        .toList();
  }

  /** Describes all that keeps a group off a node that was not chosen. */
  public List<String> describeObstacles(String group, String node) {
    return ineligibilityReasons(group, node).stream()
        .map(IneligibilityReasons.Reason::message)
        .toList();
  }

  /** Returns the commands, if any, that remove what keeps a group off a node. */
  public List<String> remedyCommands(String group, String node) {
    return ineligibilityReasons(group, node).stream()
        .flatMap(obstacle -> Optional.ofNullable(obstacle.remedy()).stream())
        .distinct()
        .toList();
  }

  /** Returns why each node cannot run a group, one line each, with the command that fixes it. */
  public List<String> describeIneligibleNodes(String group, @Nullable String exceptNode) {
    return IneligibilityReasons.describeForEachNode(record, liveness, explain(group), exceptNode);
  }

  private List<IneligibilityReasons.Reason> ineligibilityReasons(String group, String node) {
    return IneligibilityReasons.forNode(record, explain(group), node, liveness);
  }

  /** Returns why a node is unavailable; empty if it is available. */
  public Optional<String> describeUnavailability(String node) {
    return IneligibilityReasons.describeUnavailability(liveness.verdictOf(node));
  }

  /** Returns the boot of a reachable node. */
  public Optional<String> bootIdOf(String node) {
    return liveness.heartbeatOf(node).map(Beat::boot);
  }

  public ClusterLiveness liveness() {
    return liveness;
  }

  public Instant now() {
    return now;
  }
}
