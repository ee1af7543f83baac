package dev.handoff.placement;

import dev.handoff.events.spec.GroupSpec.TargetRole;
import dev.handoff.events.spec.Score;
import dev.handoff.placement.Explanation.MemberExplanation;
import dev.handoff.placement.Explanation.NodeScore;
import dev.handoff.placement.Member.FailCount;
import dev.handoff.placement.Member.Failure;
import dev.handoff.placement.Policy.Quorum;
import dev.handoff.placement.ScoreTrace.Line;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the score trace of a placement to explanations. */
final class Explainer {

  private final ScoreTable table;
  private final ScoreTrace trace;
  private final int[] chosen;
  private final int[] settled;
  private final @Nullable Transition transition;

  Explainer(
      ScoreTable table,
      ScoreTrace trace,
      int[] chosen,
      int[] settled,
      @Nullable Transition transition) {
    this.table = table;
    this.trace = trace;
    this.chosen = chosen;
    this.settled = settled;
    this.transition = transition;
  }

  List<Explanation> explanations() {
    List<Explanation> explanations = new ArrayList<>();
    for (int unit = 0; unit < table.unitCount(); unit++) {
      List<MemberExplanation> members = new ArrayList<>();
      for (int member = table.firstOf[unit]; member < table.firstOf[unit + 1]; member++) {
        members.add(explain(member));
      }
      explanations.add(new Explanation(table.unit(unit).name(), whole(unit, members), members));
    }
    return explanations;
  }

  private MemberExplanation whole(int unit, List<MemberExplanation> members) {
    for (MemberExplanation missing : members) {
      if (missing.node() == null && members.size() > 1) {
        return new MemberExplanation(
            missing.member(), null, missing.outcome(), together(unit, members.getFirst()));
      }
    }
    return members.getFirst();
  }

  /** Returns each node's score for all members of a group together. */
  private List<NodeScore> together(int unit, MemberExplanation first) {
    List<NodeScore> nodes = new ArrayList<>();
    for (int node = 0; node < table.nodeCount; node++) {
      List<Line> lines = new ArrayList<>();
      for (int member = table.firstOf[unit]; member < table.firstOf[unit + 1]; member++) {
        for (Line line : trace.lines(member, node)) {
          if (line.member() == member && !isWithin(unit, line)) {
            lines.add(line);
          }
        }
      }
      List<Term> terms = terms(table.firstOf[unit], node, lines);
      Score total = Score.ZERO;
      for (Term term : terms) {
        total = total.plus(term.score());
      }
      Verdict verdict =
          total.value() < 0
              ? new Verdict.NotEligible(Judge.decisive(terms))
              : first.nodes().get(node).verdict();
      nodes.add(new NodeScore(table.nodes.get(node), total, terms, verdict));
    }
    return nodes;
  }

  /** Whether a line only comes from the colocation between a group's own members. */
  private boolean isWithin(int unit, Line line) {
    if (line.source() == Recorder.Source.PULLED) {
      return true;
    }
    return line.source() == Recorder.Source.FOLLOWS
        && table.unitOf[table.firstMember(((Link) line.detail()).primary())] == unit;
  }

  private MemberExplanation explain(int member) {
    List<NodeScore> nodes = new ArrayList<>();
    Judge judge = new Judge(table, trace, chosen[member], member);
    for (int node = 0; node < table.nodeCount; node++) {
      List<Term> terms = terms(member, node, trace.lines(member, node));
      int score = table.worth(member, node);
      boolean eligible = table.available[node] && score != Sum.ABSENT;
      nodes.add(
          new NodeScore(
              table.nodes.get(node),
              eligible ? new Score(score) : Score.MINUS_INFINITY,
              terms,
              judge.verdict(node, terms)));
    }
    return new MemberExplanation(
        table.members[member].name(), nameOf(settled[member]), outcome(member), nodes);
  }

  private @Nullable String nameOf(int node) {
    return node < 0 ? null : table.nodes.get(node);
  }

  private UnitPlacement outcome(int member) {
    Policy policy = table.problem.policy();
    if (table.blocked[member]) {
      return new UnitPlacement.Blocked();
    }
    if (!table.managed[member]) {
      return new UnitPlacement.NotManaged();
    }
    boolean unwanted = table.members[member].settings().targetRole() == TargetRole.STOPPED;
    if (policy.stopAll() || unwanted) {
      return new UnitPlacement.WantedStopped();
    }
    if (settled[member] == chosen[member]) {
      return chosen[member] < 0 ? new UnitPlacement.NoEligibleNode() : new UnitPlacement.Runs();
    }
    int first = transition == null ? -1 : transition.obstacle(member);
    if (first >= 0 && first != member) {
      return new UnitPlacement.Waits(table.members[first].name());
    }
    return policy.quorum() == Quorum.HELD
        ? new UnitPlacement.Stalled()
        : new UnitPlacement.NoQuorum();
  }

  private List<Term> terms(int member, int node, List<Line> lines) {
    List<Term> terms = new ArrayList<>();
    if (!table.available[node]) {
      terms.add(new Term.Unavailable(table.availability[node]));
    }
    if (table.score(member, node) == Sum.ABSENT) {
      terms.add(new Term.NotNamed());
    }
    Map<Integer, Integer> sticky = new LinkedHashMap<>();
    for (Line line : lines) {
      if (line.source() == Recorder.Source.STICKINESS) {
        sticky.merge(line.score(), 1, Integer::sum);
      } else {
        terms.add(term(line));
      }
    }
    sticky.forEach((each, count) -> terms.add(new Term.Stickiness(count, new Score(each))));
    if (table.holds(member, node)) {
      terms.add(new Term.Stays(table.members[member].settings().stay()));
    }
    return terms;
  }

  private Term term(Line line) {
    Member member = table.members[line.member()];
    return switch (line.source()) {
      case LOCATION -> new Term.Location((PlacementConstraint.OnNode) line.detail());
      case RULE -> new Term.RuleHolds((PlacementConstraint.ByRule) line.detail());
      case STICKINESS -> new Term.Stickiness(1, new Score(line.score()));
      case FAILURES -> Term.Failed.of(member, (FailCount) line.detail());
      case FAILURE -> cannotRun(member, (Failure) line.detail());
      case UNMANAGED -> new Term.NotManaged(member.name());
      case TARGET_ROLE -> new Term.TargetRole(member.name());
      case FOLLOWS -> follows((Link) line.detail(), line.score());
      case PULLED -> new Term.Pulled(member.name(), new Score(line.score()));
    };
  }

  private static Term cannotRun(Member member, Failure failure) {
    return new Term.CannotRun(member.name(), failure.node(), failure.reaction());
  }

  private Term follows(Link link, int score) {
    int primary =
        link.mandatory() ? table.lastMember(link.primary()) : table.firstMember(link.primary());
    return new Term.Follows(
        link.id(), table.ends.get(link.primary()), nameOf(chosen[primary]), new Score(score));
  }
}
