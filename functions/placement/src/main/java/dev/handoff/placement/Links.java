package dev.handoff.placement;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All colocations, from both sides, in the order in which they are applied: the partner of higher
 * priority first, groups before lone resources, then by id; of two with the same partner the later
 * one first.
 *
 * <p>Each member of a group is colocated with the one before it, with score INFINITY.
 */
final class Links {

  private final ScoreTable table;
  private final @Nullable List<Link>[] thisWith;
  private final @Nullable List<Link>[] withThis;
  private final List<Link> apart = new ArrayList<>(0);

  @SuppressWarnings({"unchecked", "rawtypes"})
  Links(ScoreTable table) {
    this.table = table;
    int ends = table.memberCount + table.unitCount();
    thisWith = new List[ends];
    withThis = new List[ends];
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

  /** The colocations of minus infinity. */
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
    if (!own.isEmpty()) {
      for (Link link : own) {
        addThisWith(first, link);
      }
      boolean unmanaged = !table.managed[first];
      for (int member = first + 1; member <= table.lastMember(group); member++) {
        if (unmanaged) {
          addMandatory(member, own);
        }
        unmanaged |= !table.managed[member];
      }
      thisWith[group] = null;
    }
    List<Link> followers = withThis(group);
    if (!followers.isEmpty()) {
      for (Link link : followers) {
        addWithThis(table.lastMember(group), link);
      }
      withThis[group] = null;
    }
  }

  private void addMandatory(int member, List<Link> links) {
    for (Link link : links) {
      if (link.mandatory()) {
        addThisWith(member, link);
      }
    }
  }

  private int rank(int end) {
    return table.clones.isHead(end) ? 2 : table.isGroup(end) ? 1 : 0;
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
}
