package dev.handoff.placement;

import dev.handoff.events.spec.Constraint.ExtraLoad;
import dev.handoff.events.spec.Score;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.IntStream;

/** Applies {@code extra-load} constraints to the numbers of resources that break ties. */
final class ExtraLoads {
  private ExtraLoads() {}

  /**
   * Applies a constraint if it is due just before this member chooses its node.
   *
   * @param chosen the node of each member so far, or -1
   * @param load the number of resources on each node; it never gets negative
   */
  static void apply(ExtraLoad extra, int member, ScoreTable table, int[] chosen, int[] load) {
    if (member(extra.before(), table) == member) {
      nodes(extra, table, chosen, load)
          .filter(node -> node >= 0)
          .forEach(node -> load[node] = Math.max(0, load[node] + extra.count()));
    }
  }

  private static IntStream nodes(ExtraLoad extra, ScoreTable table, int[] chosen, int[] load) {
    if (extra.with() != null) {
      int with = member(extra.with(), table);
      return IntStream.of(with < 0 ? -1 : chosen[with]);
    }
    if (!extra.everywhere().isEmpty()) {
      return IntStream.range(0, table.nodeCount)
          .filter(node -> extra.everywhere().stream().noneMatch(s -> isBanned(s, node, table)));
    }
    Map<String, Score> scores = extra.oneOf();
    return scores.entrySet().stream()
        .filter(entry -> entry.getValue().value() >= 0)
        .map(entry -> table.nodes.indexOf(entry.getKey()))
        .filter(node -> node >= 0 && table.available[node])
        .sorted(
            Comparator.comparingInt((Integer node) ->
                    -scores.getOrDefault(table.nodes.get(node), Score.ZERO).value())
                .thenComparingInt(node -> load[node])
                .thenComparing(table.nodes::get))
        .limit(1)
        .mapToInt(Integer::intValue);
  }

  private static boolean isBanned(String service, int node, ScoreTable table) {
    int member = member(service, table);
    return member < 0
        || table.members[member].observed().failCounts().stream()
            .filter(count -> count.node().equals(table.nodes.get(node)))
            .anyMatch(count -> LocalScores.bans(table.members[member], count, table.problem.now()));
  }

  /** Returns the member of that name, the first member of that group, or -1. */
  private static int member(String name, ScoreTable table) {
    int end = table.ends.indexOf(name);
    return end < 0 ? -1 : table.firstMember(end);
  }
}
