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
 * Validates a cluster spec. It checks the parsed records, so the same rules apply to a YAML file
 * and to JSON that an operator submits. The reader classes only convert text into values.
 */
public final class SpecChecks {
  private static final Duration MIN_LINK_INTERVAL = Duration.ofMillis(20);

  private final Problems problems;
  private final Names names;
  private final ValueChecks values;
  private final Origin specOrigin;

  /**
   * Creates the validator. Call this only after the whole spec has been read.
   *
   * @param names the names that the spec declares
   */
  SpecChecks(Problems problems, Names names, Origin specOrigin) {
    this.problems = problems;
    this.names = names;
    this.values = new ValueChecks(problems, specOrigin.isInFile());
    this.specOrigin = specOrigin;
  }

  /**
   * Validates a spec that was not read from a YAML file. Returns a one-line message for each error,
   * or an empty list if the spec is valid.
   */
  public static List<String> findProblems(ClusterSpec spec) {
    Problems problems = new Problems("spec");
    Names names = new Names(problems);
    names.declareAll(spec.nodes(), spec.groups(), spec.probes());
    SpecChecks checks = new SpecChecks(problems, names, Origin.NONE);
    checks.check(
        spec,
        Meta.DEFAULT,
        spec.constraints().stream().map(c -> new Placed<>(c, Origin.NONE)).toList());
    return checks.values.errorMessages();
  }

  /**
   * Validates a spec, and records its errors and warnings.
   *
   * @param defaults the values in the file's {@code defaults} section, which are passed separately
   *     because the spec keeps only the values that its groups inherit
   */
  void check(ClusterSpec spec, Meta defaults, List<Placed<Constraint>> constraints) {
    checkClusterSettings(spec);
    Origin nodes = specOrigin.child("nodes");
    spec.nodes().forEach(node -> checkNode(nodes, node));
    new GroupChecks(values).checkMetaAttributes(specOrigin.child("defaults", "defaults"), defaults);
    checkPartsSharedWithPlans(
        spec.cluster(), spec.beat(), spec.selfFencing(), spec.groups(), spec.probes());
    boolean hasPeerLink = spec.beat().link() != null;
    spec.groups()
        .forEach(group ->
            new GroupChecks(values)
                .checkHasRequiredResources(specOrigin.child("groups"), group, hasPeerLink));
    new GroupChecks(values)
        .checkAtMostOneSourceAddress(
            specOrigin.child("groups"), spec.groups().stream().filter(values::isValid).toList());
    names.checkResourceGroupNameClashes();
    constraints.forEach(constraint -> checkConstraintReferences(constraint, spec));
    // Always run the cross-checks for a YAML file, so that the user sees all errors at once. Skip
    // them for a JSON spec with errors, because it may contain two groups with the same name, which
    // the YAML reader never produces.
    if (specOrigin.isInFile() || problems.hasNoErrors()) {
      new ConsistencyChecks(problems, names, values, specOrigin).check(spec);
      new CloudChecks(
              problems, names, values, specOrigin.child("heartbeat").child("interval").place())
          .check(spec);
      new ProgramChecks(values, specOrigin.child("groups")).check(spec);
      new PoolChecks(values, specOrigin).check(spec);
      new FollowChecks(values, specOrigin).check(spec, constraints);
      new ConstraintChecks(problems).check(spec, constraints);
    }
  }

  /** Checks the parts of a spec that are also in the plan of each node. */
  void checkPartsSharedWithPlans(
      String cluster,
      BeatSpec beat,
      SelfFencing selfFencing,
      List<GroupSpec> groups,
      List<Probe> probes) {
    values.checkText(
        specOrigin.child("cluster").withFallbackLabel("the name of the cluster"),
        cluster,
        Formats.CLUSTER_NAME);
    checkIntervalsAndTimeouts(beat, selfFencing);
    Origin groupsOrigin = specOrigin.child("groups");
    groups.forEach(group -> new GroupChecks(values).check(groupsOrigin, group));
    probes.forEach(probe -> new ProbeChecks(values).check(specOrigin, probe));
  }

  ValueChecks values() {
    return values;
  }

  private void checkClusterSettings(ClusterSpec spec) {
    Origin limits = specOrigin.child("limits", "limits");

    values.checkNumber(limits.child("max-moves"), spec.limits().maxMoves(), 1, 1000);
    values.checkDuration(
        limits.child("window"), spec.limits().window(), Duration.ofSeconds(1), Duration.ofDays(30));
    values.checkDuration(
        limits.child("failback-delay"),
        spec.limits().failbackDelay(),
        Duration.ZERO,
        Duration.ofDays(1));
    values.checkText(
        specOrigin.child("alerts", "alerts").child("topic"), spec.topic(), Formats.TOPIC);
    if (spec.pools().isEmpty()) {
      values.checkNotEmpty("nodes", spec.nodes());
    }
  }

  private void checkIntervalsAndTimeouts(BeatSpec beat, SelfFencing selfFencing) {
    Origin origin = specOrigin.child("heartbeat", "heartbeat");
    values.checkDuration(
        origin.child("interval").withFallbackLabel("heartbeat interval"),
        beat.interval(),
        MIN_DURATION,
        Duration.ofMinutes(1));
    values.checkDuration(
        origin.child("timeout").withFallbackLabel("heartbeat timeout"),
        beat.timeout(),
        MIN_DURATION,
        HOUR);
    LinkSpec link = beat.link();
    if (link != null) {
      origin = specOrigin.child("link", "link");
      values.checkPort(origin.child("port"), link.port());
      values.checkDuration(origin.child("interval"), link.interval(), MIN_LINK_INTERVAL, HOUR);
      values.checkDuration(origin.child("timeout"), link.timeout(), MIN_DURATION, HOUR);
    }
    origin = specOrigin.child("self-fencing", "self-fencing");
    values.checkDuration(origin.child("after"), selfFencing.after(), MIN_DURATION, HOUR);
  }

  private void checkNode(Origin nodesOrigin, NodeSpec node) {
    Origin origin = nodesOrigin.child(node.name(), "node " + Problems.quote(node.name()));

    values.checkText(origin.child("instance"), node.instance(), Formats.INSTANCE);
    values.checkText(
        origin.child("interface").withFallbackLabel("the interface of " + node.name()),
        node.networkInterface(),
        Formats.INTERFACE);
    values.checkKeys(origin.child("attributes"), node.attributes(), Formats.ATTRIBUTE);
  }

  private void checkConstraintReferences(Placed<Constraint> constraint, ClusterSpec spec) {
    Origin origin = constraint.origin();
    switch (constraint.value()) {
      case Constraint.OnNode c -> {
        checkRefersToOneGroup(spec, origin.child("group"), c.group());
        if (spec.pools().isEmpty() || names.nodes().contains(c.node())) {
          checkIsDeclared(origin.child("node"), "node", c.node(), Formats.NODE_NAME, names.nodes());
        } else {
          values.reportError(
              origin.child("node"),
              "no node is called "
                  + Problems.quote(c.node())
                  + ", and a constraint cannot name a pool or its members",
              "a name under 'nodes', or in place of 'node' a rule such as 'pool == %s' or 'zone == eu-west-1a'"
                  .formatted(spec.pools().getFirst().name()));
        }
      }
      case Constraint.ByRule c -> checkRefersToOneGroup(spec, origin.child("group"), c.group());
      case Constraint.Colocation c -> {
        checkRefersToOneGroup(spec, origin.child("group"), c.group());
        checkRefersToOneGroup(spec, origin.child("with"), c.with());
      }
      case Constraint.Order c -> {
        checkRefersToOneGroup(spec, origin.child("first"), c.first());
        checkRefersToOneGroup(spec, origin.child("then"), c.then());
      }
    }
  }

  private void checkRefersToOneGroup(ClusterSpec spec, Origin origin, String name) {
    List<String> groups = spec.groupsOf(name).stream().map(GroupSpec::name).toList();
    if (groups.size() > 1) {
      values.reportError(
          origin,
          Problems.quote(name) + " is in several groups, so a constraint cannot name it",
          "one of " + String.join(", ", groups));
    }
    checkIsDeclared(origin, "group or resource", name, Formats.NAME, names.groupsAndResources());
  }

  private void checkIsDeclared(
      Origin origin, String kind, String name, Formats format, Set<String> declaredNames) {
    if (values.checkText(origin.withFallbackLabel("the " + kind + " of a constraint"), name, format)
        && !declaredNames.contains(name)) {
      values.reportError(
          origin,
          "no " + kind + " is called " + Problems.quote(name),
          Suggestion.describeAlternatives(name, declaredNames));
    }
  }
}
