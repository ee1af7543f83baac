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
  private final @Nullable List<Link>[] linksByDependent;
  private final @Nullable List<Link>[] linksByPrimary;
  private final List<Link> antiColocations = new ArrayList<>(0);
  private final boolean[] onMergePath;

  @SuppressWarnings({"unchecked", "rawtypes"})
  Links(ScoreTable table) {
    this.table = table;
    int ends = table.memberCount + table.unitCount();
    linksByDependent = new List[ends];
    linksByPrimary = new List[ends];
    onMergePath = new boolean[ends];
    for (PlacementConstraint constraint : table.problem.constraints()) {
      if (constraint instanceof PlacementConstraint.Colocation colocation) {
        addColocation(colocation);
      }
    }
    for (int member = 1; member < table.memberCount; member++) {
      if (table.unitOf[member] == table.unitOf[member - 1]) {
        Member m = table.members[member];
        addLink(new Link(m.name(), member, member - 1, Sum.INFINITY, m.settings().critical()));
      }
    }
  }

  private void addColocation(PlacementConstraint.Colocation constraint) {
    int dependent = table.ends.indexOf(constraint.dependent());
    int primary = table.ends.indexOf(constraint.primary());
    int score = constraint.score().value();
    if (dependent >= 0 && primary >= 0 && score != 0) {
      addLink(new Link(constraint.id(), dependent, primary, score, constraint.influence()));
    }
  }

  private void addLink(Link link) {
    if (link.score() <= -Sum.INFINITY) {
      antiColocations.add(link);
    }
    indexByDependent(link.dependent(), link);
    indexByPrimary(link.primary(), link);
  }

  private void indexByDependent(int end, Link link) {
    List<Link> links = linksByDependent[end];
    if (links == null) {
      linksByDependent[end] = links = new ArrayList<>(2);
    }
    int position = 0;
    while (position < links.size()
        && compareColocationPartners(link.primary(), links.get(position).primary()) > 0) {
      position++;
    }
    links.add(position, link);
  }

  private void indexByPrimary(int end, Link link) {
    List<Link> links = linksByPrimary[end];
    if (links == null) {
      linksByPrimary[end] = links = new ArrayList<>(2);
    }
    int position = 0;
    while (position < links.size()
        && compareColocationPartners(link.dependent(), links.get(position).dependent()) > 0) {
      position++;
    }
    links.add(position, link);
  }

  private int compareColocationPartners(int partner, int other) {
    int byPriority = Integer.compare(table.priority(other), table.priority(partner));
    if (byPriority != 0) {
      return byPriority;
    }
    int byKind = Integer.compare(resourceKindRank(other), resourceKindRank(partner));
    return byKind != 0 ? byKind : table.ends.get(partner).compareTo(table.ends.get(other));
  }

  /** The colocations in which the end is the dependent. */
  List<Link> linksToPrimaries(int end) {
    List<Link> links = linksByDependent[end];
    return links == null ? List.of() : links;
  }

  /** The colocations in which the end is the primary. */
  List<Link> linksFromDependents(int end) {
    List<Link> links = linksByPrimary[end];
    return links == null ? List.of() : links;
  }

  /** The colocations with score -INFINITY, which keep resources on different nodes. */
  List<Link> mandatoryAntiColocations() {
    return antiColocations;
  }

  /**
   * Passes a group's colocations to its members when the group is placed. Its first member follows
   * the group's primaries, and the group's dependents follow its last member. An unmanaged member
   * breaks the chain inside the group, so all later members get the mandatory colocations.
   */
  void transferGroupLinksToMembers(int group) {
    int first = table.firstMember(group);
    List<Link> groupLinks = linksToPrimaries(group);
    groupLinks.forEach(link -> indexByDependent(first, link));
    boolean followsUnmanaged = !table.managed[first];
    for (int member = first + 1; member <= table.lastMember(group); member++) {
      if (followsUnmanaged) {
        for (Link link : groupLinks) {
          if (link.isMandatory()) {
            indexByDependent(member, link);
          }
        }
      }
      followsUnmanaged |= !table.managed[member];
    }
    linksFromDependents(group).forEach(link -> indexByPrimary(table.lastMember(group), link));
    linksByDependent[group] = null;
    linksByPrimary[group] = null;
  }

  private int resourceKindRank(int end) {
    return table.isCloneHead(end) ? 2 : table.isGroup(end) ? 1 : 0;
  }

  /**
   * Hands a clone's colocations to an instance.
   *
   * @param copyAll false if every node gets an instance anyway, so that mere preferences do not
   *     count
   */
  void copyCloneLinksToInstance(int cloneHead, int instance, boolean copyAll) {
    for (Link link : linksToPrimaries(cloneHead)) {
      if (copyAll || link.score() < 0 || link.isMandatory()) {
        indexByDependent(instance, link);
      }
    }
    for (Link link : linksFromDependents(cloneHead)) {
      if (copyAll || link.score() < 0) {
        indexByPrimary(instance, link);
      }
    }
  }

  /**
   * Adds the scores of dependents to their primary: each dependent's scores times the colocation's
   * factor, then those of its own dependents, each with its own factor. A branch that would leave
   * no allowed node is dropped.
   */
  void addDependentScores(int member) {
    for (Link link : linksFromDependents(member)) {
      if (influencesPrimary(link)) {
        // In a colocation cycle, a branch may read scores that the previous branch has changed.
        Branch branch = new Branch(member, link.factor(), link.hasInfiniteScore());
        table.setRow(
            member, addBranchScoresOrSkip(branch, link.dependent(), table.copyRow(member)));
      }
    }
  }

  /**
   * A path from a dependent to the member that it follows.
   *
   * @param factor of the last link
   * @param allInfinite whether every link is absolute. Only then does a dependent that must stay on
   *     its node affect the member
   */
  private record Branch(int member, float factor, boolean allInfinite) {

    Branch withLink(Link link) {
      float sign = factor < 0 ? -1 : 1;
      return new Branch(member, sign * link.factor(), allInfinite && link.hasInfiniteScore());
    }
  }

  /**
   * Returns what a clone's colocation partners add to its score on one node. Nothing is recorded.
   */
  int colocationScoreOnNode(int cloneHead, int node) {
    int[] row = new int[table.nodeCount];
    Arrays.fill(row, Sum.ABSENT);
    row[node] = 0;
    int checkpoint = table.recorder.checkpoint();
    for (Link link : linksToPrimaries(cloneHead)) {
      row = addBranchScoresOrSkip(new Branch(cloneHead, link.factor(), false), link.primary(), row);
    }
    for (Link link : linksFromDependents(cloneHead)) {
      if (influencesPrimary(link)) {
        row =
            addBranchScoresOrSkip(
                new Branch(cloneHead, link.factor(), false), link.dependent(), row);
      }
    }
    table.recorder.rollBackTo(checkpoint);
    return row[node];
  }

  private boolean influencesPrimary(Link link) {
    return link.influence() || !table.isActive(link.primary());
  }

  private int[] addBranchScoresOrSkip(Branch branch, int end, int[] row) {
    int checkpoint = table.recorder.checkpoint();
    int[] merged = tryAddBranchScores(branch, end, row.clone());
    if (merged == null) {
      table.recorder.rollBackTo(checkpoint);
      return row;
    }
    return merged;
  }

  /**
   * Returns the row of scores with the branch's scores added, or null if the branch must be
   * dropped. This method may modify the given row.
   */
  private int @Nullable [] tryAddBranchScores(Branch branch, int end, int[] row) {
    if (onMergePath[end]) {
      return null;
    }
    onMergePath[end] = true;
    int[] result = row;
    if (table.isGroup(end)) {
      result = addBranchScoresOrSkip(branch, table.firstMember(end), result);
    } else {
      addScaledScores(branch, end, result);
    }
    boolean hasAllowedNode = table.hasAllowedNode(result);
    if (hasAllowedNode) {
      for (Link link : linksFromDependents(table.lastMember(end))) {
        if (influencesPrimary(link)) {
          result = addBranchScoresOrSkip(branch.withLink(link), link.dependent(), result);
        }
      }
    }
    onMergePath[end] = false;
    return hasAllowedNode ? result : null;
  }

  private void addScaledScores(Branch branch, int dependent, int[] row) {
    float factor = branch.factor();
    boolean sameUnit = table.unitOf[dependent] == table.unitOf[branch.member()];
    for (int node = 0; node < table.nodeCount; node++) {
      if (row[node] == Sum.ABSENT) {
        continue;
      }
      int dependentScore =
          branch.allInfinite()
              ? table.effectiveScore(dependent, node)
              : table.score(dependent, node);
      int contribution = contributionToPrimary(dependentScore, node, factor);
      if (contribution != 0) {
        row[node] = Sum.of(contribution, row[node]);
      }
      // All members of a group stay for the same reason, and each records it separately.
      boolean recordedSeparately = sameUnit && table.mustStayOn(dependent, node);
      int recorded =
          recordedSeparately
              ? contributionToPrimary(table.score(dependent, node), node, factor)
              : contribution;
      if (recorded != 0) {
        table.recorder.recordDependentScore(branch.member(), node, recorded, dependent, factor);
      }
    }
  }

  /** Returns what a dependent's score on a node adds to its primary. */
  private int contributionToPrimary(int dependentScore, int node, float factor) {
    int score = table.available[node] ? Math.max(dependentScore, -Sum.INFINITY) : -Sum.INFINITY;
    // The negative score of an anti-colocated dependent does not attract the primary.
    return factor < 0 && score < 0 ? 0 : Sum.scaleScore(score, factor);
  }
}
