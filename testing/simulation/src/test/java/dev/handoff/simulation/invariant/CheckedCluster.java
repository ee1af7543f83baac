package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.GroupReport;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A healthy cluster of two nodes that are both online, and what one checker reports of the facts
 * that a test adds. Facts happen at {@link #nowNanos}.
 */
final class CheckedCluster {

  static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  private static final String SPEC =
      """
      cluster: shop
      heartbeat: {interval: 2s, timeout: 8s}
      nodes:
        node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
        node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
      groups:
        web:
          migration-threshold: 2
          resources:
            httpd: {type: systemd, unit: httpd, start-timeout: 20s}
            eip: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
      alerts: {topic: "arn:aws:sns:eu-central-1:123456789012:shop"}
      """;

  private final Invariant checker;
  private final List<String> broken = new ArrayList<>();
  final GroundTruth truth;

  /** The version of the last commit. */
  long version;

  /** What the functions read of the nodes. */
  Map<String, NodeReading> readings = Map.of("node-a", heard("node-a"), "node-b", heard("node-b"));

  /** The last entry that was committed. */
  @Nullable JournalEntry entry;

  private long functions;
  private boolean checking;

  long nowNanos;

  CheckedCluster(Invariant checker) {
    this(checker, "defaults: {failure-timeout: 0s, when-all-fail: stop}");
  }

  /** {@code more} is added to the end of the spec. */
  CheckedCluster(Invariant checker, String more) {
    this(checker, yaml -> yaml + more);
  }

  /** {@code change} edits the text of the spec. */
  CheckedCluster(Invariant checker, UnaryOperator<String> change) {
    this.checker = checker;
    SpecResult read = SpecReader.read("spec.yaml", change.apply(SPEC));
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
    this.truth = new GroundTruth(spec);
    List.of("node-a", "node-b").forEach(node -> truth.node(node).recordBoot("boot"));
    commits(
        given(OperatorCommand.Apply.ofSpec(spec)),
        ClusterEvent.SpecApplied.ofClusterCreation(null));
    commits(new ClusterEvent.NodeReturned("node-a"), new ClusterEvent.NodeReturned("node-b"));
    // The checker only learns that the cluster is there, so that it owes nothing for these entries.
    checking = true;
    commits();
  }

  /** Returns a cluster in which node-a serves the group web under epoch 2. */
  static CheckedCluster serving(Invariant checker, String more) {
    CheckedCluster cluster = new CheckedCluster(checker, more);

    cluster.settles("node-a");
    return cluster;
  }

  /** Returns the text of the spec with the optional service exporter at the end of the group. */
  static String withOptionalService(String yaml) {
    return yaml.replace(
        "alerts:", "      exporter: {type: systemd, unit: exporter, critical: false}\nalerts:");
  }

  /** The journal says that a node serves the group web. */
  void settles(String node) {
    Duration none = Duration.ZERO;
    commits(
        new ClusterEvent.OwnerChanged(
            "web", null, node, 2, new Cause.FirstStart(), List.of(), none, none, none, null));
  }

  /** The journal says that the group web has moved. */
  void moves(String from, String to, Cause cause) {
    Duration none = Duration.ZERO;
    commits(new ClusterEvent.HandoverBegun("web", from, to, 3, cause));
    commits(
        new ClusterEvent.OwnerChanged(
            "web", from, to, 3, cause, List.of(), none, none, none, null));
  }

  /** An evaluation reads a node's report that the outside check of web passes on the owner. */
  void readsPass(String owner, String reporter) {
    OutsideCheck check = Objects.requireNonNull(truth.initialSpec().groups().getFirst().outside());
    var pass = new OutsideReport("web", owner, 0, OutsideReport.idOf(check), null, null);
    Beat beat =
        Beat.builder("shop", reporter, "boot")
            .sequence(1)
            .uptime(Duration.ofMinutes(1))
            .planVersion("plan")
            .outside(List.of(pass))
            .build();
    readings = Map.of(reporter, new NodeReading.Heard(beat, null));
    commits();
    readings = Map.of(owner, heard(owner), reporter, heard(reporter));
  }

  /** An evaluation that began now commits these entries. */
  void commits(ClusterEvent... events) {
    commits(++functions, events);
  }

  void commits(long function, ClusterEvent... events) {
    List<JournalEntry> entries = new ArrayList<>();
    for (ClusterEvent event : events) {
      entry =
          JournalEntry.withoutIncident("shop", version * 10 + entries.size(), Instant.EPOCH, event);
      entries.add(entry);
    }
    InvocationView view = new InvocationView(function, nowNanos, version, readings);
    see(new Fact.Committed("shop", ++version, view, entries, null));
  }

  /** An operator gives a command. Returns the number of its function. */
  long given(OperatorCommand command) {
    see(new Fact.CommandSent("shop", ++functions, command, ""));
    return functions;
  }

  /** An operator gives a command, and its function commits it. */
  void grants(OperatorCommand command) {
    commits(
        given(command),
        command instanceof OperatorCommand.Apply
            ? new ClusterEvent.SpecApplied(List.of(), null, null)
            : new ClusterEvent.OperatorActed(command, null));
  }

  /** Returns what a function knows that began now, and has read all there is. */
  InvocationView view() {
    return new InvocationView(1, nowNanos, version, readings);
  }

  /** Such a function has the address moved to a node. */
  void asksFor(String node) {
    asksFor(node, version, readings);
  }

  void asksFor(String node, long read, Map<String, NodeReading> beats) {
    see(
        new Fact.MoveRequested(
            "shop", "web", "eip", node, new InvocationView(1, nowNanos, read, beats)));
  }

  /** Such a function stores an order for the group web. */
  void orders(String node, Role role, long epoch) {
    orders(node, "boot", version, Order.forWholeGroup("web", epoch, role, Map.of()));
  }

  void orders(String node, String boot, long revision, Order... orders) {
    see(
        new Fact.OrdersStored(
            "shop",
            node,
            new Orders("web", "", revision, boot, "plan", List.of(orders), null, false),
            view()));
  }

  /** The service httpd really fails on a node, whose beat then counts so many failures. */
  void fails(String node, int count, @Nullable OnFail onFail) {
    truth.node(node).recordServiceFailure("httpd");
    reports(node, count, onFail);
  }

  /** A node's beat counts failures of httpd, whether or not they have happened. */
  void reports(String node, int count, @Nullable OnFail onFail) {
    reports(node, "httpd", count, onFail);
  }

  /** The optional service really fails on a node, whose beat then counts so many failures. */
  void exporterFails(String node, int count) {
    truth.node(node).recordServiceFailure("exporter");
    reports(node, "exporter", count, null);
  }

  private void reports(String node, String service, int count, @Nullable OnFail onFail) {
    OnFailAction action = onFail == null ? null : new OnFailAction(onFail, count);
    var report =
        new ResourceReport(
            service,
            ResourceReport.State.FAILED,
            count,
            null,
            action,
            null,
            null,
            null,
            false,
            null,
            null);
    truth
        .node(node)
        .recordBeatContent(
            beat(node, "boot", List.of(), List.of(report), BeaconReport.EMPTY, null), nowNanos);
  }

  /** A node's last heartbeat announces its shutdown, and the functions read only that heartbeat. */
  void announcesShutdown(String node) {
    truth.node(node).recordGenuineBeat("boot", 1, true, nowNanos);
    Beat beat =
        Beat.builder("shop", node, "boot")
            .sequence(1)
            .uptime(Duration.ofMinutes(1))
            .planVersion("plan")
            .leaving(true)
            .build();
    readings = Map.of(node, new NodeReading.Heard(beat, null));
  }

  void pass(Duration time) {
    nowNanos += time.toNanos();
  }

  void see(Fact fact) {
    truth.observe(fact, nowNanos);
    if (checking) {
      checker.observe(fact, truth, verdicts());
    }
  }

  /** What the checker has reported so far, and at the end. */
  List<String> atTheEnd() {
    checker.end(truth, verdicts());
    return broken;
  }

  List<String> broken() {
    return broken;
  }

  private Invariant.Violations verdicts() {
    return new Invariant.Violations() {
      @Override
      public long nowNanos() {
        return nowNanos;
      }

      @Override
      public void report(String text) {
        broken.add(text);
      }

      @Override
      public void excuse(Excuse excuse) {}
    };
  }

  static NodeReading heard(String node) {
    return heard(node, List.of(), null);
  }

  static NodeReading heard(String node, List<GroupReport> groups, @Nullable LinkReport link) {
    return heard(node, groups, BeaconReport.EMPTY, link);
  }

  static NodeReading heard(
      String node, List<GroupReport> groups, BeaconReport beacon, @Nullable LinkReport link) {
    return new NodeReading.Heard(beat(node, "boot", groups, List.of(), beacon, link), null);
  }

  static NodeReading heard(String node, ResourceReport service) {
    return new NodeReading.Heard(
        beat(node, "boot", List.of(), List.of(service), BeaconReport.EMPTY, null), null);
  }

  static NodeReading heardIn(String boot, String node) {
    return new NodeReading.Heard(
        beat(node, boot, List.of(), List.of(), BeaconReport.EMPTY, null), null);
  }

  private static Beat beat(
      String node,
      String boot,
      List<GroupReport> groups,
      List<ResourceReport> resources,
      BeaconReport beacon,
      @Nullable LinkReport link) {
    return Beat.builder("shop", node, boot)
        .sequence(1)
        .uptime(Duration.ofMinutes(1))
        .planVersion("plan")
        .groups(groups)
        .resources(resources)
        .beacon(beacon)
        .link(link)
        .build();
  }
}
