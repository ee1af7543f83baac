package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The validator of a spec. It checks the records, so the same rules apply to a YAML file and to an
 * operator's JSON. The readers only turn text into values.
 */
public final class SpecChecks {
  private static final Duration MIN_LINK_INTERVAL = Duration.ofMillis(20);

  private final Problems problems;
  private final Names names;
  private final ValueChecks values;
  private final Origin top;

  /**
   * Prepares the checks, once the whole spec is read.
   *
   * @param names has the declarations of the spec
   */
  SpecChecks(Problems problems, Names names, Origin top) {
    this.problems = problems;
    this.names = names;
    this.values = new ValueChecks(problems, top.isWritten());
    this.top = top;
  }

  /** Returns all errors of a spec that has no file, one per line; empty if it is valid. */
  public static List<String> problems(ClusterSpec spec) {
    Problems problems = new Problems("spec");
    Names names = new Names(problems);
    names.declare(spec.nodes(), spec.groups(), spec.probes());
    SpecChecks checks = new SpecChecks(problems, names, Origin.NONE);
    checks.check(
        spec,
        Meta.DEFAULT,
        spec.constraints().stream().map(c -> new Placed<>(c, Origin.NONE)).toList());
    return checks.values.found();
  }

  /**
   * Adds the problems and warnings of a spec.
   *
   * @param defaults what the file has under {@code defaults}; the spec keeps only what is inherited
   */
  void check(ClusterSpec spec, Meta defaults, List<Placed<Constraint>> constraints) {
    cluster(spec);
    Origin nodes = top.key("nodes");
    spec.nodes().forEach(node -> node(nodes, node));
    new GroupChecks(values).meta(top.key("defaults", "defaults"), defaults);
    whatNodesRun(spec.cluster(), spec.beat(), spec.selfFencing(), spec.groups(), spec.probes());
    boolean linked = spec.beat().link() != null;
    spec.groups()
        .forEach(group -> new GroupChecks(values).completeness(top.key("groups"), group, linked));
    new GroupChecks(values)
        .oneSource(top.key("groups"), spec.groups().stream().filter(values::accepted).toList());
    names.refuseNamesOfOtherGroups();
    constraints.forEach(constraint -> references(constraint, spec));
    // A file gets all its errors at once. JSON may hold two groups of one name, which no file can.
    if (top.isWritten() || problems.none()) {
      new ConsistencyChecks(problems, names, values, top).check(spec);
      new CloudChecks(problems, names, values, top.key("heartbeat").key("interval").place())
          .check(spec);
      new ProgramChecks(values, top.key("groups")).check(spec);
      new PoolChecks(values, top).check(spec);
      new FollowChecks(values, top).check(spec, constraints);
      new ConstraintChecks(problems, names).check(spec, constraints);
    }
  }

  /** Checks the parts of a spec that are also in the plan of each node. */
  void whatNodesRun(
      String cluster,
      BeatSpec beat,
      SelfFencing selfFencing,
      List<GroupSpec> groups,
      List<Probe> probes) {
    values.text(
        top.key("cluster").orCalled("the name of the cluster"), cluster, Formats.CLUSTER_NAME);
    timing(beat, selfFencing);
    Origin ofGroups = top.key("groups");
    groups.forEach(group -> new GroupChecks(values).check(ofGroups, group));
    probes.forEach(probe -> new ProbeChecks(values).check(top, probe));
  }

  ValueChecks values() {
    return values;
  }

  private void cluster(ClusterSpec spec) {
    Origin limits = top.key("limits", "limits");

    values.number(limits.key("max-moves"), spec.limits().maxMoves(), 1, 1000);
    values.duration(
        limits.key("window"), spec.limits().window(), Duration.ofSeconds(1), Duration.ofDays(30));
    values.duration(
        limits.key("failback-delay"),
        spec.limits().failbackDelay(),
        Duration.ZERO,
        Duration.ofDays(1));
    values.text(top.key("alerts", "alerts").key("topic"), spec.topic(), Formats.TOPIC);
    if (spec.pools().isEmpty()) {
      values.notEmpty("nodes", spec.nodes());
    }
  }

  private void timing(BeatSpec beat, SelfFencing selfFencing) {
    Origin at = top.key("heartbeat", "heartbeat");
    values.duration(
        at.key("interval").orCalled("heartbeat interval"),
        beat.interval(),
        MIN_DURATION,
        Duration.ofMinutes(1));
    values.duration(
        at.key("timeout").orCalled("heartbeat timeout"), beat.timeout(), MIN_DURATION, HOUR);
    LinkSpec link = beat.link();
    if (link != null) {
      at = top.key("link", "link");
      values.port(at.key("port"), link.port());
      values.duration(at.key("interval"), link.interval(), MIN_LINK_INTERVAL, HOUR);
      values.duration(at.key("timeout"), link.timeout(), MIN_DURATION, HOUR);
    }
    at = top.key("self-fencing", "self-fencing");
    values.duration(at.key("after"), selfFencing.after(), MIN_DURATION, HOUR);
  }

  private void node(Origin nodes, NodeSpec node) {
    Origin at = nodes.key(node.name(), "node " + Problems.quoted(node.name()));

    values.text(at.key("instance"), node.instance(), Formats.INSTANCE);
    values.text(
        at.key("interface").orCalled("the interface of " + node.name()),
        node.networkInterface(),
        Formats.INTERFACE);
    values.names(at.key("attributes"), node.attributes(), Formats.ATTRIBUTE);
  }

  private void references(Placed<Constraint> constraint, ClusterSpec spec) {
    Origin at = constraint.origin();
    switch (constraint.value()) {
      case Constraint.OnNode c -> {
        groupOrResource(spec, at.key("group"), c.group());
        if (spec.pools().isEmpty() || names.nodes().contains(c.node())) {
          known(at.key("node"), "node", c.node(), Formats.NODE_NAME, names.nodes());
        } else {
          values.report(
              at.key("node"),
              "no node is called "
                  + Problems.quoted(c.node())
                  + ", and a constraint cannot name a pool or its members",
              "a name under 'nodes', or in place of 'node' a rule such as 'pool == %s' or 'zone == eu-west-1a'"
                  .formatted(spec.pools().getFirst().name()));
        }
      }
      case Constraint.ByRule c -> groupOrResource(spec, at.key("group"), c.group());
      case Constraint.Colocation c -> {
        groupOrResource(spec, at.key("group"), c.group());
        groupOrResource(spec, at.key("with"), c.with());
      }
      case Constraint.Order c -> {
        groupOrResource(spec, at.key("first"), c.first());
        groupOrResource(spec, at.key("then"), c.then());
      }
    }
  }

  private void groupOrResource(ClusterSpec spec, Origin at, String name) {
    List<String> groups = spec.groupsOf(name).stream().map(GroupSpec::name).toList();
    if (groups.size() > 1) {
      values.report(
          at,
          Problems.quoted(name) + " is in several groups, so a constraint cannot name it",
          "one of " + String.join(", ", groups));
    }
    known(at, "group or resource", name, Formats.NAME, names.groupsAndResources());
  }

  private void known(Origin at, String kind, String name, Formats form, Set<String> declared) {
    if (values.text(at.orCalled("the " + kind + " of a constraint"), name, form)
        && !declared.contains(name)) {
      values.report(
          at,
          "no " + kind + " is called " + Problems.quoted(name),
          Suggestion.instead(name, declared));
    }
  }
}
