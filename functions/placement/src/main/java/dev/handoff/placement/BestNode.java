package dev.handoff.placement;

/**
 * The choice among the nodes that are left: the higher score, then fewer resources given to the
 * node so far in this pass, then where it runs, then the name in byte order.
 */
final class BestNode {

  private BestNode() {}

  /** Returns the chosen node, or -1 if none is allowed. */
  static int of(ScoreTable table, int[] load, int member) {
    int best = -1;
    for (int node = 0; node < table.nodeCount; node++) {
      if (table.available[node]
          && table.worth(member, node) >= 0
          && (best < 0 || isBetter(table, load, member, node, best))) {
        best = node;
      }
    }
    int current = table.current[member];
    int head = table.clones.headOf(member);
    if (best >= 0
        && table.worth(member, best) > 0
        && (head < 0 || !table.clones.options(head).unique())
        && current >= 0
        && table.available[current]
        && table.worth(member, current) == table.worth(member, best)) {
      // Load balancing moves a resource at score 0, but not at a positive score.
      return current;
    }
    return best;
  }

  private static boolean isBetter(ScoreTable table, int[] load, int member, int node, int best) {
    int byScore = Integer.compare(table.worth(member, node), table.worth(member, best));
    if (byScore != 0) {
      return byScore > 0;
    }
    if (load[node] != load[best]) {
      return load[node] < load[best];
    }
    int current = table.current[member];
    if (node == current || best == current) {
      return node == current;
    }
    return table.nodes.get(node).compareTo(table.nodes.get(best)) < 0;
  }
}
