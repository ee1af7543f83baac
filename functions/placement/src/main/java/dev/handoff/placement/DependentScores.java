package dev.handoff.placement;

import org.jspecify.annotations.Nullable;

/**
 * Adds the scores of dependents to their primary: each dependent's scores times the colocation's
 * factor, then those of its own dependents, each with its own factor. A branch that would leave no
 * allowed node is dropped.
 */
final class DependentScores {

  private final ScoreTable table;
  private final Links links;
  private final boolean[] merging;

  DependentScores(ScoreTable table, Links links) {
    this.table = table;
    this.links = links;
    this.merging = new boolean[table.memberCount + table.unitCount()];
  }

  /** Adds the scores of the member's dependents to its own. */
  void into(int member) {
    for (Link link : links.withThis(member)) {
      if (reaches(link)) {
        // In a colocation cycle, a branch may read scores that the previous branch has changed.
        Branch branch = new Branch(member, link.factor(), link.absolute());
        table.setRow(member, add(branch, link.dependent(), table.row(member)));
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

    Branch along(Link link) {
      float sign = factor < 0 ? -1 : 1;
      return new Branch(member, sign * link.factor(), absolute && link.absolute());
    }
  }

  private boolean reaches(Link link) {
    return link.influence() || !table.isActive(link.primary());
  }

  private int[] add(Branch branch, int end, int[] row) {
    int mark = table.recorder.mark();
    int[] merged = merged(branch, end, row.clone());
    if (merged == null) {
      table.recorder.forget(mark);
      return row;
    }
    return merged;
  }

  /** The row with the branch merged in; null when it is to be dropped. The row may be changed. */
  private int @Nullable [] merged(Branch branch, int end, int[] row) {
    if (merging[end]) {
      return null;
    }
    merging[end] = true;
    int[] work = row;
    if (table.isGroup(end)) {
      int mark = table.recorder.mark();
      int[] merged = merged(branch, table.firstMember(end), work.clone());
      if (merged == null) {
        table.recorder.forget(mark);
      } else {
        work = merged;
      }
    } else {
      merge(branch, end, work);
    }
    boolean keep = table.anyAllowed(work);
    if (keep) {
      for (Link link : links.withThis(table.lastMember(end))) {
        if (reaches(link)) {
          work = add(branch.along(link), link.dependent(), work);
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
