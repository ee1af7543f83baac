package dev.handoff.events.spec;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A whole cluster as its operator describes it. Every default is already filled in and every group
 * carries its resolved meta-attributes, so readers of this record never look elsewhere.
 *
 * @param cluster letters, digits and '-', at most 63 characters
 * @param nodes in the order of the file; at least one, unless there are pools. In the record of a
 *     cluster, the members of its pools follow
 * @param groups in the order of the file, which is the order of placement among equals
 * @param symmetric whether a node may run anything by default; false makes the cluster opt-in: a
 *     group then runs only where a location constraint names the node
 * @param options the cluster options, each once
 * @param topic where alerts go (an SNS topic ARN or an ONS topic OCID); null: none are sent
 */
@RecordBuilder
public record ClusterSpec(
    String cluster,
    BeatSpec beat,
    SelfFencing selfFencing,
    Fencing fence,
    Limits limits,
    boolean symmetric,
    List<NodeSpec> nodes,
    List<GroupSpec> groups,
    List<Constraint> constraints,
    List<Probe> probes,
    List<ClusterOption> options,
    @Nullable String topic,
    List<PoolSpec> pools)
    implements ClusterSpecBuilder.With {
  public ClusterSpec {
    pools = List.copyOf(pools);
    options = List.copyOf(options);
    nodes = List.copyOf(nodes);
    groups = List.copyOf(groups);
    constraints = List.copyOf(constraints);
    probes = List.copyOf(probes);
  }

  /** Returns a copy with other nodes and groups of the same names. */
  public ClusterSpec withNodesAndGroups(List<NodeSpec> newNodes, List<GroupSpec> newGroups) {
    return withNodes(newNodes).withGroups(newGroups);
  }

  /** Returns the spec as its operator has written it, without the members of its pools. */
  public ClusterSpec withoutMembers() {
    return pools.isEmpty() && nodes.stream().noneMatch(NodeSpec::isPoolMember)
        ? this
        : withNodesAndGroups(nodes.stream().filter(node -> !node.isPoolMember()).toList(), groups);
  }

  /** Returns this spec with the members that another one has, as far as it keeps their pools. */
  public ClusterSpec withMembersOf(ClusterSpec currentSpec) {
    ClusterSpec declared = withoutMembers();
    Stream<NodeSpec> members =
        currentSpec.nodes.stream()
            .filter(node ->
                currentSpec.poolOf(node).filter(pools::contains).isPresent()
                    && !declared.hasMachine(node.name()));
    return withNodesAndGroups(Stream.concat(declared.nodes.stream(), members).toList(), groups);
  }

  /** Whether a node has this instance, or is named like it. */
  public boolean hasMachine(String instance) {
    return nodes.stream()
        .anyMatch(node -> instance.equals(node.instance()) || instance.equals(node.name()));
  }

  /** Returns the pool of a member; empty for a declared node. */
  public Optional<PoolSpec> poolOf(NodeSpec node) {
    return pools.stream().filter(pool -> pool.name().equals(node.pool())).findFirst();
  }

  /** Returns a copy with another peer link; null: with none. */
  public ClusterSpec withLink(@Nullable LinkSpec link) {
    return withBeat(new BeatSpec(beat.interval(), beat.timeout(), link));
  }

  /** Whether a failed start bans the node at once. */
  public boolean startFailureIsFatal() {
    return !options.contains(ClusterOption.START_FAILURES_COUNT_ONE);
  }

  /** Whether a group that has failed on every node is tried again on one of them. */
  public boolean keepsTrying() {
    return options.contains(ClusterOption.KEEP_TRYING);
  }

  /** Whether everything that is managed is to be stopped. */
  public boolean stopsAll() {
    return options.contains(ClusterOption.STOP_ALL);
  }

  /** Returns the check that a group follows; empty if the scores place the group. */
  public Optional<Probe.Primary> followedBy(String group) {
    for (Probe probe : probes) {
      if (probe instanceof Probe.Primary primary && primary.group().equals(group)) {
        return Optional.of(primary);
      }
    }
    return Optional.empty();
  }

  public Optional<NodeSpec> node(String name) {
    for (NodeSpec node : nodes) {
      if (node.name().equals(name)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  public Optional<GroupSpec> group(String name) {
    for (GroupSpec group : groups) {
      if (group.name().equals(name)) {
        return Optional.of(group);
      }
    }
    return Optional.empty();
  }

  /** Returns these groups, and all that a colocation of {@code INFINITY} ties to one of them. */
  public Set<String> colocatedWith(Set<String> names) {
    Set<String> tied = new TreeSet<>(names);
    boolean grown = !tied.isEmpty();
    while (grown) {
      grown = false;
      for (Constraint constraint : constraints) {
        if (constraint instanceof Constraint.Colocation pair && pair.score().isInfinity()) {
          String one = groupOf(pair.group()).map(GroupSpec::name).orElse(pair.group());
          String other = groupOf(pair.with()).map(GroupSpec::name).orElse(pair.with());
          grown |= tied.contains(one) && tied.add(other);
          grown |= tied.contains(other) && tied.add(one);
        }
      }
    }
    return tied;
  }

  /**
   * Returns the groups that a name stands for: the group itself, or all that have that resource.
   */
  public List<GroupSpec> groupsOf(String groupOrResource) {
    return groups.stream()
        .filter(g -> g.name().equals(groupOrResource) || g.resource(groupOrResource).isPresent())
        .toList();
  }

  /**
   * Returns the first of {@link #groupsOf}. The groups that share a service agree on its definition
   * and on how its failures count.
   */
  public Optional<GroupSpec> groupOf(String groupOrResource) {
    Optional<GroupSpec> named = group(groupOrResource);
    if (named.isPresent()) {
      return named;
    }
    for (GroupSpec group : groups) {
      if (group.resource(groupOrResource).isPresent()) {
        return Optional.of(group);
      }
    }
    return Optional.empty();
  }

  /** Returns a copy with every group unmanaged, as in maintenance. */
  public ClusterSpec withoutManagement() {
    return withEachGroup(GroupSpec::withoutManagement);
  }

  /** Returns a copy with other groups of the same names. */
  public ClusterSpec withEachGroup(UnaryOperator<GroupSpec> change) {
    return withNodesAndGroups(nodes, groups.stream().map(change).toList());
  }

  public Stream<Address> addresses() {
    return groups.stream().flatMap(group -> group.addresses().stream());
  }

  /**
   * Returns the probes under the spec's key {@code probes}, without the checks of {@code follows}.
   */
  public Stream<Probe> namedProbes() {
    return probes.stream().filter(probe -> !(probe instanceof Probe.Primary));
  }
}
