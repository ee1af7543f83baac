package dev.handoff.controller;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.FaultyJournal;
import dev.handoff.controller.memory.FaultyNodeChannel;
import dev.handoff.controller.memory.FaultyPools;
import dev.handoff.controller.memory.MemoryFence;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A test cluster: ports in memory, virtual time, and a fake for each node. */
final class TestCluster {

  static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  final ClusterSpec spec;
  final VirtualTime clock = new VirtualTime(NOON);
  final Time time = new PlayingTime();
  final FaultyClusterStore store = new FaultyClusterStore();
  final FaultyNodeChannel channel = new FaultyNodeChannel();
  final FaultyAddresses addresses = new FaultyAddresses();
  final FaultyJournal journal = new FaultyJournal();
  final MemoryNotifier notifier = new MemoryNotifier();
  final MemoryFence fence = new MemoryFence();
  final FaultyPools pools = new FaultyPools();
  final Ports ports;
  final Map<String, TestNode> actors = new TreeMap<>();

  TestCluster(ClusterSpec spec) {
    this(spec, null);
  }

  /** Creates a cluster whose controller calls a cloud's adapter, or {@link #addresses} if null. */
  TestCluster(ClusterSpec spec, @Nullable Addresses cloud) {
    this.spec = spec;
    ports =
        new Ports(
            store,
            channel,
            cloud == null ? addresses : cloud,
            journal,
            notifier,
            fence,
            time,
            pools);
    spec.nodes().forEach(node -> actors.put(node.name(), new TestNode(this, node)));
    spec.nodes().stream().filter(NodeSpec::isPoolMember).forEach(node -> launch(node.name()));
  }

  /** The pool launches an instance, whose node beats from now on. */
  TestNode launch(String id) {
    pools.launch(Specs.POOL, id, "a");
    actors.put(id, new TestNode(this, Specs.POOL.createMember(id, "eni-" + id, "a")));
    return node(id);
  }

  void terminate(String id) {
    node(id).die();
    pools.removeInstance(id, Pools.State.TERMINATED);
  }

  /**
   * Returns a serving cluster: every node has reported, and the group is settled on node-a, or on
   * i-1.
   */
  static TestCluster serving(ClusterSpec spec) {
    TestCluster cluster = new TestCluster(spec);
    cluster.apply(spec);
    cluster.advance(6);
    if (!(spec.pools().isEmpty() ? "node-a" : "i-1").equals(cluster.owner())
        || !(cluster.phase() instanceof Phase.Settled)) {
      throw new IllegalStateException("the scene is not set: " + cluster.group());
    }
    return cluster;
  }

  Operator.Reply apply(ClusterSpec applied) {
    return operate(OperatorCommand.Apply.ofSpec(applied));
  }

  Operator.Reply operate(OperatorCommand command) {
    return new Operator(ports).run(spec.cluster(), command);
  }

  /** Commits events whose alerts are not sent yet, and returns the ids of the whole outbox. */
  List<String> owe(List<? extends ClusterEvent> events) {
    Reading.Found found = (Reading.Found) store.read(spec.cluster());
    ClusterRecord next = found.record();
    for (ClusterEvent event : events) {
      next = next.withEvent(clock.now(), event);
    }
    store.commit(spec.cluster(), found.version(), next);
    return next.outbox().stream().map(JournalEntry::id).toList();
  }

  /** What an operator who asks why is told. */
  PlacementExplanation explain(String groupOrResource) {
    Evidence evidence =
        new Evidence(record(), channel.read(spec), Map.of(), Duration.ZERO, time.now());
    return Explain.explainGroup(
            evidence, addresses.locate(spec, spec.addresses().toList()), groupOrResource)
        .orElseThrow();
  }

  TestNode node(String name) {
    return java.util.Objects.requireNonNull(actors.get(name));
  }

  /** Lets some beat intervals pass: each living node beats, and urgent beats are evaluated. */
  void advance(int beats) {
    for (int i = 0; i < beats; i++) {
      clock.advance(spec.beat().interval());
      boolean urgent = false;
      for (TestNode actor : actors.values()) {
        urgent |= actor.beat();
      }
      if (urgent) {
        evaluate();
      }
    }
  }

  Outcome evaluate() {
    return evaluate(Trigger.BEAT);
  }

  Outcome evaluate(Trigger trigger) {
    Outcome outcome = new Evaluation(ports).run(spec.cluster(), trigger);
    if (outcome instanceof Outcome.Evaluated evaluated
        && evaluated.errors().toString().contains("rounds")) {
      throw new AssertionError(evaluated.errors());
    }
    return outcome;
  }

  /** Runs the schedule a minute later. Live nodes keep beating meanwhile. */
  Outcome schedule() {
    int beats = (int) (Duration.ofMinutes(1).toMillis() / spec.beat().interval().toMillis());
    advance(beats);
    return evaluate(Trigger.SCHEDULE);
  }

  /** Skips time in which nothing changes, and then runs the schedule. */
  void after(Duration time) {
    clock.advance(time);
    advance(1);
    evaluate(Trigger.SCHEDULE);
  }

  ClusterRecord record() {
    return ((Reading.Found) store.read(spec.cluster())).record();
  }

  Assignment group() {
    return record().group("web");
  }

  @Nullable String owner() {
    return group().owner();
  }

  Phase phase() {
    return group().phase();
  }

  List<ClusterEvent> events() {
    return journal.newest(spec.cluster(), 1000).stream().map(JournalEntry::details).toList();
  }

  <T extends ClusterEvent> List<T> events(Class<T> type) {
    return events().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the critical alerts that have been delivered. */
  List<Alert> pages() {
    return notifier.delivered().stream()
        .map(mail -> mail.alert())
        .filter(alert -> "critical".equals(alert.attributes().get("severity")))
        .toList();
  }

  Orders orders(String node) {
    return channel.orders(spec, spec.node(node).orElseThrow()).orElseThrow();
  }

  /** While an evaluation pauses the nodes go on beating. */
  private final class PlayingTime implements Time {

    private Duration sinceBeat = Duration.ZERO;

    @Override
    public Instant now() {
      return clock.now();
    }

    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public synchronized void pause(Duration duration) {
      clock.advance(duration);
      sinceBeat = sinceBeat.plus(duration);
      if (sinceBeat.compareTo(spec.beat().interval()) >= 0) {
        sinceBeat = Duration.ZERO;
        actors.values().forEach(TestNode::beat);
      }
    }
  }
}
