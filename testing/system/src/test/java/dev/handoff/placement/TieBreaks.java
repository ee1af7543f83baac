package dev.handoff.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Places a problem once for each way to break its ties. It runs the real placement and changes only
 * the numbers of resources per node, which count between equal scores and nowhere else.
 */
public final class TieBreaks implements Recorder {
  private final ScoreTable table;

  /** For each tie of a run: which of the equal nodes to take, and how many there are. */
  private final List<int[]> choices;

  private int ties;

  private TieBreaks(PlacementProblem problem, List<int[]> choices) {
    this.choices = choices;
    table = new ScoreTable(problem, this);
  }

  /** Returns whether some way to break the ties gives a wanted result. */
  public static boolean anyMatch(PlacementProblem problem, Predicate<PlacementResult> wanted) {
    List<int[]> choices = new ArrayList<>();
    while (!wanted.test(Placement.place(new TieBreaks(problem, choices).table))) {
      while (!choices.isEmpty() && ++choices.getLast()[0] == choices.getLast()[1]) {
        choices.removeLast();
      }
      if (choices.isEmpty()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void recordDecision(int member, int[] load) {
    int[] allowed =
        IntStream.range(0, table.nodeCount)
            .filter(node -> table.available[node] && table.effectiveScore(member, node) >= 0)
            .toArray();
    int best =
        Arrays.stream(allowed).map(node -> table.effectiveScore(member, node)).max().orElse(0);
    int[] equal =
        Arrays.stream(allowed).filter(node -> table.effectiveScore(member, node) == best).toArray();
    if (equal.length > 1) {
      if (ties == choices.size()) {
        choices.add(new int[] {0, equal.length});
      }
      Arrays.fill(load, 1);
      load[equal[choices.get(ties++)[0]]] = 0;
    }
  }

  @Override
  public void recordScore(int member, int node, int score, Source source, Object detail) {}

  @Override
  public void recordDependentScore(int member, int node, int score, int from, float factor) {}

  @Override
  public int checkpoint() {
    return 0;
  }

  @Override
  public void rollBackTo(int mark) {}
}
