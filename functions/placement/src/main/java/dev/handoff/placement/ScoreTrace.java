package dev.handoff.placement;

import java.util.ArrayList;
import java.util.List;

/** Records the terms of each score. */
final class ScoreTrace implements Recorder {

  /**
   * One line.
   *
   * @param member the member that it comes from; a dependent's lines are copied to its primary
   * @param score the added score, even if the sum was clipped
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
   * Copies the lines of a dependent that counts in full. Any other adds one line with its share. So
   * does one whose lines do not sum to its score, which can happen in colocation cycles.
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

  /** How many resources a node had got when the member was placed. */
  int loadAtPlacement(int member, int node) {
    return loads[member][node];
  }
}
