package dev.handoff.placement;

import dev.handoff.placement.Candidate.Availability;
import dev.handoff.placement.Member.Failure;
import dev.handoff.placement.Member.Reaction;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A problem compiled to indices: nodes 0 to n-1, members 0 to m-1 in order of definition, units 0
 * to u-1. An <em>end</em> of a constraint is a member, or a group as m plus its unit's index.
 */
final class ScoreTable {

  final PlacementProblem problem;
  final NameIndex nodes;
  final NameIndex ends;
  final int nodeCount;
  final int memberCount;

  final Member[] members;
  final int[] unitOf;

  /** Where a unit's members begin; one more entry than units. */
  final int[] firstMemberOf;

  final Availability[] availability;
  final boolean[] available;

  /** The node that a member runs on, -1 for none; the first one if there are several. */
  final int[] currentNode;

  /** The number of online nodes on which each member runs. */
  final int[] activeNodeCount;

  /** May be started, stopped and moved. */
  final boolean[] managed;

  /** Cannot be touched, because of a failure. */
  final boolean[] blocked;

  /** One row of nodes for each member. */
  final int[] scores;

  final Recorder recorder;

  /** The clones by their <em>head</em>, the member that stands for a whole clone. */
  private final Map<Integer, PlacementConstraint.Clone> clones = new TreeMap<>();

  private final Map<Integer, Integer> headOfUnit = new TreeMap<>();

  ScoreTable(PlacementProblem problem, Recorder recorder) {
    this.problem = problem;
    this.recorder = recorder;
    List<Unit> units = problem.units();
    nodeCount = problem.nodes().size();
    firstMemberOf = new int[units.size() + 1];
    for (int u = 0; u < units.size(); u++) {
      firstMemberOf[u + 1] = firstMemberOf[u] + units.get(u).members().size();
    }
    memberCount = firstMemberOf[units.size()];
    members = new Member[memberCount];
    unitOf = new int[memberCount];
    ends = new NameIndex(indexMembersAndCollectNames(units));
    nodes = new NameIndex(nodeNames(problem.nodes()));
    availability = new Availability[nodeCount];
    available = new boolean[nodeCount];
    currentNode = new int[memberCount];
    activeNodeCount = new int[memberCount];
    managed = new boolean[memberCount];
    blocked = new boolean[memberCount];
    scores = new int[memberCount * nodeCount];
    if (!problem.policy().symmetric()) {
      Arrays.fill(scores, Sum.ABSENT);
    }
    initNodeAvailability();
    initMemberStates();
    indexClones();
  }

  private String[] indexMembersAndCollectNames(List<Unit> units) {
    String[] names = new String[memberCount + units.size()];
    for (int u = 0; u < units.size(); u++) {
      Unit unit = units.get(u);
      for (int i = firstMemberOf[u]; i < firstMemberOf[u + 1]; i++) {
        members[i] = unit.members().get(i - firstMemberOf[u]);
        unitOf[i] = u;
        names[i] = members[i].name();
      }
      // The lone resource's name is its member's: the lower index is found first.
      names[memberCount + u] = unit.name();
    }
    return names;
  }

  private static String[] nodeNames(List<Candidate> candidates) {
    String[] names = new String[candidates.size()];
    for (int i = 0; i < names.length; i++) {
      names[i] = candidates.get(i).name();
    }
    return names;
  }

  private void initNodeAvailability() {
    for (int node = 0; node < nodeCount; node++) {
      availability[node] = problem.nodes().get(node).availability();
    }
    for (Member member : members) {
      for (Failure failure : member.observed().failures()) {
        int node = nodes.indexOf(failure.node());
        if (failure.reaction() == Reaction.STANDBY
            && node >= 0
            && availability[node] == Availability.ONLINE) {
          availability[node] = Availability.STANDBY;
        }
      }
    }
    for (int node = 0; node < nodeCount; node++) {
      available[node] = availability[node] == Availability.ONLINE;
    }
  }

  private void initMemberStates() {
    boolean maintenance = problem.policy().maintenance();
    for (int member = 0; member < memberCount; member++) {
      Member resource = members[member];
      currentNode[member] = -1;
      boolean onNodeInMaintenance = false;
      for (String name : resource.observed().activeOn()) {
        int node = nodes.indexOf(name);
        if (node >= 0 && availability[node] != Availability.OFFLINE) {
          onNodeInMaintenance |= availability[node] == Availability.MAINTENANCE;
          if (activeNodeCount[member]++ == 0) {
            currentNode[member] = node;
          }
        }
      }
      for (Failure failure : resource.observed().failures()) {
        blocked[member] |= isBlockingFailure(failure);
      }
      managed[member] =
          resource.settings().managed() && !maintenance && !onNodeInMaintenance && !blocked[member];
    }
  }

  private boolean isBlockingFailure(Failure failure) {
    return (failure.reaction() == Reaction.BLOCK || failure.reaction() == Reaction.STUCK)
        && isOnline(nodes.indexOf(failure.node()));
  }

  /** Whether what is known of the node counts; an offline node's history does not. */
  boolean isOnline(int node) {
    return node >= 0 && availability[node] != Availability.OFFLINE;
  }

  Unit unit(int unit) {
    return problem.units().get(unit);
  }

  int unitCount() {
    return firstMemberOf.length - 1;
  }

  /** The end that stands for a whole unit. */
  int endOf(int unit) {
    return unit(unit).isGroup() ? memberCount + unit : firstMemberOf[unit];
  }

  boolean isGroup(int end) {
    return end >= memberCount;
  }

  int firstMember(int end) {
    return isGroup(end) ? firstMemberOf[end - memberCount] : end;
  }

  int lastMember(int end) {
    return isGroup(end) ? firstMemberOf[end - memberCount + 1] - 1 : end;
  }

  int priority(int end) {
    return isGroup(end)
        ? unit(end - memberCount).priority()
        : members[end].settings().meta().priority();
  }

  /** Whether any member of the end runs somewhere. */
  boolean isActive(int end) {
    if (isCloneHead(end)) {
      return instances(end).stream().anyMatch(this::isActive);
    }
    for (int member = firstMember(end); member <= lastMember(end); member++) {
      if (currentNode[member] >= 0) {
        return true;
      }
    }
    return false;
  }

  int score(int member, int node) {
    return scores[member * nodeCount + node];
  }

  /** Returns the score, plus INFINITY on the node where the member must stay. */
  int effectiveScore(int member, int node) {
    int score = score(member, node);
    return mustStayOn(member, node) ? Sum.of(score, Sum.INFINITY) : score;
  }

  /** Whether the member is to stay on this node as long as it may run there. */
  boolean mustStayOn(int member, int node) {
    return node == currentNode[member]
        && members[member].settings().stay() != Member.Stay.FREE
        && managed[member]
        && activeNodeCount[member] == 1
        && score(member, node) != Sum.ABSENT;
  }

  /** Adds to a score; a node that was absent is known from now on. */
  void addScore(int member, int node, int score, Recorder.Source source, Object detail) {
    int index = member * nodeCount + node;
    scores[index] = scores[index] == Sum.ABSENT ? score : Sum.of(scores[index], score);
    recorder.recordScore(member, node, score, source, detail);
  }

  void addScoreOnAllNodes(int member, int score, Recorder.Source source, Object detail) {
    for (int node = 0; node < nodeCount; node++) {
      addScore(member, node, score, source, detail);
    }
  }

  int[] copyRow(int member) {
    return Arrays.copyOfRange(scores, member * nodeCount, (member + 1) * nodeCount);
  }

  void setRow(int member, int[] row) {
    System.arraycopy(row, 0, scores, member * nodeCount, nodeCount);
  }

  /** Whether some node of the row could take the resource. */
  boolean hasAllowedNode(int[] row) {
    for (int node = 0; node < nodeCount; node++) {
      if (available[node] && row[node] >= 0) {
        return true;
      }
    }
    return false;
  }

  private void indexClones() {
    for (PlacementConstraint constraint : problem.constraints()) {
      if (constraint instanceof PlacementConstraint.Clone clone) {
        int head = ends.indexOf(clone.id());
        clones.put(head, clone);
        for (int i = 1; i <= clone.instances(); i++) {
          headOfUnit.put(unitOf[head] + i, head);
        }
      }
    }
  }

  Set<Integer> cloneHeads() {
    return clones.keySet();
  }

  boolean isCloneHead(int end) {
    return !clones.isEmpty() && clones.containsKey(end);
  }

  PlacementConstraint.Clone cloneOptions(int head) {
    return Objects.requireNonNull(clones.get(head));
  }

  /** The head of the clone that an end is an instance of, or -1. */
  int cloneHeadOf(int end) {
    return clones.isEmpty() ? -1 : headOfUnit.getOrDefault(unitOf[firstMember(end)], -1);
  }

  /** Whether both ends are clones whose instances depend on each other node by node. */
  boolean areInterleavedClones(int dependent, int primary) {
    return isCloneHead(dependent) && isCloneHead(primary) && cloneOptions(dependent).interleave();
  }

  /** The ends of a clone's instances; for any other end, the end itself. */
  List<Integer> instances(int end) {
    if (!isCloneHead(end)) {
      return List.of(end);
    }
    return IntStream.rangeClosed(1, cloneOptions(end).instances())
        .mapToObj(i -> endOf(unitOf[end] + i))
        .toList();
  }
}
