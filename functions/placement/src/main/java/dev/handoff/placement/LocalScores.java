package dev.handoff.placement;

import dev.handoff.events.spec.Meta;
import dev.handoff.placement.Member.FailCount;
import dev.handoff.placement.Member.Failure;
import dev.handoff.placement.Member.Reaction;
import dev.handoff.placement.Recorder.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Computes a resource's score on each node, before colocation is considered. It applies past
 * failures, location constraints, stickiness and fail-counts, in that order. The order matters only
 * when a sum of finite scores is capped at INFINITY.
 */
final class LocalScores {

  private final ScoreTable table;

  private LocalScores(ScoreTable table) {
    this.table = table;
  }

  static void fill(ScoreTable table) {
    LocalScores scores = new LocalScores(table);
    for (int member = 0; member < table.memberCount; member++) {
      scores.history(member);
    }
    scores.locations();
    for (int member = 0; member < table.memberCount; member++) {
      scores.stickiness(member);
      scores.failCounts(member);
    }
  }

  private void history(int member) {
    for (Failure failure : table.members[member].observed().failures()) {
      int node = table.nodes.indexOf(failure.node());
      if (!table.isOnline(node)) {
        continue;
      }
      switch (failure.reaction()) {
        case STOP -> table.addEverywhere(member, -Sum.INFINITY, Source.FAILURE, failure);
        case BAN, STUCK -> ban(member, node, Source.FAILURE, failure);
        case RESTART, RECOVER, IGNORE, BLOCK, STANDBY -> {}
      }
    }
    if (!table.managed[member] && table.current[member] >= 0) {
      table.add(
          member, table.current[member], Sum.INFINITY, Source.UNMANAGED, table.members[member]);
    }
  }

  private void locations() {
    List<PlacementConstraint> all = table.problem.constraints();
    for (int i = all.size() - 1; i >= 0; i--) {
      switch (all.get(i)) {
        case PlacementConstraint.OnNode constraint -> onNode(constraint);
        case PlacementConstraint.ByRule constraint -> byRule(constraint);
        case PlacementConstraint.Colocation _,
            PlacementConstraint.Order _,
            PlacementConstraint.UnmanagedGroup _,
            PlacementConstraint.Clone _ -> {}
      }
    }
  }

  private void onNode(PlacementConstraint.OnNode constraint) {
    int end = table.ends.indexOf(constraint.subject());
    int node = table.nodes.indexOf(constraint.node());
    if (end >= 0 && node >= 0 && !constraint.isOver(table.problem.now())) {
      locate(end, node, constraint.score().value(), Source.LOCATION, constraint);
    }
  }

  private void byRule(PlacementConstraint.ByRule constraint) {
    int end = table.ends.indexOf(constraint.subject());
    if (end < 0) {
      return;
    }
    for (int node = 0; node < table.nodeCount; node++) {
      Candidate candidate = table.problem.nodes().get(node);
      if (RuleEvaluator.holds(constraint.rule(), candidate, table.problem.now())) {
        locate(end, node, constraint.score().value(), Source.RULE, constraint);
      }
    }
  }

  /**
   * A group's location counts once, on its first member. For the others it only allows the node.
   */
  private void locate(int end, int node, int score, Source source, PlacementConstraint constraint) {
    if (table.isCloneHead(end)) {
      table.instances(end).forEach(instance -> locate(instance, node, score, source, constraint));
    }
    int first = table.firstMember(end);
    table.add(first, node, score, source, constraint);
    for (int member = first + 1; member <= table.lastMember(end); member++) {
      if (table.score(member, node) == Sum.ABSENT) {
        table.scores[member * table.nodeCount + node] = 0;
      }
    }
  }

  private void stickiness(int member) {
    int stickiness = table.members[member].settings().meta().resourceStickiness().value();
    int node = table.current[member];
    if (table.managed[member]
        && stickiness >= 1
        && table.activeOn[member] == 1
        && table.score(member, node) != Sum.ABSENT) {
      table.add(member, node, stickiness, Source.STICKINESS, table.members[member]);
    }
  }

  private void failCounts(int member) {
    Member m = table.members[member];
    if (m.observed().failCounts().isEmpty() || ignoresFailures(m)) {
      return;
    }
    for (FailCount failCount : m.observed().failCounts()) {
      int node = table.nodes.indexOf(failCount.node());
      if (node >= 0 && bans(m, failCount, table.problem.now())) {
        ban(member, node, Source.FAILURES, failCount);
      }
    }
  }

  /** Bans a member from a node. The failure of an anonymous instance bans its whole clone. */
  private void ban(int member, int node, Source source, Object detail) {
    int head = table.cloneHeadOf(member);
    boolean whole = head >= 0 && !table.cloneOptions(head).unique();
    int last = whole ? table.lastMember(table.instances(head).getLast()) : member;
    for (int banned = whole ? head : member; banned <= last; banned++) {
      table.add(banned, node, -Sum.INFINITY, source, detail);
    }
  }

  private boolean ignoresFailures(Member member) {
    for (Failure failure : member.observed().failures()) {
      if (failure.reaction() == Reaction.IGNORE
          && table.isOnline(table.nodes.indexOf(failure.node()))) {
        return true;
      }
    }
    return false;
  }

  /** Whether the fail-count has reached the threshold and has not expired. */
  private static boolean bans(Member member, FailCount failCount, Instant now) {
    int threshold = member.settings().meta().migrationThreshold().value();
    return Meta.isAtThreshold(failCount.count(), threshold)
        && failCount.count() > 0
        && !hasExpired(member, failCount, now);
  }

  /**
   * Whether a failure has expired. It still counts at exactly the timeout, and the failures of a
   * blocked operation never expire.
   */
  static boolean hasExpired(Member member, FailCount failCount, Instant now) {
    Meta meta = member.settings().meta();
    Duration timeout = meta.failureTimeout();
    if (failCount.last() == null || !timeout.isPositive()) {
      return false;
    }
    for (Failure failure : member.observed().failures()) {
      if (failure.reaction() == Reaction.BLOCK) {
        return false;
      }
    }
    return now.isAfter(failCount.last().plus(timeout));
  }
}
