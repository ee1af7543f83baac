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

  public Cause cause(String group, String from, String to) {
    if (record.spec().node(from).isEmpty()) {
      return new Cause.BetterNode(to, from + " was removed from the spec", null);
    }
    ProbeBans rules = new ProbeBans(record.spec(), record.spec().group(group).orElseThrow());
    String failed =
        liveness
            .heartbeatOf(from)
            .flatMap(
                owner -> liveness.heartbeatOf(to).flatMap(other -> rules.failedProbe(owner, other)))
            .orElse(null);
    if (failed != null) {
      return new Cause.BetterNode(to, value(failed, from), failed);
    }
    Explanation scores =
        Placement.explain(
                PlacementInput.of(Moves.inForce(record, liveness, now), liveness, now), group)
            .orElseThrow();
    List<Term> here = terms(scores, from);
    List<Term> there = terms(scores, to);
    Term decisive =
        Stream.concat(
                here.stream().filter(term -> term.score().value() < 0 && !there.contains(term)),
                there.stream().filter(term -> term.score().value() > 0 && !here.contains(term)))
            .max(Comparator.comparingInt(term -> Math.abs(term.score().value())))
            .orElse(null);
    String probe = decisive instanceof Term.RuleHolds rule ? probe(rule, from, to) : null;
    boolean forced = decisive != null && decisive.score().isMinusInfinity();
    String fact =
        probe == null
            ? describeTerm(decisive, to)
            : value(probe, from) + (forced ? "" : ", " + value(probe, to));
    String change =
        forced && probe != null ? "" : change(group, to, probe).map(what -> what + "; ").orElse("");
    return new Cause.BetterNode(
        to, PlainText.line(change + fact, MAX_LENGTH), forced ? probe : null);
  }

  private static String describeTerm(@Nullable Term term, String to) {
    return switch (term) {
      case null -> "the nodes are equally good, and " + to + " comes first";
      case Term.RuleHolds _ -> "a location rule prefers " + to;
      case Term.Follows _, Term.Pulled _ -> "a colocation prefers " + to;
      case Term.Location(var constraint)
          when constraint.origin() == PlacementConstraint.Origin.CONFIGURED ->
          "the spec prefers " + to;
      case Term.Location(var constraint)
          when constraint.origin() == PlacementConstraint.Origin.PREFER ->
          "a manual move prefers " + to;
      default -> term.describe();
    };
  }

  /** Returns the terms of a node's score, except for colocations within the group. */
  private static List<Term> terms(Explanation group, String node) {
    return group.members().stream()
        .flatMap(member -> member.nodes().stream())
        .filter(score -> score.node().equals(node))
        .flatMap(score -> score.terms().stream())
        .filter(term -> !IneligibilityReasons.isWithin(group, term))
        .toList();
  }

  private @Nullable String probe(Term.RuleHolds rule, String from, String to) {
    return AttributeCondition.in(rule.constraint().rule())
        .filter(test -> test.distinguishes(measured(from), measured(to)))
        .map(AttributeCondition::attribute)
        .findFirst()
        .orElse(null);
  }

  private String value(String probe, String node) {
    return new ClusterEvent.ProbeChanged(node, probe, null, measured(node).get(probe)).describe();
  }

  private Map<String, String> measured(String node) {
    return liveness.heartbeatOf(node).map(Beat::attributes).orElse(Map.of());
  }

  /** Returns what has just changed. The outbox still has the events of this evaluation. */
  private Optional<String> change(String group, String to, @Nullable String namedProbe) {
    Optional<String> expired =
        before.constraints().stream()
            .filter(c -> c.group().equals(group) && c.isOver(now))
            .findFirst()
            .map(c ->
                switch (c.kind()) {
                  case BAN, START_FAILED, AT_RISK, DRAIN, ADDRESS_REFUSED, OUTSIDE_CHECK_FAILED ->
                      "the ban from " + c.node() + " expired";
                  case PREFER, MOVE, AWAY -> "the operator's move expired";
                  case PINNED -> "the cloud answers again";
                });
    boolean forgiven =
        before.node(to).failures().entrySet().stream()
            .anyMatch(f -> f.getValue().count() > record.node(to).failures(f.getKey()).count());
    return expired
        .or(() ->
            record.outbox().reversed().stream()
                .map(JournalEntry::details)
                .takeWhile(event ->
                    !(event instanceof ClusterEvent.ProbeChanged changed
                        && changed.node().equals(to)
                        && changed.probe().equals(namedProbe)))
                .flatMap(event -> Stream.ofNullable(describe(event, group, to)))
                .findFirst())
        .or(() -> forgiven ? Optional.of("the failures on " + to + " expired") : Optional.empty());
  }

  private static @Nullable String describe(ClusterEvent event, String group, String to) {
    return switch (event) {
      case ClusterEvent.OperatorActed acted -> "operator: " + acted.command().describe();
      case ClusterEvent.SpecApplied _ -> "the spec changed";
      case ClusterEvent.NodeReturned back when back.node().equals(to) -> to + " is back";
      case ClusterEvent.ProbeChanged probe when probe.node().equals(to) -> probe.describe();
      case ClusterEvent.HoldEnded ended when group.equals(ended.group()) -> "the move limit ended";
      default -> null;
    };
  }
}
