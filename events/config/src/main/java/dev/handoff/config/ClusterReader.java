package dev.handoff.config;

import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/** Reads the top level of a spec. */
final class ClusterReader {

  private final Problems problems;
  private final Names names;

  ClusterReader(Problems problems) {
    this.problems = problems;
    this.names = new Names(problems);
  }

  /**
   * Reads and validates the spec. The caller must not use the result if a problem was reported,
   * because it may contain placeholder values.
   */
  ClusterSpec read(Node root) {
    Fields topLevel = Fields.of(root, "the spec", problems);
    String cluster = topLevel.readText("cluster");
    TimingReader timing = new TimingReader(topLevel, problems);
    Fencing fence = topLevel.readEnum("fence", Fencing.NONE);
    Limits limits = readLimits(topLevel);
    boolean symmetric = topLevel.readBoolean("symmetric-cluster", true);
    boolean stopAll = topLevel.readBoolean("stop-all-resources", false);
    Defaults defaults = readDefaults(topLevel);
    List<ClusterOption> options = new ArrayList<>(defaults.options());
    if (stopAll) {
      options.add(ClusterOption.STOP_ALL);
    }
    List<NodeSpec> nodes = readNodes(topLevel);
    List<PoolSpec> pools = readPools(topLevel);
    GroupReader groupReader = new GroupReader(problems, names, defaults.meta());
    List<GroupSpec> groups = groupReader.read(topLevel);
    List<Placed<Constraint>> constraints = new ConstraintReader(problems).read(topLevel);
    List<Probe> probes = new ArrayList<>(groupReader.primaryProbes());
    probes.addAll(new ProbeReader(problems, names).read(topLevel));
    String topic = readAlertTopic(topLevel);
    topLevel.reportUnknownKeys();
    ClusterSpec spec =
        new ClusterSpec(
            cluster,
            timing.beat(groups),
            timing.selfFencing(),
            fence,
            limits,
            symmetric,
            nodes,
            groups,
            constraints.stream().map(Placed::value).toList(),
            probes,
            options,
            topic,
            pools);
    Origin origin = Origin.of(root, "the spec");
    new SpecChecks(problems, names, origin).check(spec, defaults.meta(), constraints);
    new SecretChecks(problems).check(root);
    for (Placed<Constraint> constraint : constraints) {
      if (constraint.value() instanceof Constraint.ByRule location) {
        new RuleChecks(spec, problems)
            .check(location.rule(), constraint.origin().child("rule").place());
      }
    }
    if (problems.hasNoErrors()) {
      spec.groups()
          .forEach(each -> problems.locateGroup(each.name(), names.placeOfGroup(each.name())));
      new OpenChoices(spec, timing, origin, names, problems).report();
    }
    return spec;
  }

  private Limits readLimits(Fields topLevel) {
    Node node = topLevel.optionalValue("limits");
    if (node == null) {
      return Limits.DEFAULT;
    }
    Fields fields = Fields.of(node, "limits", problems);
    int maxMoves = fields.readInteger("max-moves", Limits.DEFAULT.maxMoves());
    Duration window = fields.readDuration("window", Limits.DEFAULT.window());
    Duration failbackDelay = fields.readDuration("failback-delay", Limits.DEFAULT.failbackDelay());
    fields.reportUnknownKeys();
    return new Limits(maxMoves, window, failbackDelay);
  }

  /**
   * The spec's {@code defaults} section: the meta-attributes that groups inherit, and cluster-wide
   * options.
   */
  private record Defaults(Meta meta, List<ClusterOption> options) {}

  private enum WhenAllFail {
    RETRY,
    STOP
  }

  private Defaults readDefaults(Fields topLevel) {
    Node node = topLevel.optionalValue("defaults");
    if (node == null) {
      return new Defaults(Meta.DEFAULT, List.of(ClusterOption.KEEP_TRYING));
    }
    Fields fields = Fields.of(node, "defaults", problems);
    Meta meta = GroupReader.readMetaAttributes(fields, Meta.DEFAULT);
    List<ClusterOption> options = new ArrayList<>();
    if (!fields.readBoolean("start-failure-is-fatal", true)) {
      options.add(ClusterOption.START_FAILURES_COUNT_ONE);
    }
    if (fields.readEnum("when-all-fail", WhenAllFail.RETRY) == WhenAllFail.RETRY) {
      options.add(ClusterOption.KEEP_TRYING);
    }
    fields.reportUnknownKeys();
    return new Defaults(meta, options);
  }

  private List<NodeSpec> readNodes(Fields topLevel) {
    List<NodeSpec> nodes = new ArrayList<>();
    Node section =
        topLevel.has("pools") ? topLevel.optionalValue("nodes") : topLevel.requiredValue("nodes");
    if (section == null) {
      return nodes;
    }
    Fields fields = Fields.of(section, "nodes", problems);
    for (Fields.Entry entry : fields.entries()) {
      names.declareNode(entry.key(), entry.place());
      nodes.add(readNode(entry));
    }
    if (nodes.isEmpty() && fields.isReadable()) {
      problems.add(fields.place(), "nodes is empty", "at least one node");
    }
    return nodes;
  }

  private List<PoolSpec> readPools(Fields topLevel) {
    List<PoolSpec> pools = new ArrayList<>();
    Node section = topLevel.optionalValue("pools");
    if (section == null) {
      return pools;
    }
    Fields fields = Fields.of(section, "pools", problems);
    for (Fields.Entry entry : fields.entries()) {
      Fields pool = Fields.of(entry.value(), "pool " + Problems.quote(entry.key()), problems);
      pools.add(new PoolSpec(entry.key(), pool.readText("auto-scaling-group")));
      pool.reportUnknownKeys();
    }
    if (pools.isEmpty() && fields.isReadable()) {
      problems.add(fields.place(), "pools is empty", "at least one pool");
    }
    return pools;
  }

  private NodeSpec readNode(Fields.Entry entry) {
    String label = "node " + Problems.quote(entry.key());
    Fields fields = Fields.ofOptional(entry.value(), label, problems);
    NodeSpec node =
        NodeSpec.declared(
            entry.key(),
            fields.readOptionalText("instance"),
            fields.readOptionalText("interface"),
            fields.readStringMap("attributes"));
    fields.reportUnknownKeys();
    return node;
  }

  private @Nullable String readAlertTopic(Fields topLevel) {
    Node node = topLevel.optionalValue("alerts");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "alerts", problems);
    String topic = fields.readText("topic");
    fields.reportUnknownKeys();
    return topic;
  }
}
