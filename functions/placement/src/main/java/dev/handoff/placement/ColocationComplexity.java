package dev.handoff.placement;

import java.util.Optional;

/**
 * Counts the steps that placement would take along colocations. The scores of dependents reach a
 * resource along every path, each with its own factor and clipping, so paths cannot be merged.
 * Where colocations fan out and join again, each such diamond doubles the number of paths.
 * Pacemaker's scheduler then also runs for hours.
 */
final class ColocationComplexity {

  /** Far above any hand-written cluster. Placement then takes tens of milliseconds. */
  static final int MAX_STEPS = 200_000;

  /** Limits the recursion: each link of a path is a nested call. */
  static final int MAX_PATH_LENGTH = 400;

  private final ScoreTable table;
  private final Links links;
  private final boolean[] onPath;
  private int steps;
  private boolean isPathTooLong;

  private ColocationComplexity(ScoreTable table) {
    this.table = table;
    this.links = new Links(table);
    this.onPath = new boolean[table.memberCount + table.unitCount()];
  }

  /** Returns why the problem cannot be placed in bounded time; empty if it can. */
  static Optional<String> findExceededLimit(PlacementProblem problem) {
    ScoreTable table = new ScoreTable(problem, Recorder.NONE);
    ColocationComplexity walk = new ColocationComplexity(table);
    for (int member = 0; member < table.memberCount && !walk.isLimitExceeded(); member++) {
      walk.visitDependents(member, 0);
    }
    if (walk.isPathTooLong) {
      return Optional.of(
          "colocations form a chain of more than %d resources".formatted(MAX_PATH_LENGTH));
    }
    return walk.steps > MAX_STEPS
        ? Optional.of(
            "colocations fan out and meet again so often that they form more than %d paths"
                .formatted(MAX_STEPS))
        : Optional.empty();
  }

  private boolean isLimitExceeded() {
    return isPathTooLong || steps > MAX_STEPS;
  }

  /** Visits every dependent of the end, as {@link Links#addDependentScores} will. */
  private void visitDependents(int end, int depth) {
    for (Link link : links.linksFromDependents(end)) {
      visitMemberOrGroup(link.dependent(), depth + 1);
    }
    if (!table.isGroup(end)) {
      int unit = table.unitOf[end];
      boolean lastOfGroup = table.unit(unit).isGroup() && table.firstMemberOf[unit + 1] - 1 == end;
      if (lastOfGroup) {
        for (Link link : links.linksFromDependents(table.memberCount + unit)) {
          visitMemberOrGroup(link.dependent(), depth + 1);
        }
      }
    }
  }

  private void visitMemberOrGroup(int end, int depth) {
    steps++;
    isPathTooLong |= depth > MAX_PATH_LENGTH;
    if (onPath[end] || isLimitExceeded()) {
      return;
    }
    onPath[end] = true;
    if (table.isGroup(end)) {
      visitMemberOrGroup(table.firstMember(end), depth + 1);
    }
    visitDependents(table.lastMember(end), depth);
    onPath[end] = false;
  }
}
