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
  private final int cloneHead;
  private final PlacementConstraint.Clone options;
  private final IntBinaryOperator assignInstance;
  private final int[] instancesOnNode;
  private final int usableNodeCount;

  /**
   * Prepares the distribution of one clone.
   *
   * @param assignInstance places an instance, with a preferred node or -1, and returns its node or
   *     -1
   */
  CloneDistribution(
      ScoreTable table, Links links, int cloneHead, IntBinaryOperator assignInstance) {
    this.table = table;
    this.links = links;
    this.cloneHead = cloneHead;
    this.options = table.cloneOptions(cloneHead);
    this.assignInstance = assignInstance;
    this.instancesOnNode = new int[table.nodeCount];
    this.usableNodeCount =
        (int)
            IntStream.range(0, table.nodeCount)
                .filter(n -> table.available[n] && table.score(cloneHead, n) != Sum.ABSENT)
                .count();
  }

  void placeInstances() {
    int evenShare = Math.max(1, options.instances() / Math.max(1, usableNodeCount));
    List<Integer> waiting = new ArrayList<>();
    Comparator<Integer> order =
        Comparator.comparingInt(this::placementRank)
            .thenComparingInt(i ->
                placementRank(i) < 2
                    ? -links.colocationScoreOnNode(cloneHead, currentNodeOf(i))
                    : 0);
    for (int instance : table.instances(cloneHead).stream().sorted(order).toList()) {
      int current = currentNodeOf(instance);
      if (placementRank(instance) > 0
          || instancesOnNode[current] >= evenShare
          || !tryPlaceInstance(instance, current)) {
        waiting.add(instance);
      }
    }
    waiting.forEach(instance -> tryPlaceInstance(instance, -1));
  }

  private int currentNodeOf(int instance) {
    return table.currentNode[table.firstMember(instance)];
  }

  /** From first to last: healthy, failed, on an unavailable node, stopped, on a banned node. */
  private int placementRank(int instance) {
    int current = currentNodeOf(instance);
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
  private boolean tryPlaceInstance(int instance, int preferredNode) {
    links.copyCloneLinksToInstance(cloneHead, instance, options.instances() < usableNodeCount);
    for (int node = 0; node < table.nodeCount; node++) {
      int cloneScore = Math.max(table.score(cloneHead, node), -Sum.INFINITY);
      int score =
          cloneScore < 0
              ? cloneScore
              : instancesOnNode[node] < options.maxPerNode() ? 0 : -Sum.INFINITY;
      for (int member = table.firstMember(instance);
          score < 0 && member <= table.lastMember(instance);
          member++) {
        table.addScore(
            member,
            node,
            score,
            Recorder.Source.LOCATION,
            PlacementConstraint.OnNode.configured(
                options.id(), options.id(), table.nodes.get(node), new Score(score)));
      }
    }
    int chosen = assignInstance.applyAsInt(instance, preferredNode);
    if (chosen >= 0 && preferredNode >= 0 && chosen != preferredNode) {
      // A group keeps the other node and is not counted:
      // findings/pacemaker-cloned-group-loses-node.sh.
      return table.isGroup(instance);
    }
    if (chosen >= 0) {
      instancesOnNode[chosen]++;
    }
    return true;
  }
}
