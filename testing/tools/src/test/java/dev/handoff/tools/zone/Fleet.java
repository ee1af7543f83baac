package dev.handoff.tools.zone;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.aws.ec2.Ec2Addresses;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Fence;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Notifier;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.chaos.Functions;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.invariant.Violation;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Two-node clusters in one installation, each with an Elastic IP and a service. Every group runs on
 * the node {@code a}, and all these are in one zone. The beacons' loops, the controller and its
 * adapters for EC2 are the production code.
 */
final class Fleet implements Machine.Controller, AutoCloseable {

  private static final Duration STEP = Duration.ofMillis(100);

  private static final String SPEC =
      """
      cluster: cID
      nodes: {a: {instance: i-aID, interface: eni-aID}, b: {instance: i-bID, interface: eni-bID}}
      groups:
        web:
          resource-stickiness: 1000
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-ID}
            httpd: {type: process, command: [/bin/httpd], start-timeout: 1s, stop-timeout: 1s}
      constraints:
        - {type: location, group: web, node: a, score: 100}
      alerts: {topic: "arn:aws:sns:eu-central-1:123456789012:alerts"}
      """;

  /** One cluster, and what has happened to it since the zone was lost. */
  static final class Cluster {
    private final ClusterSpec spec;
    private final Map<String, Machine> machines = new TreeMap<>();
    private long detectedNanos;
    private long servedNanos;
    final List<Alert> alerts = new ArrayList<>();

    private Cluster(ClusterSpec spec) {
      this.spec = spec;
    }

    private Address address() {
      return spec.addresses().findFirst().orElseThrow();
    }

    private Machine machine(String node) {
      return Objects.requireNonNull(machines.get(node));
    }
  }

  private final EventQueue queue = new EventQueue();
  private final History history = new History(queue, false, Invariants::all);
  private final Map<String, Cluster> clusters = new LinkedHashMap<>();
  private final Cloud cloud =
      new Cloud(Provider.AWS, queue, new ActiveFaults(), history, new NoPower(), false);
  final LimitedEc2 ec2 = new LimitedEc2(queue, this::associated);
  private final Functions functions = new Functions(cloud, new SeededRandom(1), this::onEc2);
  private final Triggers triggers = new Triggers(queue, functions);

  /**
   * Starts the clusters and waits until they are idle.
   *
   * @param settings further top-level lines of each spec
   */
  Fleet(int size, String settings) {
    SeededRandom random = new SeededRandom(size);
    for (int i = 0; i < size; i++) {
      SpecResult read = SpecReader.read("spec", SPEC.replace("ID", "" + i) + settings);
      ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
      Cluster cluster = new Cluster(spec);
      clusters.put(spec.cluster(), cluster);
      history.add(new GroundTruth(spec));
      cloud.addresses().create(cluster.address());
      for (String node : List.of("a", "b")) {
        SeededRandom its = random.fork(spec.cluster() + node);
        Machine machine = new Machine(cloud, spec.cluster(), node, its, this, cluster.machines);
        cluster.machines.put(node, machine);
        queue.after(its.between(Duration.ZERO, Duration.ofSeconds(2)), machine::powerOn);
      }
      queue.after(
          Duration.ofSeconds(3),
          () -> functions.operate(spec.cluster(), OperatorCommand.Apply.ofSpec(spec), _ -> {}));
    }
    pass(Duration.ofMinutes(1));
    if (!clusters.values().stream().allMatch(cluster -> isServedBy(cluster, "a"))) {
      throw new IllegalStateException("the fleet has not started");
    }
    ec2.limit();
  }

  /** Switches every node {@code a} off, just as the schedule begins its routine checks. */
  void loseZone() {
    ec2.zoneDown(true);
    for (Cluster cluster : clusters.values()) {
      cluster.machine("a").lose();
      cluster.detectedNanos = 0;
      cluster.alerts.clear();
    }
    triggers.schedule(clusters.keySet());
  }

  /** Waits until node {@code b} serves in every cluster, and returns whether that was in time. */
  boolean awaitServed(Duration limit) {
    List<Cluster> open = new ArrayList<>(clusters.values());
    for (long steps = limit.dividedBy(STEP); steps > 0 && !open.isEmpty(); steps--) {
      pass(STEP);
      open.forEach(cluster -> cluster.servedNanos = queue.nowNanos());
      open.removeIf(cluster -> isServedBy(cluster, "b"));
    }
    return open.isEmpty();
  }

  /** Returns the longest time from a survivor's report of the loss until it served. */
  Duration slowestFailover() {
    return Duration.ofNanos(
        clusters.values().stream().mapToLong(c -> c.servedNanos - c.detectedNanos).max().orElse(0));
  }

  Collection<Cluster> clusters() {
    return clusters.values();
  }

  List<Violation> violations() {
    return history.violations();
  }

  void pass(Duration time) {
    queue.runUntil(queue.nowNanos() + time.toNanos());
  }

  private boolean isServedBy(Cluster cluster, String node) {
    return cluster.machine(node).hasStarted("httpd")
        && cloud.addresses().place(cluster.spec, cluster.address()).equals(new Place.AtNode(node));
  }

  @Override
  public void urgent(Beat beat) {
    Cluster cluster = cluster(beat.cluster());
    boolean lost =
        !beat.missed().isEmpty()
            || (beat.link() != null && beat.link().state("a") == LinkReport.State.LOST);
    if (lost && cluster.detectedNanos == 0) {
      cluster.detectedNanos = queue.nowNanos();
    }
    triggers.urgent(beat);
  }

  @Override
  public void tick(Beat beat) {}

  private Cluster cluster(String name) {
    return Objects.requireNonNull(clusters.get(name));
  }

  private void associated(String allocation, String networkInterface) {
    Cluster cluster = cluster(allocation.replace("eipalloc-", "c"));
    cloud.addresses().assign(cluster.spec.cluster(), cluster.address(), networkInterface);
  }

  private Ports onEc2(Ports ports) {
    Ec2Calls calls = new Ec2Calls(ec2.client(ports.time()), Ec2Timeouts.DEFAULT, ports.time());
    Notifier notifier =
        (topic, alert) -> {
          cluster(alert.cluster()).alerts.add(alert);
          return ports.notifier().send(topic, alert);
        };
    return Ports.withoutPools(
        ports.store(),
        ports.channel(),
        Ec2Addresses.of(calls, "handoff"),
        ports.journal(),
        notifier,
        new Ec2Fence(calls, _ -> Optional.empty()),
        ports.time());
  }

  @Override
  public void close() {
    functions.end();
  }

  /** The fence calls {@link LimitedEc2} instead. */
  private static final class NoPower implements Cloud.Power {
    @Override
    public void off(String cluster, String node) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isOff(String cluster, String node) {
      throw new UnsupportedOperationException();
    }
  }
}
