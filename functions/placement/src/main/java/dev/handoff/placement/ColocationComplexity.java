package dev.handoff.placement;

import java.util.Optional;

/**
 * Detects colocation constraints that would make placement too slow, by counting the steps that
 * placement would take along them.
 *
 * <p>A dependent's scores are added to a resource along every path of colocations. The paths cannot
 * be merged, because each scales and caps the scores differently. So wherever colocations fan out
 * and join again, the number of paths doubles. Pacemaker's scheduler also runs for hours on such
 * configurations.
 */
final class ColocationComplexity {

  /**
   * The maximum number of steps along colocations. It is far more than any hand-written
   * configuration needs, and placement takes tens of milliseconds at this limit.
   */
  static final int MAX_STEPS = 200_000;

  /**
   * The maximum length of a chain of colocations. It limits the stack depth, because placement
   * follows each colocation with a recursive call.
   */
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

  /**
   * Returns which complexity limit the problem's colocations exceed, as a message for the operator,
   * or empty if they exceed none.
   */
  static Optional<String> findExceededLimit(PlacementProblem problem) {
    ScoreTable table = new ScoreTable(problem, Recorder.NONE);
    ColocationComplexity walk = new ColocationComplexity(table);
    for (int member = 0; member < table.memberCount && !walk.isLimitExceeded(); member++) {
      walk.visitDependents(member, 0, 0);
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

  /**
   * Visits every resource that depends on the given member or group through a colocation, as {@link
   * Links#addDependentScores} does during placement.
   */
  private void visitDependents(int end, int depth, int groups) {
    for (Link link : links.linksFromDependents(end)) {
      visitMemberOrGroup(link.dependent(), depth + 1, groups);
    }
    if (links.isLastOfGroup(end)) {
      for (Link link : links.linksFromDependents(table.memberCount + table.unitOf[end])) {
        visitMemberOrGroup(link.dependent(), depth + 1, groups);
      }
    }
  }

  private void visitMemberOrGroup(int end, int depth, int groupsBefore) {
    steps++;
    isPathTooLong |= depth > MAX_PATH_LENGTH;
    if (onPath[end] || isLimitExceeded()) {
      return;
    }
    onPath[end] = true;
    int groups = table.isGroup(end) ? groupsBefore + 1 : groupsBefore;
    if (table.isGroup(end)) {
      visitMemberOrGroup(table.firstMember(end), depth + 1, groups);
    }
    if (!links.leavesDependentsToGroup(end, groups, onPath)) {
      visitDependents(table.lastMember(end), depth, groups);
    }
    onPath[end] = false;
  }
}
