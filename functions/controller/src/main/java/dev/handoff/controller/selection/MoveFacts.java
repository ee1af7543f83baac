package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.text.PlainText;
import dev.handoff.placement.AttributeCondition;
import dev.handoff.placement.Explanation;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.Term;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what made another node score better, so that the journal can give a specific cause for
 * a move. This class never affects the choice of node.
 *
 * @param before the record as the evaluation read it
 * @param record the record that was passed to placement
 */
public record MoveFacts(
    ClusterRecord before, ClusterRecord record, ClusterLiveness liveness, Instant now) {
  private static final int MAX_LENGTH = 200;

  public Cause determineCause(String group, String from, String to) {
    if (record.spec().node(from).isEmpty()) {
      return new Cause.BetterNode(to, from + " was removed from the spec", null);
    }
    ProbeBans rules = new ProbeBans(record.spec(), record.spec().group(group).orElseThrow());
    String failedProbe =
        liveness
            .heartbeatOf(from)
            .flatMap(owner ->
                liveness
                    .heartbeatOf(to)
                    .flatMap(other -> rules.findProbeFailingOnOwner(owner, other)))
            .orElse(null);
    if (failedProbe != null) {
      return new Cause.BetterNode(to, describeProbeValue(failedProbe, from), failedProbe);
    }
    Explanation scores =
        Placement.explain(
                PlacementInput.of(Moves.resolveConstraints(record, liveness, now), liveness, now),
                group)
            .orElseThrow();
    List<Term> sourceTerms = scoreTermsOnNode(scores, from);
    List<Term> targetTerms = scoreTermsOnNode(scores, to);
    Term decisive =
        Stream.concat(
                sourceTerms.stream()
                    .filter(term -> term.score().value() < 0 && !targetTerms.contains(term)),
                targetTerms.stream()
                    .filter(term -> term.score().value() > 0 && !sourceTerms.contains(term)))
            .max(Comparator.comparingInt(term -> Math.abs(term.score().value())))
            .orElse(null);
    String probe =
        decisive instanceof Term.RuleHolds rule ? findProbeThatDiffers(rule, from, to) : null;
    boolean forced = decisive != null && decisive.score().isMinusInfinity();
    String fact =
        probe == null
            ? describeScoreTerm(decisive, to)
            : describeProbeValue(probe, from)
                + (forced ? "" : ", " + describeProbeValue(probe, to));
    String change =
        forced && probe != null
            ? ""
            : describeMoveTrigger(group, to, probe).map(what -> what + "; ").orElse("");
    return new Cause.BetterNode(
        to, PlainText.line(change + fact, MAX_LENGTH), forced ? probe : null);
  }

  private static String describeScoreTerm(@Nullable Term term, String targetNode) {
    return switch (term) {
      case null -> "the nodes are equally good, and " + targetNode + " comes first";
      case Term.RuleHolds _ -> "a location rule prefers " + targetNode;
      case Term.Follows _, Term.Pulled _ -> "a colocation prefers " + targetNode;
      case Term.Location(var constraint)
          when constraint.origin() == PlacementConstraint.Origin.CONFIGURED ->
          "the spec prefers " + targetNode;
      case Term.Location(var constraint)
          when constraint.origin() == PlacementConstraint.Origin.PREFER ->
          "a manual move prefers " + targetNode;
      default -> term.describe();
    };
  }

  /** Returns the terms of a node's score, except for colocations within the group. */
  private static List<Term> scoreTermsOnNode(Explanation group, String node) {
    return group.members().stream()
        .flatMap(member -> member.nodes().stream())
        .filter(score -> score.node().equals(node))
        .flatMap(score -> score.terms().stream())
        .filter(term -> !IneligibilityReasons.isColocationWithinGroup(group, term))
        .toList();
  }

  private @Nullable String findProbeThatDiffers(
      Term.RuleHolds rule, String sourceNode, String targetNode) {
    return AttributeCondition.allIn(rule.constraint().rule())
        .filter(test -> test.distinguishes(probeValuesOf(sourceNode), probeValuesOf(targetNode)))
        .map(AttributeCondition::attribute)
        .findFirst()
        .orElse(null);
  }

  private String describeProbeValue(String probe, String node) {
    return new ClusterEvent.ProbeChanged(node, probe, null, probeValuesOf(node).get(probe))
        .describe();
  }

  private Map<String, String> probeValuesOf(String node) {
    return liveness.heartbeatOf(node).map(Beat::attributes).orElse(Map.of());
  }

  /**
   * Returns a description of the recent change that triggered the move, such as an expired ban or a
   * node that is back, or empty if none is found. Recent events are taken from the record's outbox,
   * which still contains the events of this evaluation.
   */
  private Optional<String> describeMoveTrigger(
      String group, String targetNode, @Nullable String probeAlreadyMentioned) {
    Optional<String> expired =
        before.constraints().stream()
            .filter(c -> c.group().equals(group) && c.isExpired(now))
            .findFirst()
            .map(c ->
                switch (c.kind()) {
                  case BAN, START_FAILED, AT_RISK, DRAIN, ADDRESS_REFUSED, OUTSIDE_CHECK_FAILED ->
                      "the ban from " + c.node() + " expired";
                  case PREFER, MOVE, AWAY -> "the operator's move expired";
                  case PINNED -> "the cloud answers again";
                });
    boolean failuresExpired =
        before.node(targetNode).failures().entrySet().stream()
            .anyMatch(
                f -> f.getValue().count() > record.node(targetNode).failures(f.getKey()).count());
    return expired
        .or(() ->
            record.outbox().reversed().stream()
                .map(JournalEntry::details)
                .takeWhile(event ->
                    !(event instanceof ClusterEvent.ProbeChanged changed
                        && changed.node().equals(targetNode)
                        && changed.probe().equals(probeAlreadyMentioned)))
                .flatMap(
                    event -> Stream.ofNullable(describeTriggeringEvent(event, group, targetNode)))
                .findFirst())
        .or(() ->
            failuresExpired
                ? Optional.of("the failures on " + targetNode + " expired")
                : Optional.empty());
  }

  private static @Nullable String describeTriggeringEvent(
      ClusterEvent event, String group, String targetNode) {
    return switch (event) {
      case ClusterEvent.OperatorActed acted -> "operator: " + acted.command().describe();
      case ClusterEvent.SpecApplied _ -> "the spec changed";
      case ClusterEvent.NodeReturned back when back.node().equals(targetNode) ->
          targetNode + " is back";
      case ClusterEvent.ProbeChanged probe when probe.node().equals(targetNode) -> probe.describe();
      case ClusterEvent.HoldEnded ended when group.equals(ended.group()) -> "the move limit ended";
      default -> null;
    };
  }
}
