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

/** Whether constraints contradict each other, or cannot do what they seem to do. */
final class ConstraintChecks {

  private final Problems problems;
  private final Names names;

  /** For each group the groups that it points to, by one kind of constraint. */
  private record Edges(String kind, Map<String, List<String>> from) {
    /** Returns a graph without edges, for the constraints of one kind. */
    static Edges empty(String kind) {
      return new Edges(kind, new HashMap<>());
    }
  }

  ConstraintChecks(Problems problems, Names names) {
    this.problems = problems;
    this.names = names;
  }

  void check(ClusterSpec spec, List<Placed<Constraint>> constraints) {
    Edges colocations = Edges.empty("colocation");
    Edges orders = Edges.empty("order");
    Set<String> published = published(spec);
    for (Placed<Constraint> placed : constraints) {
      switch (placed.value()) {
        case Constraint.Colocation c ->
            addEdge(c.group(), c.with(), colocations, placed.origin().place());
        case Constraint.Order o -> addEdge(o.first(), o.then(), orders, placed.origin().place());
        case Constraint.ByRule l -> {
          for (String name : attributes(l.rule()).toList()) {
            attribute(name, published, placed.origin().place());
          }
          needsItsOwnAddress(spec, l, placed.origin().place());
        }
        case Constraint.OnNode l -> {}
      }
    }
    if (!spec.symmetric()) {
      spec.groups().forEach(group -> mustBeNamed(group, constraints));
    }
  }

  private void addEdge(String fromName, String toName, Edges edges, Place place) {
    String from = names.groupOf(fromName);
    String to = names.groupOf(toName);
    if (from == null || to == null) {
      return; // an unknown name, which is already reported
    }
    if (from.equals(to)) {
      problems.add(
          place,
          edges.kind() + " within group " + Problems.quoted(from),
          "the resources of a group run together, in the order in which it lists them");
      return;
    }
    List<String> back = path(to, from, edges.from(), new HashSet<>());
    if (back.isEmpty()) {
      edges.from().computeIfAbsent(from, g -> new ArrayList<>()).add(to);
    } else {
      String cycle = from + " → " + String.join(" → ", back);
      problems.add(
          place, edges.kind() + " forms a cycle: " + cycle, "remove one of these constraints");
    }
  }

  /** Returns the path from one group to another, both included; empty if there is none. */
  private static List<String> path(
      String from, String to, Map<String, List<String>> edges, Set<String> seen) {
    if (from.equals(to)) {
      return List.of(from);
    }
    for (String next : edges.getOrDefault(from, List.of())) {
      if (seen.add(next)) {
        List<String> rest = path(next, to, edges, seen);
        if (!rest.isEmpty()) {
          return Stream.concat(Stream.of(from), rest.stream()).toList();
        }
      }
    }
    return List.of();
  }

  private static Set<String> published(ClusterSpec spec) {
    Set<String> published = new TreeSet<>();
    spec.namedProbes().map(Probe::name).forEach(published::add);
    spec.nodes().stream().map(NodeSpec::attributes).map(Map::keySet).forEach(published::addAll);
    if (!spec.pools().isEmpty()) {
      published.addAll(List.of(PoolSpec.POOL, PoolSpec.ZONE));
    }
    return published;
  }

  static Stream<String> attributes(Rule rule) {
    return switch (rule) {
      case Rule.All all -> all.rules().stream().flatMap(ConstraintChecks::attributes);
      case Rule.Any any -> any.rules().stream().flatMap(ConstraintChecks::attributes);
      case Rule.Defined test -> Stream.of(test.attribute());
      case Rule.NotDefined test -> Stream.of(test.attribute());
      case Rule.Compare test -> Stream.of(test.attribute());
      case Rule.Between _ -> Stream.empty();
    };
  }

  /**
   * A node reaches the internet only once it has the public address, and gets the address only once
   * it reaches the internet. The group would never start.
   */
  private void needsItsOwnAddress(ClusterSpec spec, Constraint.ByRule location, Place place) {
    boolean hasPublicAddress =
        spec.groups().stream()
            .filter(group -> group.name().equals(names.groupOf(location.group())))
            .flatMap(group -> group.addresses().stream())
            .anyMatch(a -> a instanceof Address.ElasticIp || a instanceof Address.PublicIp);
    if (!hasPublicAddress || !location.score().isMinusInfinity()) {
      return;
    }
    List<String> tested = attributes(location.rule()).toList();
    spec.probes().stream()
        .filter(probe -> tested.contains(probe.name()) && asksOnlyPublicHosts(probe))
        .findFirst()
        .ifPresent(probe ->
            problems.warn(
                place,
                "probe "
                    + Problems.quoted(probe.name())
                    + " needs the internet, which a node may reach only with this group's public"
                    + " address: then no node can take the group. Use a monitor instead"));
  }

  private static boolean asksOnlyPublicHosts(Probe probe) {
    return switch (probe) {
      case Probe.Ping ping -> ping.hosts().stream().allMatch(Networks::isPublic);
      case Probe.Tcp tcp -> tcp.endpoints().stream().allMatch(to -> Networks.isPublic(to.host()));
      case Probe.Command _, Probe.Disk _, Probe.Load _, Probe.Primary _ -> false;
    };
  }

  /** Attributes whose name begins with '#' are Pacemaker's own, such as {@code #uname}. */
  private void attribute(String name, Set<String> published, Place place) {
    if (!name.startsWith("#") && !published.contains(name)) {
      String hint =
          Suggestion.nearest(name, published).map(n -> "; did you mean '" + n + "'?").orElse("");
      problems.warn(
          place, "no node and no probe has the attribute " + Problems.quoted(name) + hint);
    }
  }

  private void mustBeNamed(GroupSpec group, List<Placed<Constraint>> constraints) {
    boolean named =
        constraints.stream()
            .map(Placed::value)
            .anyMatch(constraint ->
                switch (constraint) {
                  case Constraint.OnNode l -> group.name().equals(names.groupOf(l.group()));
                  case Constraint.ByRule l -> group.name().equals(names.groupOf(l.group()));
                  case Constraint.Colocation c -> false;
                  case Constraint.Order _ -> false;
                });
    if (!named) {
      problems.warn(
          names.placeOfGroup(group.name()),
          "group "
              + Problems.quoted(group.name())
              + " may run nowhere: the cluster is not symmetric and no location names the group");
    }
  }
}
