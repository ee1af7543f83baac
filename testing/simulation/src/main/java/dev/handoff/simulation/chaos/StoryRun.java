package dev.handoff.simulation.chaos;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.chaos.EverydaySpec.Edition;
import dev.handoff.simulation.client.Client;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Bounds;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Invariant;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.invariant.NothingForTheDead;
import dev.handoff.simulation.invariant.ServedIfPossible;
import dev.handoff.simulation.invariant.Violation;
import dev.handoff.simulation.node.Election;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The simulation of one story. The groups begin on node-b, and prefer node-a. So a rule that takes
 * a dead backup for alive has a reason to choose it. In the end the second event is repaired, while
 * the first one stays as it is. Not reusable.
 */
final class StoryRun {

  private static final String CLUSTER = "cluster1";
  private static final String STATUS_AGREES = "status-agrees";

  private static final Duration AT_ONCE = Duration.ofMillis(500);
  private static final Duration REBOOT = Duration.ofSeconds(20);
  private static final Duration BEACON_RESTART = Duration.ofSeconds(1);

  /**
   * A cluster has settled if for so long nothing has happened, and no client has waited for a node
   * that may serve it.
   */
  private static final Duration QUIET = Duration.ofSeconds(15);

  /** An outage outlasts every promise by then, and a cluster without nodes is on hold. */
  private static final Duration PATIENCE = Duration.ofSeconds(150);

  private final Story story;
  private final EventQueue queue = new EventQueue();
  private final Map<String, Machine> machines = new TreeMap<>();
  private final ServedIfPossible served = new ServedIfPossible();
  private final ClusterSpec firstSpec;
  private final History history;
  private final Cloud cloud;
  private final Functions functions;
  private final SeededRandom random;

  private List<Client> clients = List.of();
  private Edition edition = Edition.FIRST;
  private ClusterSpec spec;
  private @Nullable String onStandby;

  /** When something last happened, or is due to. */
  private long busyUntilNanos;

  StoryRun(Story story, Provider provider, boolean recording) {
    this.story = story;
    this.random = new SeededRandom(story.name().hashCode());
    this.firstSpec = story.spec().read(CLUSTER, provider, edition);
    this.spec = firstSpec;
    this.history = new History(queue, recording, this::checkers);
    // A machine that the fence has powered off stays off until somebody repairs it.
    Set<String> stayOff =
        spec.nodes().stream().map(node -> Cloud.key(spec, node)).collect(Collectors.toSet());
    var power =
        new PowerSwitch(Map.of(CLUSTER, machines), Map.of(), queue, random.fork("power"), stayOff);
    this.cloud = new Cloud(provider, queue, new ActiveFaults(), history, power, false);
    this.functions = new Functions(cloud, random.fork("functions"), ports -> ports);
  }

  private List<Invariant> checkers() {
    return Stream.concat(Invariants.all().stream(), Stream.of(served, new NothingForTheDead()))
        .toList();
  }

  EventTable.Played play() {
    try {
      install();
      Runnable repairFirst = begin(story.first());
      if (story.gap() == Story.Gap.AT_ONCE) {
        pass(AT_ONCE);
      } else {
        settle();
      }
      if (story.gap() == Story.Gap.REPAIRED) {
        repairFirst.run();
        settle();
      }
      Runnable repairSecond = begin(story.second());
      settle();
      if (story.second().hasRepair()) {
        repairSecond.run();
        settle();
      }
    } catch (RuntimeException e) {
      broken(Invariants.NOTHING_CRASHES, Chaos.describe(e));
    } finally {
      functions.end();
    }
    return new EventTable.Played(
        story, served.longestWait(), history.violations(), history.lines());
  }

  /** Handoff adopts a node-b that serves already. */
  private void install() {
    history.add(new GroundTruth(spec));
    history.watch(CLUSTER, this::observe);
    for (NodeSpec node : spec.nodes()) {
      String name = node.name();
      machines.put(name, new Machine(cloud, CLUSTER, name, random.fork(name), functions, machines));
    }
    machines.values().forEach(Machine::powerOn);
    Machine owner = machine("node-b");
    String nic = Objects.requireNonNull(spec.node(owner.name()).orElseThrow().networkInterface());
    spec.addresses().forEach(cloud.addresses()::create);
    spec.addresses().forEach(address -> cloud.addresses().assign(CLUSTER, address, nic));
    spec.groups().forEach(group -> group.services().forEach(owner::runsAlready));
    Election.start(queue, spec, List.copyOf(machines.values()).reversed());
    clients = Client.startAll(cloud, spec, machines);
    operate(new OperatorCommand.Apply(spec));
    queue.after(
        random.between(Duration.ZERO, Bounds.SCHEDULE), () -> functions.watch(CLUSTER, machines));
    settle();
    if (!owner.equals(owner()) || !areAllServed()) {
      throw new IllegalStateException("the cluster has not adopted " + owner.name());
    }
    if (story.spec() == EverydaySpec.FENCE_FAILS) {
      Fault fault = fault(FaultKind.FENCE_FAILS, Duration.ofDays(1));
      history.emit(new Fact.FaultBegan(CLUSTER, fault, fault.kind().phrase()));
      cloud.faults().begin(fault);
    }
  }

  private void observe(Fact fact) {
    if (fact instanceof Fact.FaultChange
        || fact instanceof Fact.Commanded
        || fact instanceof Fact.ServiceChanged
        || fact instanceof Fact.Led
        || fact instanceof Fact.OutageEnded
        || fact instanceof Fact.PowerOffRequested) {
      busyUntilNanos = Math.max(busyUntilNanos, queue.nowNanos());
    }
  }

  /** Begins an event, and returns its repair. */
  private Runnable begin(EverydayEvent event) {
    Machine node = event.isOnOtherNode() ? other() : owner();
    String group = spec.groups().getFirst().name();
    return switch (event) {
      case OWNER_LOSES_POWER, OTHER_LOSES_POWER -> lasting(FaultKind.NODE_CRASH, node);
      case OWNER_REBOOTS, OTHER_REBOOTS -> passing(FaultKind.NODE_LEAVE, node, REBOOT);
      case OWNER_RESETS, OTHER_RESETS -> passing(FaultKind.NODE_CRASH, node, REBOOT);
      case OWNER_CRASHES, OTHER_CRASHES -> failure(FaultKind.SERVICE_CRASH, node);
      case OWNER_HANGS, OTHER_HANGS -> failure(FaultKind.SERVICE_HANGS, node);
      case OWNER_RESTARTS_BEACON, OTHER_RESTARTS_BEACON ->
          passing(FaultKind.BEACON_CRASH, node, BEACON_RESTART);
      case OWNER_LOSES_STORE, OTHER_LOSES_STORE -> {
        Runnable reconnect = lasting(FaultKind.CUT, node);
        yield () -> {
          reconnect.run();
          if (spec.fence() != Fencing.NONE) {
            node.powerOn();
          }
        };
      }
      case STANDBY -> {
        onStandby = node.name();
        operate(new OperatorCommand.Standby(node.name(), true));
        yield () -> operate(new OperatorCommand.Online(node.name()));
      }
      case ONLINE -> {
        operate(new OperatorCommand.Online(Objects.requireNonNullElse(onStandby, other().name())));
        yield () -> {};
      }
      case MOVE -> {
        operate(new OperatorCommand.Move(group, other().name(), null));
        yield () -> operate(new OperatorCommand.Clear(group, null));
      }
      case CLEANUP -> {
        cleanUp();
        yield () -> {};
      }
      case RENAME -> apply(edition.withNewName());
      case REPLACEMENT -> apply(edition.withNewProgram());
    };
  }

  /** Begins a fault that lasts until it is repaired, and returns that repair. */
  private Runnable lasting(FaultKind kind, Machine node) {
    return inject(fault(kind, Duration.ofDays(1)), node);
  }

  /** Begins a fault that ends by itself. */
  private Runnable passing(FaultKind kind, Machine node, Duration time) {
    Fault fault = fault(kind, time);
    queue.after(time, inject(fault, node));
    busyUntilNanos = Math.max(busyUntilNanos, fault.untilNanos());
    return () -> {};
  }

  /** Lets the service fail once. The beacon restarts it, and a cleanup repairs its fail-count. */
  private Runnable failure(FaultKind kind, Machine node) {
    inject(fault(kind, Duration.ZERO), node).run();
    return this::cleanUp;
  }

  /** Begins a fault, and returns what ends it. Nothing happens to a machine that is off. */
  private Runnable inject(Fault fault, Machine node) {
    if (!node.isOn()) {
      return () -> {};
    }
    String description = node.name() + " " + fault.kind().phrase();
    NodeFaultInjector injector = new NodeFaultInjector(node, cloud, spec);
    history.emit(new Fact.FaultBegan(CLUSTER, fault, description));
    injector.begin(fault);
    return () -> {
      injector.end(fault);
      history.emit(new Fact.FaultEnded(CLUSTER, fault, description));
    };
  }

  /** A fault of a service meets the last one of the first group. The first may be its address. */
  private Fault fault(FaultKind kind, Duration lasting) {
    int service = spec.groups().getFirst().services().size() - 1;
    return new Fault(kind, queue.nowNanos(), lasting.toNanos(), 0, 0, 1, service);
  }

  private void cleanUp() {
    spec.groups().forEach(group -> operate(new OperatorCommand.Cleanup(group.name(), null)));
  }

  /** Applies an edition of the spec, and returns what rolls it back. */
  private Runnable apply(Edition next) {
    Edition former = edition;
    edition = next;
    spec = story.spec().read(CLUSTER, cloud.provider(), next);
    operate(new OperatorCommand.Apply(spec));
    return () -> apply(former);
  }

  private void operate(OperatorCommand command) {
    functions.operate(
        CLUSTER,
        command,
        reply -> history.emit(new Fact.Answered(CLUSTER, 0, Operators.describe(reply))));
  }

  private Machine owner() {
    return cloud.addresses().place(firstSpec, firstSpec.addresses().findFirst().orElseThrow())
            instanceof Place.AtNode(String node)
        ? machine(node)
        : machine("node-b");
  }

  private Machine other() {
    Machine owner = owner();
    return machines.values().stream()
        .filter(machine -> !machine.equals(owner))
        .max(Comparator.comparing(Machine::isOn))
        .orElseThrow();
  }

  private Machine machine(String name) {
    return Objects.requireNonNull(machines.get(name));
  }

  /** Lets time pass until the cluster is quiet or stays down, and then asks for its status. */
  private void settle() {
    busyUntilNanos = Math.max(busyUntilNanos, queue.nowNanos());
    long endNanos = busyUntilNanos + PATIENCE.toNanos();
    while (!isQuiet() && queue.nowNanos() < endNanos) {
      pass(Duration.ofSeconds(1));
    }
    checkStatus();
  }

  private boolean isQuiet() {
    long sinceNanos = queue.nowNanos() - QUIET.toNanos();
    return Math.max(busyUntilNanos, served.dueNanos()) <= sinceNanos
        && (areAllServed() || isWatched());
  }

  private boolean areAllServed() {
    return clients.stream().allMatch(client -> client.isServedSince(queue.nowNanos()));
  }

  /** Without a node that reports, the controller needs minutes to notice anything. */
  private boolean isWatched() {
    return machines.values().stream().anyMatch(machine -> machine.health().isInContact());
  }

  private void pass(Duration time) {
    queue.runUntil(queue.nowNanos() + time.toNanos());
  }

  /** The status may be unknown only if the node that has the address cannot report. */
  private void checkStatus() {
    Map<String, ServiceStatus> status = status();
    for (Client client : clients) {
      ServiceStatus shown = Objects.requireNonNull(status.get(client.group()));
      boolean answered = client.isServedSince(queue.nowNanos());
      boolean agrees =
          shown.state() == ServiceStatus.State.UNKNOWN
              ? shown.node() != null && !machine(shown.node()).health().isInContact()
              : shown.isServed() == answered;
      if (!agrees) {
        broken(
            STATUS_AGREES,
            "%s, but its client gets %s"
                .formatted(shown.sentence(client.group()), answered ? "answers" : "no answer"));
      }
    }
  }

  /** Returns what {@code handoff status} would show, from what it would read. */
  private Map<String, ServiceStatus> status() {
    ClusterRecord record = Objects.requireNonNull(cloud.records().row(CLUSTER)).record();
    Map<String, NodeReading> readings = new HashMap<>();
    for (NodeSpec node : record.spec().nodes()) {
      Mailbox mailbox = cloud.mailbox(Cloud.key(spec, node));
      readings.put(node.name(), mailbox.reading(record.spec(), node.name(), mailbox.orders()));
    }
    Map<String, Place> places =
        record
            .spec()
            .addresses()
            .collect(
                Collectors.toMap(
                    Address::name, address -> cloud.addresses().place(record.spec(), address)));
    return new Serving(record, readings, places, Cloud.BEGINNING.plusNanos(queue.nowNanos())).all();
  }

  private void broken(String check, String message) {
    history.note(new Violation(check, queue.nowNanos(), CLUSTER, message));
  }
}
