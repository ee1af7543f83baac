package dev.handoff.importer.pacemaker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Detects cycles in the constraints between groups, which a spec does not allow. */
final class CycleDetector {

  private final Map<String, List<String>> edges = new HashMap<>();

  /**
   * Adds an edge to the graph, unless the edge would create a cycle.
   *
   * @return true if the edge would create a cycle and was therefore not added
   */
  boolean detectCycleOrAddEdge(String from, String to) {
    Set<String> seen = new HashSet<>(Set.of(to));
    Deque<String> pending = new ArrayDeque<>(List.of(to));
    while (!pending.isEmpty()) {
      String current = pending.pop();
      if (current.equals(from)) {
        return true;
      }
      for (String next : edges.getOrDefault(current, List.of())) {
        if (seen.add(next)) {
          pending.push(next);
        }
      }
    }
    edges.computeIfAbsent(from, f -> new ArrayList<>()).add(to);
    return false;
  }
}
