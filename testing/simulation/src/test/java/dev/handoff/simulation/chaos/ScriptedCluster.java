package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.client.Client;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Invariant;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A simulated cluster named c whose faults a test chooses. All invariants are checked. */
abstract class ScriptedCluster {

  final EventQueue queue = new EventQueue();
  final History history = new History(queue, false, this::checkers);
  final SeededRandom random;
  final Map<String, Machine> machines = new TreeMap<>();
  final Cloud cloud;
  final Functions functions;

  ScriptedCluster() {
    this(Provider.AWS, 1);
  }

  ScriptedCluster(Provider provider, long seed) {
    random = new SeededRandom(seed);
    var power = new PowerSwitch(Map.of("c", machines), Map.of(), queue, random, Set.of());
    cloud = new Cloud(provider, queue, new ActiveFaults(), history, power, false);
    functions = new Functions(cloud, random, ports -> ports);
  }

  /** Is called with all that happens. */
  void observe(Fact fact) {}

  private List<Invariant> checkers() {
    Invariant observer =
        new Invariant() {
          @Override
          public String name() {
            return "observer";
          }

          @Override
          public void observe(Fact fact, GroundTruth truth, Violations violations) {
            ScriptedCluster.this.observe(fact);
          }
        };
    return Stream.concat(Invariants.all().stream(), Stream.of(observer)).toList();
  }

  @AfterEach
  void noInvariantIsBroken() {
    functions.end();
    assertEquals(List.of(), history.violations());
  }

  void start(String yaml) {
    apply(boot(yaml));
    assertEquals(List.of("a"), running("httpd"));
  }

  /** Starts the machines, but applies nothing. */
  ClusterSpec boot(String yaml) {
    return boot(yaml, UnaryOperator.identity());
  }

  /** Starts the machines of an edited spec, but applies nothing. */
  ClusterSpec boot(String yaml, UnaryOperator<ClusterSpec> edit) {
    SpecResult read = SpecReader.read("spec", yaml);
    ClusterSpec spec =
        edit.apply(assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec());
    history.add(new GroundTruth(spec));
    spec.addresses().forEach(cloud.addresses()::create);
    for (String node : spec.nodes().stream().map(NodeSpec::name).toList()) {
      machines.put(node, new Machine(cloud, "c", node, random.fork(node), functions, machines));
    }
    machines.values().forEach(Machine::powerOn);
    Client.startAll(cloud, spec, machines);
    return spec;
  }

  /** Applies the first spec. */
  void apply(ClusterSpec spec) {
    functions.operate("c", OperatorCommand.Apply.ofSpec(spec), _ -> {});
    functions.schedule("c");
  }

  void maintenance(boolean on) {
    operate(OperatorCommand.Maintenance.ofDefaultLifetime(on));
  }

  /** Returns as soon as the operator has the reply. */
  Operator.Reply operate(OperatorCommand command) {
    List<Operator.Reply> replies = new ArrayList<>();
    functions.operate("c", command, replies::add);
    while (replies.isEmpty()) {
      pass(Duration.ofMillis(10));
    }
    return replies.getFirst();
  }

  /** Begins a fault of a node or of its httpd, lets it take effect, and returns what ends it. */
  Runnable fault(String node, FaultKind kind) {
    Runnable end = begin(node, kind);
    pass(Duration.ofMinutes(2));
    return end;
  }

  /** Begins a fault of a node or of its httpd, and returns what ends it. */
  Runnable begin(String node, FaultKind kind) {
    return begin(node, kind, 0);
  }

  /** Begins a fault of the service with this index in the spec, and returns what ends it. */
  Runnable begin(String node, FaultKind kind, int service) {
    Fault fault = new Fault(kind, queue.nowNanos(), 0, 0, 0, 1, service);
    history.emit(new Fact.FaultBegan("c", fault, kind.phrase()));
    injector(node).begin(fault);
    return () -> injector(node).end(fault);
  }

  /** Begins a fault of the cloud with a strength from 0 to 1, and returns what ends it. */
  Runnable disturbCloud(FaultKind kind, double strength) {
    Fault fault = new Fault(kind, queue.nowNanos(), 0, 0, 0, strength, 0);
    history.emit(new Fact.FaultBegan("c", fault, kind.phrase()));
    cloud.faults().begin(fault);
    return () -> cloud.faults().end(fault);
  }

  /** Returns the nodes that run a service two minutes from now. */
  List<String> running(String service) {
    pass(Duration.ofMinutes(2));
    return machines.values().stream().filter(m -> m.runs(service)).map(Machine::name).toList();
  }

  /** Whether the first address points to a node on which httpd has started. */
  boolean isServed() {
    ClusterSpec spec = history.truth("c").initialSpec();
    return cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow())
            instanceof Addresses.Place.AtNode(String node)
        && Objects.requireNonNull(machines.get(node)).hasStarted("httpd");
  }

  /** Returns the journal's events of one type. */
  <T> List<T> events(Class<T> type) {
    return cloud.journal("c").stream()
        .map(JournalEntry::details)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /** Returns the critical warnings that have been raised, each of which pages the operator. */
  List<Warning> criticalWarnings() {
    return events(ClusterEvent.WarningRaised.class).stream()
        .map(ClusterEvent.WarningRaised::warning)
        .filter(warning -> warning.severity() == Severity.CRITICAL)
        .toList();
  }

  ClusterRecord record() {
    return Objects.requireNonNull(cloud.records().row("c")).record();
  }

  /** Returns what a function would read about the nodes now. */
  Map<String, NodeReading> readings() {
    Map<String, NodeReading> readings = new TreeMap<>();
    for (String node : machines.keySet()) {
      Mailbox mailbox = cloud.mailbox("c/" + node);
      readings.put(node, mailbox.reading(record().spec(), node, mailbox.orders()));
    }
    return readings;
  }

  void pass(Duration time) {
    queue.runUntil(queue.nowNanos() + time.toNanos());
  }

  NodeFaultInjector injector(String node) {
    return new NodeFaultInjector(
        Objects.requireNonNull(machines.get(node)), cloud, history.truth("c").initialSpec());
  }

  void apply(String yaml) {
    SpecResult read = SpecReader.read("spec", yaml);
    var valid = assertInstanceOf(SpecResult.Valid.class, read, read::toString);
    functions.operate("c", OperatorCommand.Apply.ofSpec(valid.spec()), _ -> {});
  }

  /** Returns what an apply of this spec would do. */
  ApplyPreview preview(String yaml) {
    SpecResult read = SpecReader.read("spec", yaml);
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
    return ApplyPreview.of(evidence(), spec);
  }

  /** Returns what a command would see at the time of the last heartbeat of node a. */
  Evidence evidence() {
    Instant sent = assertInstanceOf(NodeReading.Heard.class, readings().get("a")).beat().sent();
    return new Evidence(record(), readings(), Map.of(), Duration.ZERO, sent);
  }
}
