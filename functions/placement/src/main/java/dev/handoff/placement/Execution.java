package dev.handoff.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Simulates the steps of a transition in order. A step does not happen if it waits in a cycle, or
 * for a step that never happens.
 */
final class Execution {

  private final ScoreTable table;
  private final Steps steps;
  private final int[] chosen;
  private final BitSet unmanagedGroups = new BitSet();

  private Execution(ScoreTable table, Steps steps, int[] chosen) {
    this.table = table;
    this.steps = steps;
    this.chosen = chosen;
    for (PlacementConstraint constraint : table.problem.constraints()) {
      if (constraint instanceof PlacementConstraint.UnmanagedGroup(String id)
          && table.ends.indexOf(id) >= 0) {
        unmanagedGroups.set(table.unitOf[table.firstMember(table.ends.indexOf(id))]);
      }
    }
  }

  /** Returns which steps happen. */
  static boolean[] of(ScoreTable table, Steps steps, List<Ordering> orderings, int[] chosen) {
    return new Execution(table, steps, chosen).simulate(orderings);
  }

  private boolean[] simulate(List<Ordering> orderings) {
    int count = steps.count();
    int[] waiting = new int[count];
    List<List<Ordering>> after = new ArrayList<>(count);
    for (int step = 0; step < count; step++) {
      after.add(new ArrayList<>(2));
    }
    for (Ordering ordering : orderings) {
      if (isWaitedFor(ordering)) {
        waiting[ordering.then()]++;
        after.get(ordering.first()).add(ordering);
      }
    }
    boolean[] happens = new boolean[count];
    ArrayDeque<Integer> next = new ArrayDeque<>();
    for (int step = 0; step < count; step++) {
      if (waiting[step] == 0 && isInGraph(step)) {
        next.add(step);
      }
    }
    while (!next.isEmpty()) {
      int step = next.poll();
      happens[step] = true;
      for (Ordering ordering : after.get(step)) {
        if (--waiting[ordering.then()] == 0 && isInGraph(ordering.then())) {
          next.add(ordering.then());
        }
      }
    }
    return happens;
  }

  private boolean isInGraph(int step) {
    return steps.exists[step]
        && steps.isRunnable(step)
        && (steps.isRequired(step) || steps.isShown(step))
        && (steps.isOfGroup(step)
            ? !unmanagedGroups.get(steps.unit(step))
            : table.managed[steps.member(step)]);
  }

  private boolean isWaitedFor(Ordering ordering) {
    int first = ordering.first();
    if (!steps.isRunnable(first) && !ordering.isConsequential()) {
      return false;
    }
    if (ordering.kind() == Ordering.APART && !meet(first, ordering.then())) {
      return false;
    }
    return steps.isRequired(first) || steps.isShown(first);
  }

  /** Whether two steps are on the same node. A group's pseudo-steps match every node. */
  private boolean meet(int first, int then) {
    if (steps.isOfGroup(first) || steps.isOfGroup(then)) {
      return true;
    }
    return nodeOf(first) == nodeOf(then);
  }

  private int nodeOf(int step) {
    int member = steps.member(step);
    return steps.isStart(step) ? chosen[member] : table.current[member];
  }
}
