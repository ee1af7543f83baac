package dev.handoff.placement;

import dev.handoff.events.spec.Score;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/**
 * Spreads the instances of a clone as Pacemaker 2.1.5 does: healthy instances keep their nodes, up
 * to an even share; then each of the others takes the best node that has room. Running instances
 * choose in the order of the colocation scores of their nodes.
 */
final class CloneDistribution {
  private final ScoreTable table;
  private final Links links;
  private final int head;
  private final PlacementConstraint.Clone options;
  private final IntBinaryOperator assign;
  private final int[] count;
  private final int usableNodes;

  /**
   * Prepares the distribution of one clone.
   *
   * @param assign places an instance, with a preferred node or -1, and returns its node or -1
   */
  CloneDistribution(ScoreTable table, Links links, int head, IntBinaryOperator assign) {
    this.table = table;
    this.links = links;
    this.head = head;
    this.options = table.cloneOptions(head);
    this.assign = assign;
    this.count = new int[table.nodeCount];
    this.usableNodes =
        (int)
            IntStream.range(0, table.nodeCount)
                .filter(n -> table.available[n] && table.score(head, n) != Sum.ABSENT)
                .count();
  }

  void run() {
    int share = Math.max(1, options.instances() / Math.max(1, usableNodes));
    List<Integer> waiting = new ArrayList<>();
    Comparator<Integer> order =
        Comparator.comparingInt(this::rank)
            .thenComparingInt(i -> rank(i) < 2 ? -links.partnerScore(head, current(i)) : 0);
    for (int instance : table.instances(head).stream().sorted(order).toList()) {
      int current = current(instance);
      if (rank(instance) > 0 || count[current] >= share || !place(instance, current)) {
        waiting.add(instance);
      }
    }
    waiting.forEach(instance -> place(instance, -1));
  }

  private int current(int instance) {
    return table.current[table.firstMember(instance)];
  }

  /** From first to last: healthy, failed, on an unavailable node, stopped, on a banned node. */
  private int rank(int instance) {
    int current = current(instance);
    int first = table.firstMember(instance);
    if (current < 0) {
      return 3;
    }
    if (table.score(first, current) < 0) {
      return 4;
    }
    if (!table.available[current]) {
      return 2;
    }
    return table.members[first].observed().failures().stream()
            .anyMatch(f -> f.reaction() == Member.Reaction.RECOVER)
        ? 1
        : 0;
  }

  /** Returns false if the instance is still to be placed. */
  private boolean place(int instance, int preferred) {
    links.inherit(head, instance, options.instances() < usableNodes);
    for (int node = 0; node < table.nodeCount; node++) {
      int ofClone = Math.max(table.score(head, node), -Sum.INFINITY);
      int score = ofClone < 0 ? ofClone : count[node] < options.perNode() ? 0 : -Sum.INFINITY;
      for (int member = table.firstMember(instance);
          score < 0 && member <= table.lastMember(instance);
          member++) {
        table.add(
            member,
            node,
            score,
            Recorder.Source.LOCATION,
            PlacementConstraint.OnNode.configured(
                options.id(), options.id(), table.nodes.get(node), new Score(score)));
      }
    }
    int chosen = assign.applyAsInt(instance, preferred);
    if (chosen >= 0 && preferred >= 0 && chosen != preferred) {
      // A group keeps the other node and is not counted:
      // findings/pacemaker-cloned-group-loses-node.sh.
      return table.isGroup(instance);
    }
    if (chosen >= 0) {
      count[chosen]++;
    }
    return true;
  }
}
