package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reports constraints that contradict each other, and warns about constraints that cannot have
 * their intended effect.
 */
final class ConstraintChecks {

  private final Problems problems;

  /**
   * A directed graph of groups, with one edge for each constraint of one kind (colocation or
   * order).
   */
  private record ConstraintGraph(String kind, Map<String, List<String>> successors) {
    /** Returns a graph without edges, for the constraints of one kind. */
    static ConstraintGraph empty(String kind) {
      return new ConstraintGraph(kind, new HashMap<>());
    }
  }

  ConstraintChecks(Problems problems) {
    this.problems = problems;
  }

  void check(ClusterSpec spec, List<Placed<Constraint>> constraints) {
    ConstraintGraph colocations = ConstraintGraph.empty("colocation");
    ConstraintGraph orders = ConstraintGraph.empty("order");
    Set<String> knownAttributes = knownAttributeNames(spec);
    for (Placed<Constraint> placed : constraints) {
      switch (placed.value()) {
        case Constraint.Colocation colocation ->
            addEdgeOrReportCycle(
                spec, colocation.group(), colocation.with(), colocations, placed.origin().place());
        case Constraint.Order order ->
            addEdgeOrReportCycle(
                spec, order.first(), order.then(), orders, placed.origin().place());
        case Constraint.ByRule location -> {
          for (String name : attributesTestedBy(location.rule()).toList()) {
            warnIfAttributeIsUnknown(name, knownAttributes, placed.origin().place());
          }
          warnIfProbeNeedsGroupAddress(spec, location, placed.origin().place());
        }
        case Constraint.OnNode location -> {}
      }
    }
  }

  private void addEdgeOrReportCycle(
      ClusterSpec spec, String fromName, String toName, ConstraintGraph graph, Place place) {
    String from = spec.groupOf(fromName).map(GroupSpec::name).orElse(null);
    String to = spec.groupOf(toName).map(GroupSpec::name).orElse(null);
    if (from == null || to == null) {
      return; // Skip the constraint, because its unknown name has already been reported.
    }
    if (from.equals(to)) {
      problems.add(
          place,
          graph.kind() + " within group " + Problems.quote(from),
          "the resources of a group run together, in the order in which it lists them");
      return;
    }
    List<String> returnPath = findPath(to, from, graph.successors(), new HashSet<>());
    if (returnPath.isEmpty()) {
      graph.successors().computeIfAbsent(from, g -> new ArrayList<>()).add(to);
    } else {
      String cycle = from + " → " + String.join(" → ", returnPath);
      problems.add(
          place, graph.kind() + " forms a cycle: " + cycle, "remove one of these constraints");
    }
  }

  /**
   * Returns a path from one group to another, including both ends, or an empty list if there is no
   * path.
   */
  private static List<String> findPath(
      String from, String to, Map<String, List<String>> edges, Set<String> seen) {
    if (from.equals(to)) {
      return List.of(from);
    }
    for (String next : edges.getOrDefault(from, List.of())) {
      if (seen.add(next)) {
        List<String> rest = findPath(next, to, edges, seen);
        if (!rest.isEmpty()) {
          return Stream.concat(Stream.of(from), rest.stream()).toList();
        }
      }
    }
    return List.of();
  }

  private static Set<String> knownAttributeNames(ClusterSpec spec) {
    Set<String> knownAttributes = new TreeSet<>();
    spec.namedProbes().map(Probe::name).forEach(knownAttributes::add);
    spec.nodes().stream()
        .map(NodeSpec::attributes)
        .map(Map::keySet)
        .forEach(knownAttributes::addAll);
    if (!spec.pools().isEmpty()) {
      knownAttributes.addAll(List.of(PoolSpec.POOL, PoolSpec.ZONE));
    }
    return knownAttributes;
  }

  static Stream<String> attributesTestedBy(Rule rule) {
    return RuleChecks.conditionsOf(rule)
        .flatMap(condition ->
            switch (condition) {
              case Rule.Defined test -> Stream.of(test.attribute());
              case Rule.NotDefined test -> Stream.of(test.attribute());
              case Rule.Compare test -> Stream.of(test.attribute());
              case Rule.Between _, Rule.All _, Rule.Any _ -> Stream.empty();
            });
  }

  /**
   * Warns if a mandatory location rule of a group with a public address depends on a probe of
   * internet hosts. If a node reaches the internet only through that address, the probe cannot pass
   * before the node owns the group, so the group would never start.
   */
  private void warnIfProbeNeedsGroupAddress(
      ClusterSpec spec, Constraint.ByRule location, Place place) {
    boolean hasPublicAddress =
        spec.groupOf(location.group()).stream()
            .flatMap(group -> group.addresses().stream())
            .anyMatch(a -> a instanceof Address.ElasticIp || a instanceof Address.PublicIp);
    if (!hasPublicAddress || !location.score().isMinusInfinity()) {
      return;
    }
    List<String> tested = attributesTestedBy(location.rule()).toList();
    spec.probes().stream()
        .filter(probe -> tested.contains(probe.name()) && targetsOnlyPublicHosts(probe))
        .findFirst()
        .ifPresent(probe ->
            problems.warn(
                place,
                "probe "
                    + Problems.quote(probe.name())
                    + " needs the internet, which a node may reach only with this group's public"
                    + " address: then no node can take the group. Use a monitor instead"));
  }

  private static boolean targetsOnlyPublicHosts(Probe probe) {
    return switch (probe) {
      case Probe.Ping ping -> ping.hosts().stream().allMatch(Networks::isPublicHost);
      case Probe.Tcp tcp ->
          tcp.endpoints().stream().allMatch(to -> Networks.isPublicHost(to.host()));
      case Probe.Command _, Probe.Disk _, Probe.Load _, Probe.Primary _ -> false;
    };
  }

  /**
   * Warns if no node or probe defines the attribute. Names that start with '#', such as {@code
   * #uname}, are Pacemaker's built-in attributes and are always accepted.
   */
  private void warnIfAttributeIsUnknown(String name, Set<String> knownAttributes, Place place) {
    if (!name.startsWith("#") && !knownAttributes.contains(name)) {
      String hint =
          Suggestion.findNearest(name, knownAttributes)
              .map(n -> "; did you mean '" + n + "'?")
              .orElse("");
      problems.warn(place, "no node and no probe has the attribute " + Problems.quote(name) + hint);
    }
  }
}
