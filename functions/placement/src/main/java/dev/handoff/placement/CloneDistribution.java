package dev.handoff.placement;

import dev.handoff.events.spec.Score;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/**
 * Distributes the instances of a clone over the nodes as Pacemaker 2.1.5 does. First, healthy
 * instances keep their nodes, up to an even share per node. Then each remaining instance gets the
 * best node that has room. Among running instances, those whose nodes have higher colocation scores
 * are placed first.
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
   * @param assignInstance a function that places an instance, given the instance and its preferred
   *     node, and returns the chosen node. For both nodes, -1 means none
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

  /**
   * Returns the instance's rank in the order of placement, where lower ranks go first: 0 if it is
   * healthy, 1 if it has failed, 2 if its node is unavailable, 3 if it is stopped, and 4 if it is
   * banned from its node.
   */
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

  /**
   * Tries to place an instance, and returns false if it must be placed again later because it did
   * not get its preferred node.
   *
   * @param preferredNode the preferred node, or -1 if there is none
   */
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
      // The instance did not get its preferred node. Return false for a single resource, so that it
      // is placed again. A group keeps the other node without being counted there, to reproduce a
      // Pacemaker bug (internals/findings/pacemaker-cloned-group-loses-node.sh).
      return table.isGroup(instance);
    }
    if (chosen >= 0) {
      instancesOnNode[chosen]++;
    }
    return true;
  }
}
