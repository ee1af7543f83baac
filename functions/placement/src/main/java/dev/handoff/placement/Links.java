package dev.handoff.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the colocation constraints for {@code Allocation}. A colocation has two ends: a
 * dependent, and the primary whose placement it follows. Each member of a group is implicitly
 * colocated with the previous member, with score INFINITY.
 *
 * <p>Colocations are applied in the order of the resource at the other end: higher priority first,
 * then groups before single resources, then by ID. Of two colocations with the same resource, the
 * one defined later comes first.
 */
final class Links {

  private final ScoreTable table;
  private final @Nullable List<Link>[] thisWith;
  private final @Nullable List<Link>[] withThis;
  private final List<Link> apart = new ArrayList<>(0);
  private final boolean[] merging;

  @SuppressWarnings({"unchecked", "rawtypes"})
  Links(ScoreTable table) {
    this.table = table;
    int ends = table.memberCount + table.unitCount();
    thisWith = new List[ends];
    withThis = new List[ends];
    merging = new boolean[ends];
    for (PlacementConstraint constraint : table.problem.constraints()) {
      if (constraint instanceof PlacementConstraint.Colocation colocation) {
        add(colocation);
      }
    }
    for (int member = 1; member < table.memberCount; member++) {
      if (table.unitOf[member] == table.unitOf[member - 1]) {
        Member m = table.members[member];
        add(new Link(m.name(), member, member - 1, Sum.INFINITY, m.settings().critical()));
      }
    }
  }

  private void add(PlacementConstraint.Colocation constraint) {
    int dependent = table.ends.indexOf(constraint.dependent());
    int primary = table.ends.indexOf(constraint.primary());
    int score = constraint.score().value();
    if (dependent >= 0 && primary >= 0 && score != 0) {
      add(new Link(constraint.id(), dependent, primary, score, constraint.influence()));
    }
  }

  private void add(Link link) {
    if (link.score() <= -Sum.INFINITY) {
      apart.add(link);
    }
    addThisWith(link.dependent(), link);
    addWithThis(link.primary(), link);
  }

  private void addThisWith(int end, Link link) {
    List<Link> links = thisWith[end];
    if (links == null) {
      thisWith[end] = links = new ArrayList<>(2);
    }
    int at = 0;
    while (at < links.size() && order(link.primary(), links.get(at).primary()) > 0) {
      at++;
    }
    links.add(at, link);
  }

  private void addWithThis(int end, Link link) {
    List<Link> links = withThis[end];
    if (links == null) {
      withThis[end] = links = new ArrayList<>(2);
    }
    int at = 0;
    while (at < links.size() && order(link.dependent(), links.get(at).dependent()) > 0) {
      at++;
    }
    links.add(at, link);
  }

  private int order(int partner, int other) {
    int byPriority = Integer.compare(table.priority(other), table.priority(partner));
    if (byPriority != 0) {
      return byPriority;
    }
    int byKind = Integer.compare(rank(other), rank(partner));
    return byKind != 0 ? byKind : table.ends.get(partner).compareTo(table.ends.get(other));
  }

  /** The colocations in which the end is the dependent. */
  List<Link> thisWith(int end) {
    List<Link> links = thisWith[end];
    return links == null ? List.of() : links;
  }

  /** The colocations in which the end is the primary. */
  List<Link> withThis(int end) {
    List<Link> links = withThis[end];
    return links == null ? List.of() : links;
  }

  /** The colocations with score -INFINITY, which keep resources on different nodes. */
  List<Link> apart() {
    return apart;
  }

  /**
   * Passes a group's colocations to its members when the group is placed. Its first member follows
   * the group's primaries, and the group's dependents follow its last member. An unmanaged member
   * breaks the chain inside the group, so all later members get the mandatory colocations.
   */
  void expand(int group) {
    int first = table.firstMember(group);
    List<Link> own = thisWith(group);
    own.forEach(link -> addThisWith(first, link));
    boolean unmanaged = !table.managed[first];
    for (int member = first + 1; member <= table.lastMember(group); member++) {
      if (unmanaged) {
        for (Link link : own) {
          if (link.mandatory()) {
            addThisWith(member, link);
          }
        }
      }
      unmanaged |= !table.managed[member];
    }
    withThis(group).forEach(link -> addWithThis(table.lastMember(group), link));
    thisWith[group] = null;
    withThis[group] = null;
  }

  private int rank(int end) {
    return table.isCloneHead(end) ? 2 : table.isGroup(end) ? 1 : 0;
  }

  /**
   * Hands a clone's colocations to an instance.
   *
   * @param all false if every node gets an instance anyway, so that mere preferences do not count
   */
  void inherit(int head, int instance, boolean all) {
    for (Link link : thisWith(head)) {
      if (all || link.score() < 0 || link.mandatory()) {
        addThisWith(instance, link);
      }
    }
    for (Link link : withThis(head)) {
      if (all || link.score() < 0) {
        addWithThis(instance, link);
      }
    }
  }

  /**
   * Adds the scores of dependents to their primary: each dependent's scores times the colocation's
   * factor, then those of its own dependents, each with its own factor. A branch that would leave
   * no allowed node is dropped.
   */
  void addDependentScores(int member) {
    for (Link link : withThis(member)) {
      if (reaches(link)) {
        // In a colocation cycle, a branch may read scores that the previous branch has changed.
        Branch branch = new Branch(member, link.factor(), link.absolute());
        table.setRow(member, withBranch(branch, link.dependent(), table.row(member)));
      }
    }
  }

  /**
   * A path from a dependent to the member that it follows.
   *
   * @param factor of the last link
   * @param absolute whether every link is absolute. Only then does a dependent that must stay on
   *     its node affect the member
   */
  private record Branch(int member, float factor, boolean absolute) {

    Branch withLink(Link link) {
      float sign = factor < 0 ? -1 : 1;
      return new Branch(member, sign * link.factor(), absolute && link.absolute());
    }
  }

  /**
   * Returns what a clone's colocation partners add to its score on one node. Nothing is recorded.
   */
  int partnerScore(int head, int node) {
    int[] row = new int[table.nodeCount];
    Arrays.fill(row, Sum.ABSENT);
    row[node] = 0;
    int mark = table.recorder.mark();
    for (Link link : thisWith(head)) {
      row = withBranch(new Branch(head, link.factor(), false), link.primary(), row);
    }
    for (Link link : withThis(head)) {
      if (reaches(link)) {
        row = withBranch(new Branch(head, link.factor(), false), link.dependent(), row);
      }
    }
    table.recorder.forget(mark);
    return row[node];
  }

  private boolean reaches(Link link) {
    return link.influence() || !table.isActive(link.primary());
  }

  private int[] withBranch(Branch branch, int end, int[] row) {
    int mark = table.recorder.mark();
    int[] merged = merged(branch, end, row.clone());
    if (merged == null) {
      table.recorder.forget(mark);
      return row;
    }
    return merged;
  }

  /**
   * Returns the row of scores with the branch's scores added, or null if the branch must be
   * dropped. This method may modify the given row.
   */
  private int @Nullable [] merged(Branch branch, int end, int[] row) {
    if (merging[end]) {
      return null;
    }
    merging[end] = true;
    int[] work = row;
    if (table.isGroup(end)) {
      work = withBranch(branch, table.firstMember(end), work);
    } else {
      merge(branch, end, work);
    }
    boolean keep = table.anyAllowed(work);
    if (keep) {
      for (Link link : withThis(table.lastMember(end))) {
        if (reaches(link)) {
          work = withBranch(branch.withLink(link), link.dependent(), work);
        }
      }
    }
    merging[end] = false;
    return keep ? work : null;
  }

  private void merge(Branch branch, int from, int[] row) {
    float factor = branch.factor();
    boolean sameUnit = table.unitOf[from] == table.unitOf[branch.member()];
    for (int node = 0; node < table.nodeCount; node++) {
      if (row[node] == Sum.ABSENT) {
        continue;
      }
      int there = branch.absolute() ? table.worth(from, node) : table.score(from, node);
      int worth = pulled(there, node, factor);
      if (worth != 0) {
        row[node] = Sum.of(worth, row[node]);
      }
      // All members of a group stay for the same reason, and each records it separately.
      boolean recordedSeparately = sameUnit && table.holds(from, node);
      int recorded = recordedSeparately ? pulled(table.score(from, node), node, factor) : worth;
      if (recorded != 0) {
        table.recorder.pulled(branch.member(), node, recorded, from, factor);
      }
    }
  }

  /** Returns what a dependent's score on a node adds to its primary. */
  private int pulled(int there, int node, float factor) {
    int score = table.available[node] ? Math.max(there, -Sum.INFINITY) : -Sum.INFINITY;
    // The negative score of an anti-colocated dependent does not attract the primary.
    return factor < 0 && score < 0 ? 0 : Sum.scaled(score, factor);
  }
}
