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

  /** The chosen node, or -1. */
  private final int[] node;

  /** Ends that are not decided yet. */
  private final boolean[] open;

  private final boolean[] underWay;

  /** How many resources this pass has given to each node. */
  private final int[] load;

  /** The node that the clone instance being placed keeps if no other is better, or -1. */
  private int preferred = -1;

  private Allocation(ScoreTable table, Links links) {
    this.table = table;
    this.links = links;
    int ends = table.memberCount + table.unitCount();
    node = new int[table.memberCount];
    open = new boolean[ends];
    underWay = new boolean[ends];
    load = new int[table.nodeCount];
    Arrays.fill(open, true);
    Arrays.fill(node, -1);
  }

  /** Returns the chosen node of each member, or -1. */
  static int[] of(ScoreTable table, Links links) {
    Allocation allocation = new Allocation(table, links);
    Integer[] units = new Integer[table.unitCount()];
    Arrays.setAll(units, unit -> unit);
    Arrays.sort(units, Comparator.comparingInt(unit -> -table.unit(unit).priority()));
    for (int unit : units) {
      allocation.assign(table.endOf(unit));
    }
    return allocation.node;
  }

  private void assign(int end) {
    int head = table.isCloneHead(end) ? end : table.cloneHeadOf(end);
    if (head >= 0) {
      assignClone(head);
    } else {
      assignEnd(end);
    }
  }

  private void assignClone(int head) {
    if (open[head] && !underWay[head]) {
      underWay[head] = true;
      List.copyOf(links.thisWith(head)).forEach(link -> assign(link.primary()));
      new CloneDistribution(table, links, head, this::assignInstance).run();
      open[head] = false;
    }
  }

  /** Places an instance. A primitive that does not get the preferred node is open again. */
  private int assignInstance(int instance, int prefer) {
    int first = table.firstMember(instance);
    int[] scores = table.row(first);
    int mark = table.recorder.mark();
    preferred = prefer;
    assignEnd(instance);
    preferred = -1;
    int chosen = node[first];
    if (prefer >= 0 && chosen >= 0 && chosen != prefer && !table.isGroup(instance)) {
      table.setRow(first, scores);
      table.recorder.forget(mark);
      open[instance] = true;
      for (int member = first; member <= table.lastMember(instance); member++) {
        if (node[member] >= 0) {
          load[node[member]]--;
        }
        node[member] = -1;
        open[member] = true;
      }
    }
    return chosen;
  }

  private void assignEnd(int end) {
    if (table.isGroup(end)) {
      assignGroup(end);
    } else {
      assignMember(end);
    }
  }

  private void assignGroup(int group) {
    if (!open[group] || underWay[group]) {
      return;
    }
    underWay[group] = true;
    if (!links.thisWith(group).isEmpty() || !links.withThis(group).isEmpty()) {
      links.expand(group);
    }
    for (int member = table.firstMember(group); member <= table.lastMember(group); member++) {
      assignMember(member);
    }
    underWay[group] = false;
    open[group] = false;
  }

  private void assignMember(int member) {
    int unit = table.unitOf[member];
    if (table.unit(unit).group() && !underWay[table.memberCount + unit]) {
      assignGroup(table.memberCount + unit);
    }
    if (!open[member] || underWay[member]) {
      return;
    }
    underWay[member] = true;
    // The list may grow while a primary's group expands. Those additions are ignored.
    for (Link link : List.copyOf(links.thisWith(member))) {
      assign(link.primary());
      follow(member, link);
    }
    links.addDependentScores(member);
    finish(member);
    underWay[member] = false;
  }

  /** Applies the primary's placement to a dependent's scores. */
  private void follow(int dependent, Link link) {
    if (open[link.primary()]) {
      return;
    }
    if (table.isCloneHead(link.primary())) {
      followClone(dependent, link);
      return;
    }
    int primary =
        link.mandatory() ? table.lastMember(link.primary()) : table.firstMember(link.primary());
    if (open[primary]) {
      return;
    }
    int at = node[primary];
    if (at < 0 && link.score() < 0) {
      return;
    }
    int[] row = table.row(dependent);
    int mark = table.recorder.mark();
    for (int n = 0; n < table.nodeCount; n++) {
      int change = change(link.score(), n, at);
      if (row[n] != Sum.ABSENT && change != 0) {
        row[n] = Sum.of(change, row[n]);
        table.recorder.add(dependent, n, change, Source.FOLLOWS, link);
      }
    }
    if (link.absolute() || table.anyAllowed(row)) {
      table.setRow(dependent, row);
    } else {
      table.recorder.forget(mark);
    }
  }

  private void followClone(int dependent, Link link) {
    List<Integer> instances = table.instances(link.primary());
    List<Integer> usable =
        instances.stream()
            .filter(i -> nodeOf(i) >= 0 && !table.blocked[table.firstMember(i)])
            .toList();
    if (table.interleaves(link.dependent(), link.primary()) && !usable.isEmpty()) {
      Comparator<Integer> best =
          Comparator.comparingLong((Integer i) -> -(long) table.score(dependent, nodeOf(i)))
              .thenComparingInt(i -> load[nodeOf(i)])
              .thenComparing(i -> table.nodes.get(nodeOf(i)));
      follow(dependent, link.withPrimary(Collections.min(usable, best)));
    } else if (link.mandatory()) {
      List<Integer> nodes = usable.stream().map(this::nodeOf).toList();
      for (int n = 0; n < table.nodeCount; n++) {
        if (!nodes.contains(n)) {
          table.add(dependent, n, -Sum.INFINITY, Source.FOLLOWS, link);
        }
      }
    } else {
      instances.forEach(instance -> follow(dependent, link.withPrimary(instance)));
    }
  }

  private int nodeOf(int end) {
    return node[table.firstMember(end)];
  }

  private static int change(int score, int node, int primaryAt) {
    if (primaryAt < 0) {
      return -score;
    }
    if (node == primaryAt) {
      return score < Sum.INFINITY ? score : 0;
    }
    return score >= Sum.INFINITY ? -score : 0;
  }

  private void finish(int member) {
    open[member] = false;
    if (table.members[member].settings().targetRole() == TargetRole.STOPPED) {
      table.addEverywhere(member, -Sum.INFINITY, Source.TARGET_ROLE, table.members[member]);
    }
    table.recorder.decided(member, load);
    if (!table.managed[member]) {
      give(member, table.current[member]);
    } else if (!table.problem.policy().stopAll()) {
      int best = bestNode(member);
      boolean keeps =
          preferred >= 0
              && best >= 0
              && table.worth(member, preferred) >= table.worth(member, best);
      give(member, keeps ? preferred : best);
    }
  }

  private void give(int member, int chosen) {
    node[member] = chosen;
    if (chosen >= 0) {
      load[chosen]++;
    }
  }

  /**
   * Returns the allowed node with the highest score, or -1 if there is none. Ties go to the node
   * with the fewest resources so far, then to the member's current node, then to the first name in
   * byte order.
   */
  private int bestNode(int member) {
    int best = -1;
    for (int node = 0; node < table.nodeCount; node++) {
      if (table.available[node]
          && table.worth(member, node) >= 0
          && (best < 0 || isBetter(member, node, best))) {
        best = node;
      }
    }
    int current = table.current[member];
    int head = table.cloneHeadOf(member);
    if (best >= 0
        && table.worth(member, best) > 0
        && (head < 0 || !table.cloneOptions(head).unique())
        && current >= 0
        && table.available[current]
        && table.worth(member, current) == table.worth(member, best)) {
      // Load balancing moves a resource at score 0, but not at a positive score.
      return current;
    }
    return best;
  }

  private boolean isBetter(int member, int node, int best) {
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
