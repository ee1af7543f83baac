package dev.handoff.events.spec;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a cluster. All defaults are already filled in, and every group carries its
 * resolved meta-attributes, so callers need not apply any defaults.
 *
 * @param cluster the cluster's name: letters, digits and '-', at most 63 characters
 * @param nodes the nodes in file order. There is at least one, unless the spec has pools. In a
 *     cluster's record, the pool members follow the declared nodes
 * @param groups the groups in file order, which breaks ties in the order of placement
 * @param symmetric whether every node may run every group by default. If false, a group runs only
 *     on the nodes that a location constraint names
 * @param options the enabled cluster options, without duplicates
 * @param topic the destination of alerts (an SNS topic ARN or an ONS topic OCID), or null to send
 *     no alerts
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

  /**
   * Returns a copy with the given nodes and groups. The constraints, which refer to them by name,
   * stay unchanged.
   */
  public ClusterSpec withNodesAndGroups(List<NodeSpec> newNodes, List<GroupSpec> newGroups) {
    return withNodes(newNodes).withGroups(newGroups);
  }

  /** Returns the spec as its operator has written it, without the members of its pools. */
  public ClusterSpec withoutMembers() {
    return pools.isEmpty() && nodes.stream().noneMatch(NodeSpec::isPoolMember)
        ? this
        : withNodesAndGroups(nodes.stream().filter(node -> !node.isPoolMember()).toList(), groups);
  }

  /**
   * Returns a copy whose pool members are taken from the given spec. A member is left out if this
   * spec does not have its pool, or declares its instance as a node.
   */
  public ClusterSpec withMembersOf(ClusterSpec currentSpec) {
    ClusterSpec declared = withoutMembers();
    Stream<NodeSpec> members =
        currentSpec.nodes.stream()
            .filter(node ->
                currentSpec.poolOf(node).filter(pools::contains).isPresent()
                    && !declared.hasMachine(node.name()));
    return withNodesAndGroups(Stream.concat(declared.nodes.stream(), members).toList(), groups);
  }

  /** Returns whether any node has the given instance id as its instance or as its name. */
  public boolean hasMachine(String instance) {
    return nodes.stream()
        .anyMatch(node -> instance.equals(node.instance()) || instance.equals(node.name()));
  }

  /** Returns the pool to which the node belongs, or empty if the node is not a pool member. */
  public Optional<PoolSpec> poolOf(NodeSpec node) {
    return pools.stream().filter(pool -> pool.name().equals(node.pool())).findFirst();
  }

  /**
   * Returns a copy with the given peer link settings, or without a peer link if {@code link} is
   * null.
   */
  public ClusterSpec withLink(@Nullable LinkSpec link) {
    return withBeat(new BeatSpec(beat.interval(), beat.timeout(), link));
  }

  /** Returns whether a single failed start bans the group from the node. */
  public boolean startFailureIsFatal() {
    return !options.contains(ClusterOption.START_FAILURES_COUNT_ONE);
  }

  /** Returns whether a group that has failed on every node is tried again on one of them. */
  public boolean keepsTrying() {
    return options.contains(ClusterOption.KEEP_TRYING);
  }

  /** Returns whether a {@code target-role} or {@code stop-all-resources} stops the group. */
  public boolean stops(GroupSpec group) {
    return TargetRoles.isStopped(group) || (stopsAll() && group.isManaged());
  }

  /**
   * Returns whether the spec stops a managed group although that ends none of its services. For
   * example, its proxy runs everywhere for another group, or Handoff only monitors it.
   */
  public boolean stopsButLeavesRunning(GroupSpec group) {
    List<Resource> started = stopsAll() ? List.of() : TargetRoles.startedResources(group);
    return group.isManaged()
        && stops(group)
        && group.controlledServices().stream()
            .allMatch(service -> started.stream().anyMatch(r -> r.name().equals(service.name())));
  }

  /** Returns whether {@code stop-all-resources} is set, which stops all managed resources. */
  public boolean stopsAll() {
    return options.contains(ClusterOption.STOP_ALL);
  }

  /**
   * Returns the group's {@code follows} check, which detects the elected primary, or empty if the
   * group is placed by scores.
   */
  public Optional<Probe.Primary> followedBy(String group) {
    for (Probe probe : probes) {
      if (probe instanceof Probe.Primary primary && primary.group().equals(group)) {
        return Optional.of(primary);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether {@linkplain GroupSpec#needsFencing fencing and self-fencing apply} to a group.
   */
  public boolean needsFencing(GroupSpec group) {
    return group.needsFencing(probes);
  }

  /** Returns whether the spec has fencing or self-fencing. */
  public boolean preventsSplitBrain() {
    return fence != Fencing.NONE || selfFencing.action() != SelfFencing.Action.IGNORE;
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

  /**
   * Returns the given groups, plus all groups that are directly or transitively colocated with them
   * by a score of {@code INFINITY}.
   */
  public Set<String> colocatedWith(Set<String> names) {
    return findConnectedGroups(
        names,
        constraint ->
            constraint instanceof Constraint.Colocation pair && pair.score().isInfinity()
                ? List.of(pair.group(), pair.with())
                : List.of());
  }

  /**
   * Returns the given group and all groups that orders or colocations of any score tie to it,
   * directly or through other groups.
   */
  public List<GroupSpec> groupsTiedTo(GroupSpec group) {
    Set<String> tied =
        findConnectedGroups(
            Set.of(group.name()),
            constraint ->
                switch (constraint) {
                  case Constraint.Order order -> List.of(order.first(), order.then());
                  case Constraint.Colocation pair -> List.of(pair.group(), pair.with());
                  case Constraint.OnNode _, Constraint.ByRule _ -> List.of();
                });
    return groups.stream().filter(each -> tied.contains(each.name())).toList();
  }

  /**
   * Returns the given names and those of all groups that a chain of constraints connects to them.
   *
   * @param connectedNames returns the groups or resources that a constraint connects
   */
  private Set<String> findConnectedGroups(
      Set<String> names, Function<Constraint, List<String>> connectedNames) {
    Set<String> connected = new TreeSet<>(names);
    boolean grown = !connected.isEmpty();
    while (grown) {
      grown = false;
      for (Constraint constraint : constraints) {
        List<String> ends =
            connectedNames.apply(constraint).stream()
                .map(name -> groupOf(name).map(GroupSpec::name).orElse(name))
                .toList();
        grown |= !Collections.disjoint(connected, ends) && connected.addAll(ends);
      }
    }
    return connected;
  }

  /**
   * Returns the groups that a name in a constraint or a command refers to. The name of a group
   * means that group, even if one of its services has the same name. Any other name means a
   * resource, which several groups may share.
   */
  public List<GroupSpec> groupsOf(String groupOrResource) {
    return group(groupOrResource)
        .map(List::of)
        .orElseGet(() -> groupsWithResource(groupOrResource));
  }

  /** Returns each name of a group or a resource once, in the order of the spec. */
  public List<String> groupAndResourceNames() {
    return groups.stream()
        .flatMap(group ->
            Stream.concat(Stream.of(group.name()), group.resources().stream().map(Resource::name)))
        .distinct()
        .toList();
  }

  /**
   * Returns the first of {@link #groupsOf}. If several groups share a service, the first is
   * sufficient, because they all have the same definition and failure settings for that service.
   */
  public Optional<GroupSpec> groupOf(String groupOrResource) {
    return groupsOf(groupOrResource).stream().findFirst();
  }

  /**
   * Returns the groups that contain a resource. Use this method for a name that can only mean a
   * resource, such as one in a heartbeat or in the cluster record. A group does not match by its
   * own name.
   */
  public List<GroupSpec> groupsWithResource(String resource) {
    return groups.stream().filter(group -> group.resource(resource).isPresent()).toList();
  }

  /** Returns whether any group contains a resource with this name. */
  public boolean hasResource(String resource) {
    return !groupsWithResource(resource).isEmpty();
  }

  /** Returns a copy with every group unmanaged, as in maintenance. */
  public ClusterSpec withoutManagement() {
    return withEachGroup(GroupSpec::withoutManagement);
  }

  /**
   * Returns a copy in which the function has been applied to each group. The function must not
   * change a group's name.
   */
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
