package dev.handoff.placement;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The clones of a problem, by index. The <em>head</em> is the member that stands for a clone. */
final class Clones {
  private final ScoreTable table;
  private final Map<Integer, PlacementConstraint.Clone> byHead = new TreeMap<>();
  private final Map<Integer, Integer> headOfUnit = new TreeMap<>();

  Clones(ScoreTable table) {
    this.table = table;
    for (PlacementConstraint constraint : table.problem.constraints()) {
      if (constraint instanceof PlacementConstraint.Clone clone) {
        int head = table.ends.indexOf(clone.id());
        byHead.put(head, clone);
        for (int i = 1; i <= clone.instances(); i++) {
          headOfUnit.put(table.unitOf[head] + i, head);
        }
      }
    }
  }

  Set<Integer> heads() {
    return byHead.keySet();
  }

  boolean isHead(int end) {
    return !byHead.isEmpty() && byHead.containsKey(end);
  }

  PlacementConstraint.Clone options(int head) {
    return Objects.requireNonNull(byHead.get(head));
  }

  /** The head of the clone that an end is an instance of, or -1. */
  int headOf(int end) {
    return byHead.isEmpty()
        ? -1
        : headOfUnit.getOrDefault(table.unitOf[table.firstMember(end)], -1);
  }

  /** Whether both ends are clones whose instances depend on each other node by node. */
  boolean interleaves(int dependent, int primary) {
    return isHead(dependent) && isHead(primary) && options(dependent).interleave();
  }

  /** The ends of a clone's instances; for any other end, the end itself. */
  List<Integer> instances(int end) {
    if (!isHead(end)) {
      return List.of(end);
    }
    return IntStream.rangeClosed(1, options(end).instances())
        .mapToObj(i -> table.endOf(table.unitOf[end] + i))
        .toList();
  }
}
