package dev.handoff.simulation.chaos;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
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
import dev.handoff.simulation.invariant.TimeLimits;
import dev.handoff.simulation.invariant.Violation;
import dev.handoff.simulation.node.Election;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A simulated cluster whose events a story chooses. The checkers of all invariants watch it. A
 * machine that the fence has powered off stays off.
 */
public final class StoryCluster {

  /** The name that the spec must give the cluster. */
  public static final String NAME = "cluster1";

  private final EventQueue queue = new EventQueue();
  private final Map<String, Machine> machines = new TreeMap<>();
  private final ClusterSpec firstSpec;
  private final SeededRandom random;
  private final History history;
  private final Cloud cloud;
  private final Functions functions;

  private ClusterSpec spec;

  /**
   * Creates the machines, which are still off.
   *
   * @param story its name, which is the seed
   * @param recording whether a timeline is kept
   */
  public StoryCluster(
      String story,
      ClusterSpec spec,
      Provider provider,
      boolean recording,
      List<Invariant> moreCheckers) {
    this.firstSpec = spec;
    this.spec = spec;
    random = new SeededRandom(story.hashCode());
    history =
        new History(
            queue,
            recording,
            () -> Stream.concat(Invariants.all().stream(), moreCheckers.stream()).toList());
    Set<String> stayOff =
        spec.nodes().stream().map(node -> Cloud.key(spec, node)).collect(Collectors.toSet());
    var power =
        new PowerSwitch(Map.of(NAME, machines), Map.of(), queue, random.fork("power"), stayOff);
    cloud = new Cloud(provider, queue, new ActiveFaults(), history, power, false);
    functions = new Functions(cloud, random.fork("functions"), ports -> ports);
    history.add(new GroundTruth(spec));
    for (NodeSpec node : spec.nodes()) {
      String name = node.name();
      machines.put(name, new Machine(cloud, NAME, name, random.fork(name), functions, machines));
    }
  }

  /** Runs a story, notes an exception as a violation, and ends the simulation. */
  public void play(Runnable story) {
    try {
      story.run();
    } catch (RuntimeException e) {
      broken(Invariants.NOTHING_CRASHES, Chaos.describe(e));
    } finally {
      functions.end();
    }
  }

  /**
   * Boots the machines, applies the spec to an owner that serves already, and returns its clients.
   */
  public List<Client> install(String owner) {
    spec.nodes().stream()
        .filter(NodeSpec::isPoolMember)
        .forEach(member -> cloud.instances().launch(NAME, member, Long.MIN_VALUE, false));
    machines.values().forEach(Machine::powerOn);
    spec.addresses().forEach(cloud.addresses()::create);
    assignByHand(owner);
    Election.start(queue, spec, machines().reversed());
    List<Client> clients = Client.startAll(cloud, spec, machines);
    apply(spec);
    queue.after(
        random.between(Duration.ZERO, TimeLimits.SCHEDULE_INTERVAL),
        () -> functions.watch(NAME, machines));
    return clients;
  }

  /** Assigns all addresses to a node and starts all services there, without Handoff. */
  void assignByHand(String node) {
    spec.addresses().forEach(address -> cloud.addresses().assign(NAME, address, interfaceOf(node)));
    spec.groups().forEach(group -> group.services().forEach(machine(node)::runsAlready));
  }

  /** Sends a spec to the controller. */
  public void apply(ClusterSpec next) {
    spec = next;
    operate(OperatorCommand.Apply.ofSpec(next.withoutMembers()));
  }

  /** Sends a command, and does not wait for its reply. */
  public void operate(OperatorCommand command) {
    operate(command, _ -> {});
  }

  /** Sends a command. The reply comes while time passes. */
  public void operate(OperatorCommand command, Consumer<Operator.Reply> answer) {
    functions.operate(
        NAME,
        command,
        reply -> {
          history.emit(new Fact.CommandAnswered(NAME, 0, Operators.describe(reply)));
          answer.accept(reply);
        });
  }

  /** Begins a fault that lasts until it is repaired, and returns that repair. */
  public Runnable inject(FaultKind kind, Machine node) {
    return inject(fault(kind, Duration.ofDays(1)), node);
  }

  /** Begins a fault, and returns what ends it. Nothing happens to a machine that is off. */
  Runnable inject(Fault fault, Machine node) {
    if (!node.isOn()) {
      return () -> {};
    }
    String description = node.name() + " " + fault.kind().phrase();
    NodeFaultInjector injector = new NodeFaultInjector(node, cloud, spec);
    history.emit(new Fact.FaultBegan(NAME, fault, description));
    injector.begin(fault);
    return () -> {
      injector.end(fault);
      history.emit(new Fact.FaultEnded(NAME, fault, description));
    };
  }

  /** Lets the service of a node fail once. */
  public void failOnce(FaultKind kind, Machine node) {
    inject(fault(kind, Duration.ZERO), node).run();
  }

  /** Begins a fault of the cloud that ends by itself. */
  void disturbCloud(FaultKind kind, Duration lasting) {
    disturbCloud(fault(kind, lasting));
  }

  /** Begins a fault of the cloud that ends after its own duration. */
  void disturbCloud(Fault fault) {
    FaultKind kind = fault.kind();
    history.emit(new Fact.FaultBegan(NAME, fault, kind.phrase()));
    cloud.faults().begin(fault);
    queue.after(
        fault.lastingNanos(),
        () -> {
          cloud.faults().end(fault);
          history.emit(new Fact.FaultEnded(NAME, fault, kind.phrase()));
        });
  }

  /** Lets the cloud refuse to move any address to this node. */
  public void refuseMovesTo(String node) {
    Fault fault = fault(FaultKind.CLOUD_REFUSES, Duration.ofDays(1));
    history.emit(new Fact.FaultBegan(NAME, fault, fault.kind().phrase() + " to " + node));
    cloud.addresses().forbid(interfaceOf(node));
  }

  /** A fault of a service meets the last one of the first group. The first may be its address. */
  Fault fault(FaultKind kind, Duration lasting) {
    int service = spec.groups().getFirst().services().size() - 1;
    return new Fault(kind, queue.nowNanos(), lasting.toNanos(), 0, 0, 1, service);
  }

  private String interfaceOf(String node) {
    return Objects.requireNonNull(spec.node(node).orElseThrow().networkInterface());
  }

  /** Returns the node that the first address points to; empty: none. */
  public Optional<String> holder() {
    Address first = firstSpec.addresses().findFirst().orElseThrow();
    return cloud.addresses().place(firstSpec, first) instanceof Place.AtNode(String node)
        ? Optional.of(node)
        : Optional.empty();
  }

  /** Returns the record as a command would read it. */
  public ClusterRecord record() {
    return Objects.requireNonNull(cloud.records().row(NAME)).record();
  }

  /** Returns what a command would read about the nodes. */
  public Map<String, NodeReading> readings() {
    ClusterSpec stored = record().spec();
    Map<String, NodeReading> readings = new HashMap<>();
    for (NodeSpec node : stored.nodes()) {
      Mailbox mailbox = cloud.mailbox(Cloud.key(stored, node));
      readings.put(node.name(), mailbox.reading(stored, node.name(), mailbox.orders()));
    }
    return readings;
  }

  /** Returns where a command would find the addresses. */
  public List<Located> addresses() {
    ClusterSpec stored = record().spec();
    return stored
        .addresses()
        .map(each -> Located.withoutPublicIp(each, cloud.addresses().place(stored, each)))
        .toList();
  }

  /** Notes that a check has failed. */
  public void broken(String check, String message) {
    history.recordViolation(new Violation(check, queue.nowNanos(), NAME, message));
  }

  /** Passes every further fact to a watcher. */
  public void watch(Consumer<Fact> watcher) {
    history.watch(NAME, watcher);
  }

  public void pass(Duration time) {
    queue.runUntil(queue.nowNanos() + time.toNanos());
  }

  public Instant now() {
    return Cloud.BEGINNING.plusNanos(queue.nowNanos());
  }

  public Machine machine(String name) {
    return Objects.requireNonNull(machines.get(name));
  }

  List<Machine> machines() {
    return List.copyOf(machines.values());
  }

  /** Returns the spec that was sent last. */
  public ClusterSpec spec() {
    return spec;
  }

  public Cloud cloud() {
    return cloud;
  }
}
