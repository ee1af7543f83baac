package dev.handoff.placement;

import java.util.ArrayList;
import java.util.List;

/**
 * Records every contribution to each member's score on each node, so that a placement can be
 * explained.
 */
final class ScoreTrace implements Recorder {

  /**
   * One contribution to a member's score on a node.
   *
   * @param member the member from which the contribution originates. This can be a dependent,
   *     because a dependent's entries are copied to its primary
   * @param score the amount that was added, even if the sum was capped at INFINITY
   */
  record ScoreEntry(int member, Source source, Object detail, int score) {}

  private final List<String> memberNames;
  private final int nodeCount;
  private final List<List<ScoreEntry>> cells = new ArrayList<>();
  private final List<Integer> undoLog = new ArrayList<>();
  private final int[][] loads;

  ScoreTrace(PlacementProblem problem) {
    memberNames =
        problem.units().stream()
            .flatMap(unit -> unit.members().stream())
            .map(Member::name)
            .toList();
    nodeCount = problem.nodes().size();
    for (int i = 0; i < memberNames.size() * nodeCount; i++) {
      cells.add(new ArrayList<>(4));
    }
    loads = new int[memberNames.size()][nodeCount];
  }

  @Override
  public void recordScore(int member, int node, int score, Source source, Object detail) {
    appendEntry(member, node, new ScoreEntry(member, source, detail, score));
  }

  /**
   * Records a dependent's contribution to a member's score. If the dependent's score is added in
   * full, its individual entries are copied. A single summary entry is recorded instead if the
   * score is scaled, or if the entries do not add up to the score, which can happen in a colocation
   * cycle.
   */
  @Override
  public void recordDependentScore(int member, int node, int score, int dependent, float factor) {
    List<ScoreEntry> dependentEntries = entries(dependent, node);
    if (factor == 1 && !dependentEntries.isEmpty() && sumScores(dependentEntries) == score) {
      for (ScoreEntry entry : List.copyOf(dependentEntries)) {
        appendEntry(member, node, entry);
      }
    } else {
      appendEntry(
          member,
          node,
          new ScoreEntry(dependent, Source.PULLED, memberNames.get(dependent), score));
    }
  }

  private static int sumScores(List<ScoreEntry> entries) {
    int sum = 0;
    for (ScoreEntry entry : entries) {
      sum = Sum.of(sum, entry.score());
    }
    return sum;
  }

  @Override
  public void recordDecision(int member, int[] load) {
    loads[member] = load.clone();
  }

  private void appendEntry(int member, int node, ScoreEntry entry) {
    int cell = member * nodeCount + node;
    cells.get(cell).add(entry);
    undoLog.add(cell);
  }

  @Override
  public int checkpoint() {
    return undoLog.size();
  }

  @Override
  public void rollBackTo(int checkpoint) {
    while (undoLog.size() > checkpoint) {
      cells.get(undoLog.removeLast()).removeLast();
    }
  }

  List<ScoreEntry> entries(int member, int node) {
    return cells.get(member * nodeCount + node);
  }

  /**
   * Returns the number of resources that were already assigned to the node when the member was
   * placed.
   */
  int loadAtPlacement(int member, int node) {
    return loads[member][node];
  }
}
