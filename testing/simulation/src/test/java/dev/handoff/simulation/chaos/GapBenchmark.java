package dev.handoff.simulation.chaos;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Time;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Invariant;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Measures in virtual time what one move costs the clients of an exclusive service.
 *
 * <p>{@code testing/simulation/benchmarks/gaps} runs this source file against the classes of each
 * build. So it uses only what is public in the simulation, and none of the tests' own classes. It
 * prints a line for each case: its title, the mean gap in seconds, and the share of the runs in
 * which the address left a service that had not begun to stop, with tabs between them.
 */
final class GapBenchmark {

  private static final int RUNS = 40;
  private static final Duration STEP = Duration.ofMillis(10);
  private static final Duration OBSERVED = Duration.ofSeconds(100);

  /** A simulated service needs up to a third of a timeout: on average 0.3 s and 0.1 s here. */
  private static final String SPEC =
      """
      cluster: c
      nodes:
        a: {instance: i-0aaa, interface: eni-0aaa}
        b: {instance: i-0bbb, interface: eni-0bbb}
      groups:
        web:
          migration-threshold: 1
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-0ccc}
            app: {type: process, command: [/bin/app], start-timeout: 1800ms, stop-timeout: 600ms}
      """;

  private static final String LINK = "link: {}\n";
  private static final String STOP_FIRST = LINK + "defaults: {planned-move: stop-first}\n";

  /** EC2 needs between the two numbers of seconds for a move. */
  private record Case(
      String title, String settings, int min, int max, Consumer<GapBenchmark> event) {}

  private static final List<Case> CASES =
      List.of(
          new Case("move, EC2 needs 1 to 3 s", LINK, 1, 3, GapBenchmark::move),
          new Case("move, EC2 needs 1 to 3 s, no link", "", 1, 3, GapBenchmark::move),
          new Case("move, EC2 needs 1 to 3 s, stop-first", STOP_FIRST, 1, 3, GapBenchmark::move),
          new Case("move, EC2 needs 3 to 6 s", LINK, 3, 6, GapBenchmark::move),
          new Case("move, EC2 needs 3 to 6 s, stop-first", STOP_FIRST, 3, 6, GapBenchmark::move),
          new Case("move, EC2 is down for 60 s", LINK, 1, 3, run -> run.withoutEc2().move()),
          new Case("standby, EC2 is down for 60 s", LINK, 1, 3, run -> run.withoutEc2().standby()),
          new Case("crash, EC2 needs 1 to 3 s", LINK, 1, 3, GapBenchmark::crash),
          new Case("crash, EC2 needs 1 to 3 s, no link", "", 1, 3, GapBenchmark::crash),
          new Case("crash, EC2 needs 3 to 6 s", LINK, 3, 6, GapBenchmark::crash));

  private final EventQueue queue = new EventQueue();
  private final ActiveFaults faults = new ActiveFaults();
  private final History history = new History(queue, false, () -> List.of(new Observer()));
  private final Cloud cloud = new Cloud(Provider.AWS, queue, faults, history, new NoFence(), false);
  private final Map<String, Machine> machines = new TreeMap<>();
  private final ClusterSpec spec;
  private final Case measured;
  private final SeededRandom random;
  private final Functions functions;
  private boolean ec2IsDown;
  private String stopping = "";
  private boolean cutOff;

  private GapBenchmark(ClusterSpec spec, Case measured, int seed) {
    this.spec = spec;
    this.measured = measured;
    this.random = new SeededRandom(seed);
    this.functions =
        new Functions(cloud, random, ports -> ports.with(new Ec2(ports.addresses(), ports.time())));
  }

  public static void main(String[] args) {
    for (Case each : CASES) {
      // An older build may not know a key.
      if (SpecReader.read("spec", SPEC + each.settings()) instanceof SpecResult.Valid valid) {
        double seconds = 0;
        double cutOff = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
          GapBenchmark run = new GapBenchmark(valid.spec(), each, seed);
          seconds += run.gap().toMillis() / 1000.0;
          cutOff += run.cutOff ? 1 : 0;
        }
        System.out.printf(Locale.ROOT, "%s\t%f\t%f%n", each.title(), seconds / RUNS, cutOff / RUNS);
      }
    }
  }

  /** Returns the sum of all times in which a new request gets no answer. */
  private Duration gap() {
    serve();
    measured.event().accept(this);
    Duration gap = Duration.ZERO;
    for (long steps = OBSERVED.dividedBy(STEP); steps > 0; steps--) {
      pass(STEP);
      gap = isServed() ? gap : gap.plus(STEP);
    }
    require(isServed(), "the cluster has not recovered");
    functions.end();
    return gap;
  }

  /** The event comes at any moment of the beats and of the schedule. */
  private void serve() {
    history.add(new GroundTruth(spec));
    spec.addresses().forEach(cloud.addresses()::create);
    for (String node : List.of("a", "b")) {
      Machine machine = new Machine(cloud, "c", node, random.fork(node), functions, machines);
      machines.put(node, machine);
      queue.after(random.between(Duration.ZERO, Duration.ofSeconds(10)), machine::powerOn);
    }
    pass(Duration.ofSeconds(10));
    functions.operate("c", new OperatorCommand.Apply(spec), _ -> {});
    functions.schedule("c");
    pass(random.between(Duration.ofMinutes(1), Duration.ofMinutes(2)));
    require(isServed() && machine("a").runs("app"), "the cluster has not started on a");
  }

  private void move() {
    functions.operate("c", new OperatorCommand.Move("web", "b", null), _ -> {});
  }

  private void standby() {
    functions.operate("c", new OperatorCommand.Standby("a"), _ -> {});
  }

  private void crash() {
    new NodeFaultInjector(machine("a"), cloud, spec).begin(now(FaultKind.SERVICE_CRASH));
  }

  private GapBenchmark withoutEc2() {
    faults.begin(now(FaultKind.CLOUD_DOWN));
    ec2IsDown = true;
    queue.after(
        Duration.ofSeconds(60),
        () -> {
          faults.clear();
          ec2IsDown = false;
        });
    return this;
  }

  private Fault now(FaultKind kind) {
    return new Fault(kind, queue.nowNanos(), 0, 0, 0, 1, 0);
  }

  /** A service that is being stopped takes no new request. */
  private boolean isServed() {
    return cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow())
            instanceof Addresses.Place.AtNode(String node)
        && machine(node).hasStarted("app")
        && !stopping.equals(node);
  }

  private Machine machine(String node) {
    return Objects.requireNonNull(machines.get(node));
  }

  private void pass(Duration time) {
    queue.runUntil(queue.nowNanos() + time.toNanos());
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(measured.title() + ": " + otherwise);
    }
  }

  private final class Observer implements Invariant {
    @Override
    public String name() {
      return "gap";
    }

    @Override
    public void observe(Fact fact, GroundTruth truth, Violations violations) {
      if (fact instanceof Fact.StopBegun begun) {
        stopping = begun.node();
      } else if (fact instanceof Fact.ServiceChanged changed && changed.node().equals(stopping)) {
        stopping = "";
      } else if (fact instanceof Fact.Led led && led.where().equals("eni-0bbb")) {
        cutOff |= machine("a").hasStarted("app") && stopping.isEmpty();
      }
    }
  }

  /** The simulation's EC2, except that the case says when an accepted move takes effect. */
  private final class Ec2 implements Addresses {
    private final Addresses simulated;
    private final Time time;

    Ec2(Addresses simulated, Time time) {
      this.simulated = simulated;
      this.time = time;
    }

    @Override
    public List<Moved> move(
        ClusterSpec cluster, List<Address> addresses, NodeSpec target, BooleanSupplier current) {
      Address address = addresses.getFirst();
      if (!current.getAsBoolean()) {
        return List.of(new Moved.NotCurrent(address));
      }
      if (ec2IsDown) {
        time.pause(Duration.ofSeconds(8)); // The adapter's limit for its attempts.
        return List.of(new Moved.Unknown(address, "EC2 does not answer"));
      }
      String to = Objects.requireNonNull(target.networkInterface());
      queue.after(
          random.between(Duration.ofSeconds(measured.min()), Duration.ofSeconds(measured.max())),
          () -> cloud.addresses().assign("c", address, to));
      time.pause(random.between(Duration.ofMillis(40), Duration.ofMillis(400)));
      return List.of(new Moved.Accepted(address));
    }

    @Override
    public List<Located> locate(ClusterSpec cluster, List<Address> addresses) {
      return simulated.locate(cluster, addresses);
    }

    @Override
    public List<Moved> fallBack(
        ClusterSpec cluster, List<Address.Route> routes, BooleanSupplier current) {
      return simulated.fallBack(cluster, routes, current);
    }

    @Override
    public List<Moved> release(
        ClusterSpec cluster, List<Address> addresses, BooleanSupplier current) {
      return simulated.release(cluster, addresses, current);
    }

    @Override
    public Duration lateBound() {
      return simulated.lateBound();
    }
  }

  private static final class NoFence implements Cloud.Power {
    @Override
    public void off(String cluster, String node) {}

    @Override
    public boolean isOff(String cluster, String node) {
      return false;
    }
  }
}
