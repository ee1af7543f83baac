package dev.handoff.placement;

import dev.handoff.events.spec.GroupSpec.TargetRole;
import dev.handoff.placement.Recorder.Source;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses a node for each resource from its scores and colocations. Units (groups, clones and
 * single resources) are placed by priority, and then in the order of their definition. A group's
 * members are placed in order, and the primary of a colocation is placed before its dependents.
 */
final class Allocation {

  private final ScoreTable table;
  private final Links links;

  /** The index of the node chosen for each member, or -1 if the member has no node. */
  private final int[] chosenNode;

  /**
   * Whether each member or group has yet to be placed, indexed by constraint end (see {@link
   * ScoreTable}).
   */
  private final boolean[] unplaced;

  private final boolean[] inProgress;

  /** The number of resources that have been assigned to each node so far. */
  private final int[] load;

  /**
   * The preferred node of the clone instance that is being placed, or -1 if there is none. The
   * instance gets this node unless another node has a higher score.
   */
  private int preferredNode = -1;

  private Allocation(ScoreTable table, Links links) {
    this.table = table;
    this.links = links;
    int ends = table.memberCount + table.unitCount();
    chosenNode = new int[table.memberCount];
    unplaced = new boolean[ends];
    inProgress = new boolean[ends];
    load = new int[table.nodeCount];
    Arrays.fill(unplaced, true);
    Arrays.fill(chosenNode, -1);
  }

  /**
   * Returns the index of the node chosen for each member, with -1 for a member that gets no node.
   */
  static int[] chooseNodes(ScoreTable table, Links links) {
    Allocation allocation = new Allocation(table, links);
    Integer[] units = new Integer[table.unitCount()];
    Arrays.setAll(units, unit -> unit);
    Arrays.sort(units, Comparator.comparingInt(unit -> -table.unit(unit).priority()));
    for (int unit : units) {
      allocation.assignResourceOrClone(table.endOf(unit));
    }
    return allocation.chosenNode;
  }

  private void assignResourceOrClone(int end) {
    int cloneHead = table.isCloneHead(end) ? end : table.cloneHeadOf(end);
    if (cloneHead >= 0) {
      assignClone(cloneHead);
    } else {
      assignGroupOrMember(end);
    }
  }

  private void assignClone(int cloneHead) {
    if (unplaced[cloneHead] && !inProgress[cloneHead]) {
      inProgress[cloneHead] = true;
      List.copyOf(links.linksToPrimaries(cloneHead))
          .forEach(link -> assignResourceOrClone(link.primary()));
      new CloneDistribution(table, links, cloneHead, this::assignCloneInstance).placeInstances();
      unplaced[cloneHead] = false;
    }
  }

  /**
   * Assigns a clone instance to a node, and returns that node, or -1 if there is none. If the
   * instance is a single resource and gets a node other than the preferred one, the assignment is
   * undone so that the instance can be placed again later.
   *
   * @param nodeToPrefer the preferred node, or -1 if there is none
   */
  private int assignCloneInstance(int instance, int nodeToPrefer) {
    int first = table.firstMember(instance);
    int[] savedScores = table.copyRow(first);
    int checkpoint = table.recorder.checkpoint();
    preferredNode = nodeToPrefer;
    assignGroupOrMember(instance);
    preferredNode = -1;
    int chosen = chosenNode[first];
    if (nodeToPrefer >= 0 && chosen >= 0 && chosen != nodeToPrefer && !table.isGroup(instance)) {
      table.setRow(first, savedScores);
      table.recorder.rollBackTo(checkpoint);
      unplaced[instance] = true;
      for (int member = first; member <= table.lastMember(instance); member++) {
        if (chosenNode[member] >= 0) {
          load[chosenNode[member]]--;
        }
        chosenNode[member] = -1;
        unplaced[member] = true;
      }
    }
    return chosen;
  }

  private void assignGroupOrMember(int end) {
    if (table.isGroup(end)) {
      assignGroup(end);
    } else {
      assignMember(end);
    }
  }

  private void assignGroup(int group) {
    if (!unplaced[group] || inProgress[group]) {
      return;
    }
    inProgress[group] = true;
    if (!links.linksToPrimaries(group).isEmpty() || !links.linksFromDependents(group).isEmpty()) {
      links.transferGroupLinksToMembers(group);
    }
    for (int member = table.firstMember(group); member <= table.lastMember(group); member++) {
      assignMember(member);
    }
    inProgress[group] = false;
    unplaced[group] = false;
  }

  private void assignMember(int member) {
    int unit = table.unitOf[member];
    if (table.unit(unit).isGroup() && !inProgress[table.memberCount + unit]) {
      assignGroup(table.memberCount + unit);
    }
    if (!unplaced[member] || inProgress[member]) {
      return;
    }
    inProgress[member] = true;
    // Iterate over a copy, because the list can grow during the loop: placing a group transfers the
    // group's colocations to its members. The loop ignores those additions.
    for (Link link : List.copyOf(links.linksToPrimaries(member))) {
      assignResourceOrClone(link.primary());
      applyColocation(member, link);
    }
    links.addDependentScores(member);
    chooseNodeForMember(member);
    inProgress[member] = false;
  }

  /**
   * Adjusts the node scores of a colocation's dependent according to the node that was chosen for
   * its primary. An optional colocation is ignored if it would leave the dependent no allowed node.
   */
  private void applyColocation(int dependent, Link link) {
    if (unplaced[link.primary()]) {
      return;
    }
    if (table.isCloneHead(link.primary())) {
      applyColocationWithClone(dependent, link);
      return;
    }
    int primary =
        link.isMandatory() ? table.lastMember(link.primary()) : table.firstMember(link.primary());
    if (unplaced[primary]) {
      return;
    }
    int primaryNode = chosenNode[primary];
    if (primaryNode < 0 && link.score() < 0) {
      return;
    }
    int[] row = table.copyRow(dependent);
    int checkpoint = table.recorder.checkpoint();
    for (int n = 0; n < table.nodeCount; n++) {
      int change = colocationScoreChange(link.score(), n, primaryNode);
      if (row[n] != Sum.ABSENT && change != 0) {
        row[n] = Sum.of(change, row[n]);
        table.recorder.recordScore(dependent, n, change, Source.FOLLOWS, link);
      }
    }
    if (link.hasInfiniteScore() || table.hasAllowedNode(row)) {
      table.setRow(dependent, row);
    } else {
      table.recorder.rollBackTo(checkpoint);
    }
  }

  private void applyColocationWithClone(int dependent, Link link) {
    List<Integer> instances = table.instances(link.primary());
    List<Integer> usable =
        instances.stream()
            .filter(i -> chosenNodeOf(i) >= 0 && !table.blocked[table.firstMember(i)])
            .toList();
    if (table.areInterleavedClones(link.dependent(), link.primary()) && !usable.isEmpty()) {
      Comparator<Integer> best =
          Comparator.comparingLong((Integer i) -> -(long) table.score(dependent, chosenNodeOf(i)))
              .thenComparingInt(i -> load[chosenNodeOf(i)])
              .thenComparing(i -> table.nodes.get(chosenNodeOf(i)));
      applyColocation(dependent, link.withPrimary(Collections.min(usable, best)));
    } else if (link.isMandatory()) {
      List<Integer> nodes = usable.stream().map(this::chosenNodeOf).toList();
      for (int n = 0; n < table.nodeCount; n++) {
        if (!nodes.contains(n)) {
          table.addScore(dependent, n, -Sum.INFINITY, Source.FOLLOWS, link);
        }
      }
    } else {
      instances.forEach(instance -> applyColocation(dependent, link.withPrimary(instance)));
    }
  }

  private int chosenNodeOf(int end) {
    return chosenNode[table.firstMember(end)];
  }

  private static int colocationScoreChange(int score, int node, int primaryNode) {
    if (primaryNode < 0) {
      return -score;
    }
    if (node == primaryNode) {
      return score < Sum.INFINITY ? score : 0;
    }
    return score >= Sum.INFINITY ? -score : 0;
  }

  private void chooseNodeForMember(int member) {
    unplaced[member] = false;
    if (table.members[member].settings().targetRole() == TargetRole.STOPPED) {
      table.addScoreOnAllNodes(member, -Sum.INFINITY, Source.TARGET_ROLE, table.members[member]);
    }
    table.recorder.recordDecision(member, load);
    if (!table.managed[member]) {
      assignToNode(member, table.currentNode[member]);
    } else if (!table.problem.policy().stopAll()) {
      int best = bestNode(member);
      boolean keepsPreferred =
          preferredNode >= 0
              && best >= 0
              && table.effectiveScore(member, preferredNode) >= table.effectiveScore(member, best);
      assignToNode(member, keepsPreferred ? preferredNode : best);
    }
  }

  private void assignToNode(int member, int node) {
    chosenNode[member] = node;
    if (node >= 0) {
      load[node]++;
    }
  }

  /**
   * Returns the allowed node with the highest score, or -1 if there is none.
   *
   * <p>The member's current node wins a tie at a positive score, except in a globally unique clone.
   * Other ties go to the node with the fewest resources so far, then to the current node, then to
   * the first name in byte order.
   */
  private int bestNode(int member) {
    int best = -1;
    for (int node = 0; node < table.nodeCount; node++) {
      if (table.available[node]
          && table.effectiveScore(member, node) >= 0
          && (best < 0 || isBetterNode(member, node, best))) {
        best = node;
      }
    }
    int current = table.currentNode[member];
    int cloneHead = table.cloneHeadOf(member);
    if (best >= 0
        && table.effectiveScore(member, best) > 0
        && (cloneHead < 0 || !table.cloneOptions(cloneHead).unique())
        && current >= 0
        && table.available[current]
        && table.effectiveScore(member, current) == table.effectiveScore(member, best)) {
      // Keep the resource on its current node, because no other node scores higher. As in
      // Pacemaker, load balancing moves a running resource only if its best score is 0.
      return current;
    }
    return best;
  }

  private boolean isBetterNode(int member, int node, int bestSoFar) {
    int byScore =
        Integer.compare(
            table.effectiveScore(member, node), table.effectiveScore(member, bestSoFar));
    if (byScore != 0) {
      return byScore > 0;
    }
    if (load[node] != load[bestSoFar]) {
      return load[node] < load[bestSoFar];
    }
    int current = table.currentNode[member];
    if (node == current || bestSoFar == current) {
      return node == current;
    }
    return table.nodes.get(node).compareTo(table.nodes.get(bestSoFar)) < 0;
  }
}
