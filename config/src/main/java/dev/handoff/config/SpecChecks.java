package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import java.util.List;

/**
 * Applies the reader's rules to a spec that did not come from YAML, such as an operator's JSON. The
 * errors have no lines and columns.
 */
public final class SpecChecks {

  private final Problems problems = new Problems("spec");
  private final ValueChecks values = new ValueChecks(problems);
  private final ClusterSpec spec;

  private SpecChecks(ClusterSpec spec) {
    this.spec = spec;
  }

  /** Returns all errors of a spec; empty if it is valid. */
  public static List<String> problems(ClusterSpec spec) {
    return new SpecChecks(spec).check();
  }

  private List<String> check() {
    cluster();
    spec.nodes().forEach(this::node);
    spec.groups().forEach(new GroupChecks(values)::check);
    spec.probes().forEach(new ProbeChecks(values)::check);
    Names names = new Names(problems);
    names.declare(spec);
    names.refuseNamesOfOtherGroups();
    spec.constraints().forEach(constraint -> references(constraint, names));
    if (problems.none()) {
      new ConsistencyChecks(problems, names, key -> Place.START).check(spec);
      new CloudChecks(problems, names, Place.START).check(spec);
      List<Placed<Constraint>> placed =
          spec.constraints().stream().map(c -> new Placed<>(c, Place.START)).toList();
      new ConstraintChecks(problems, names).check(spec, placed);
    }
    return values.found();
  }

  private void cluster() {
    values.checkFormat("the name of the cluster", spec.cluster(), Formats.CLUSTER_NAME);
    values.timing(spec.beat(), spec.isolation());
    if (spec.limits().maxMoves() < 1) {
      values.report("limits allow no move at all", "at least one move within a window");
    }
    values.within(
        "the window of limits",
        spec.limits().window(),
        ClusterReader.MIN_WINDOW,
        ClusterReader.MAX_WINDOW);
    values.notEmpty("nodes", spec.nodes());
    values.notEmpty("groups", spec.groups());
    values.unique("node", spec.nodes().stream().map(NodeSpec::name).toList());
    values.unique("group", spec.groups().stream().map(GroupSpec::name).toList());
    values.unique("probe", spec.probes().stream().map(Probe::name).toList());
    values.optional("the topic", spec.topic(), Formats.TOPIC);
  }

  private void node(NodeSpec node) {
    values.checkFormat("the name of a node", node.name(), Formats.NODE_NAME);
    values.optional("the instance of " + node.name(), node.instance(), Formats.INSTANCE);
    values.optional("the interface of " + node.name(), node.networkInterface(), Formats.INTERFACE);
    node.attributes()
        .keySet()
        .forEach(a -> values.checkFormat("an attribute", a, Formats.ATTRIBUTE));
  }

  private void references(Constraint constraint, Names names) {
    switch (constraint) {
      case Constraint.OnNode c -> {
        known(c.group(), names);
        if (spec.node(c.node()).isEmpty()) {
          values.report("no node is called " + Problems.quoted(c.node()), "a node of the spec");
        }
      }
      case Constraint.ByRule c -> known(c.group(), names);
      case Constraint.Colocation c -> {
        known(c.group(), names);
        known(c.with(), names);
      }
      case Constraint.Order c -> {
        known(c.first(), names);
        known(c.then(), names);
      }
    }
  }

  private void known(String name, Names names) {
    if (names.groupOf(name) == null) {
      values.report("no group or resource is called " + Problems.quoted(name), "one of the spec");
    }
  }
}
