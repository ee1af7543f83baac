package dev.handoff.simulation.replay;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A spec adapted for a replay. Parts that depend on data that no journal holds are removed, and
 * reported.
 *
 * @param spec for the simulation
 * @param gaps descriptions of the parts that are not replayed
 */
record ReplaySpec(ClusterSpec spec, List<String> gaps) {

  /** Machines of the simulation take up to a third of the timeout for a start; real ones do not. */
  private static final Duration MAX_START_TIMEOUT = Duration.ofSeconds(3);

  ReplaySpec {
    gaps = List.copyOf(gaps);
  }

  /**
   * Adapts a spec for a replay.
   *
   * @param shift how far the simulation's clock is behind the journal's
   */
  static ReplaySpec of(ClusterSpec spec, Duration shift) {
    Set<String> gaps = new LinkedHashSet<>();
    Set<String> probed = spec.probes().stream().map(Probe::name).collect(Collectors.toSet());
    List<Constraint> constraints = new ArrayList<>();
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.ByRule(String group, Rule rule, var score)) {
        if (mentions(rule, probed::contains)) {
          gaps.add(
              "results of probes are not in the journal: rules of %s about them are left out"
                  .formatted(group));
        } else {
          constraints.add(new Constraint.ByRule(group, shifted(rule, shift), score));
        }
      } else {
        constraints.add(constraint);
      }
    }
    List<GroupSpec> groups = spec.groups().stream().map(group -> group(group, gaps)).toList();
    List<NodeSpec> nodes = spec.nodes().stream().map(ReplaySpec::node).toList();
    List<ClusterOption> options = spec.options();
    return new ReplaySpec(
        new ClusterSpec(
            spec.cluster(),
            spec.beat(),
            spec.isolation(),
            spec.fence(),
            spec.limits(),
            spec.symmetric(),
            nodes,
            groups,
            constraints,
            List.of(),
            options,
            null),
        List.copyOf(gaps));
  }

  /** A lab's machine may have no id or interface of a cloud; the simulated cloud asks for both. */
  private static NodeSpec node(NodeSpec node) {
    return new NodeSpec(
        node.name(),
        node.instance() == null ? "i-" + node.name() : node.instance(),
        node.networkInterface() == null ? "eni-" + node.name() : node.networkInterface(),
        node.attributes());
  }

  private static GroupSpec group(GroupSpec group, Set<String> gaps) {
    return group.with(
        group.resources().stream().map(resource -> resource(resource, gaps)).toList());
  }

  private static Resource resource(Resource resource, Set<String> gaps) {
    return switch (resource) {
      case Address address -> address;
      case Service service -> service(service, gaps);
    };
  }

  private static Service service(Service service, Set<String> gaps) {
    Kind kind = service.kind();
    if (kind instanceof Kind.External) {
      gaps.add(
          "%s is external: here the node starts it, and starts it again when it fails"
              .formatted(service.name()));
      kind = new Kind.Systemd(service.name());
    }
    Duration start = service.startTimeout();
    return new Service(
        service.name(),
        kind,
        service.monitors(),
        start.compareTo(MAX_START_TIMEOUT) > 0 ? MAX_START_TIMEOUT : start,
        service.stopTimeout(),
        service.runs(),
        service.port());
  }

  private static boolean mentions(Rule rule, Predicate<String> attribute) {
    return switch (rule) {
      case Rule.Defined r -> attribute.test(r.attribute());
      case Rule.NotDefined r -> attribute.test(r.attribute());
      case Rule.Compare r -> attribute.test(r.attribute());
      case Rule.Between _ -> false;
      case Rule.All r -> r.rules().stream().anyMatch(part -> mentions(part, attribute));
      case Rule.Any r -> r.rules().stream().anyMatch(part -> mentions(part, attribute));
    };
  }

  /** Shifts the dates of a rule to the simulation's clock. */
  private static Rule shifted(Rule rule, Duration shift) {
    return switch (rule) {
      case Rule.Between r -> new Rule.Between(shifted(r.from(), shift), shifted(r.to(), shift));
      case Rule.All r -> new Rule.All(r.rules().stream().map(p -> shifted(p, shift)).toList());
      case Rule.Any r -> new Rule.Any(r.rules().stream().map(p -> shifted(p, shift)).toList());
      case Rule.Defined _, Rule.NotDefined _, Rule.Compare _ -> rule;
    };
  }

  private static Instant shifted(Instant date, Duration shift) {
    return date.equals(Instant.MIN) || date.equals(Instant.MAX) ? date : date.minus(shift);
  }
}
