package dev.handoff.config;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SelfFencing;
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

  /** Returns the spec, which must not be used if a problem was found. */
  ClusterSpec read(Node root) {
    Fields top = Fields.of(root, "the spec", problems);
    String cluster = top.text("cluster");
    BeatSpec timing = beat(top);
    BeatSpec beat = new BeatSpec(timing.interval(), timing.timeout(), link(top));
    SelfFencing selfFencing = selfFencing(top);
    Fencing fence = top.choice("fence", Fencing.NONE);
    Limits limits = limits(top);
    boolean symmetric = top.bool("symmetric-cluster", true);
    boolean stopAll = top.bool("stop-all-resources", false);
    Defaults defaults = defaults(top);
    List<ClusterOption> options = new ArrayList<>(defaults.options());
    if (stopAll) {
      options.add(ClusterOption.STOP_ALL);
    }
    List<NodeSpec> nodes = nodes(top);
    List<PoolSpec> pools = pools(top);
    GroupReader groupReader = new GroupReader(problems, names, defaults.meta());
    List<GroupSpec> groups = groupReader.read(top);
    List<Placed<Constraint>> constraints = new ConstraintReader(problems).read(top);
    List<Probe> probes = new ArrayList<>(groupReader.followed());
    probes.addAll(new ProbeReader(problems, names).read(top));
    String topic = topic(top);
    top.refuseUnknown();
    ClusterSpec spec =
        new ClusterSpec(
            cluster,
            beat,
            selfFencing,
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
    new SpecChecks(problems, names, Origin.of(root, "the spec"))
        .check(spec, defaults.meta(), constraints);
    return spec;
  }

  private BeatSpec beat(Fields top) {
    Node node = top.optional("heartbeat");
    if (node == null) {
      return BeatSpec.DEFAULT;
    }
    Fields fields = Fields.of(node, "heartbeat", problems);
    Duration interval = fields.duration("interval", BeatSpec.DEFAULT.interval());
    Duration timeout = fields.duration("timeout", BeatSpec.DEFAULT.timeout());
    fields.refuseUnknown();
    return BeatSpec.withoutLink(interval, timeout);
  }

  private @Nullable LinkSpec link(Fields top) {
    Node node = top.optional("link");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "link", problems);
    LinkSpec link =
        new LinkSpec(
            fields.integer("port", LinkSpec.DEFAULT.port()),
            fields.duration("interval", LinkSpec.DEFAULT.interval()),
            fields.duration("timeout", LinkSpec.DEFAULT.timeout()));
    fields.refuseUnknown();
    return link;
  }

  private SelfFencing selfFencing(Fields top) {
    Node node = top.optional("self-fencing");
    if (node == null) {
      return SelfFencing.IGNORE;
    }
    Fields fields = Fields.of(node, "self-fencing", problems);
    Duration after = fields.duration("after", SelfFencing.IGNORE.after());
    SelfFencing.Action action = fields.choice("do", SelfFencing.Action.IGNORE);
    if (action != SelfFencing.Action.IGNORE && fields.required("after") == null) {
      after = Duration.ZERO;
    }
    fields.refuseUnknown();
    return new SelfFencing(after, action);
  }

  private Limits limits(Fields top) {
    Node node = top.optional("limits");
    if (node == null) {
      return Limits.DEFAULT;
    }
    Fields fields = Fields.of(node, "limits", problems);
    int maxMoves = fields.integer("max-moves", Limits.DEFAULT.maxMoves());
    Duration window = fields.duration("window", Limits.DEFAULT.window());
    Duration failbackDelay = fields.duration("failback-delay", Limits.DEFAULT.failbackDelay());
    fields.refuseUnknown();
    return new Limits(maxMoves, window, failbackDelay);
  }

  /** The values under {@code defaults}: for every group, and for the whole cluster. */
  private record Defaults(Meta meta, List<ClusterOption> options) {}

  private enum WhenAllFail {
    RETRY,
    STOP
  }

  private Defaults defaults(Fields top) {
    Node node = top.optional("defaults");
    if (node == null) {
      return new Defaults(Meta.DEFAULT, List.of(ClusterOption.KEEP_TRYING));
    }
    Fields fields = Fields.of(node, "defaults", problems);
    Meta meta = GroupReader.meta(fields, Meta.DEFAULT);
    List<ClusterOption> options = new ArrayList<>();
    if (!fields.bool("start-failure-is-fatal", true)) {
      options.add(ClusterOption.START_FAILURES_COUNT_ONE);
    }
    if (fields.choice("when-all-fail", WhenAllFail.RETRY) == WhenAllFail.RETRY) {
      options.add(ClusterOption.KEEP_TRYING);
    }
    fields.refuseUnknown();
    return new Defaults(meta, options);
  }

  private List<NodeSpec> nodes(Fields top) {
    List<NodeSpec> nodes = new ArrayList<>();
    Node all = top.has("pools") ? top.optional("nodes") : top.required("nodes");
    if (all == null) {
      return nodes;
    }
    Fields fields = Fields.of(all, "nodes", problems);
    for (Fields.Entry entry : fields.entries()) {
      names.declareNode(entry.key(), entry.place());
      nodes.add(node(entry));
    }
    if (nodes.isEmpty() && fields.readable()) {
      problems.add(fields.place(), "nodes is empty", "at least one node");
    }
    return nodes;
  }

  private List<PoolSpec> pools(Fields top) {
    List<PoolSpec> pools = new ArrayList<>();
    Node all = top.optional("pools");
    if (all == null) {
      return pools;
    }
    Fields fields = Fields.of(all, "pools", problems);
    for (Fields.Entry entry : fields.entries()) {
      Fields pool = Fields.of(entry.value(), "pool " + Problems.quoted(entry.key()), problems);
      pools.add(new PoolSpec(entry.key(), pool.text("auto-scaling-group")));
      pool.refuseUnknown();
    }
    if (pools.isEmpty() && fields.readable()) {
      problems.add(fields.place(), "pools is empty", "at least one pool");
    }
    return pools;
  }

  private NodeSpec node(Fields.Entry entry) {
    String what = "node " + Problems.quoted(entry.key());
    Fields fields = Fields.ofOptional(entry.value(), what, problems);
    NodeSpec node =
        NodeSpec.declared(
            entry.key(),
            fields.optionalText("instance"),
            fields.optionalText("interface"),
            fields.strings("attributes"));
    fields.refuseUnknown();
    return node;
  }

  private @Nullable String topic(Fields top) {
    Node node = top.optional("alerts");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "alerts", problems);
    String topic = fields.text("topic");
    fields.refuseUnknown();
    return topic;
  }
}
