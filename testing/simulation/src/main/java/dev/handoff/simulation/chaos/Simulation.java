package dev.handoff.simulation.chaos;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.client.Client;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.ActiveInTime;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Invariants;
import dev.handoff.simulation.invariant.OperatorIntent;
import dev.handoff.simulation.invariant.TimeLimits;
import dev.handoff.simulation.invariant.Violation;
import dev.handoff.simulation.node.Election;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The simulation of one scenario: the clusters start, faults are injected, the faults stop, and the
 * clusters must converge within the bound of their spec. Not reusable.
 */
final class Simulation {

  private static final Duration STARTS_WITHIN = Duration.ofSeconds(20);
  private static final Duration OPERATOR_RETRY = Duration.ofSeconds(5);

  /** How long machines that were off take to be back after the faults. */
  private static final Duration BOOT = Duration.ofSeconds(70);

  /** The largest error of a function's wall clock, and so of the times that it stored. */
  private static final Duration MAX_SKEW = Duration.ofMinutes(10);

  private static final Duration STABLE_FOR = Duration.ofMinutes(3);

  private final ChaosScenario scenario;
  private final EventQueue queue = new EventQueue();
  private final ActiveFaults faults = new ActiveFaults();
  private final History history;
  private final Cloud cloud;
  private final Functions functions;
  private final Map<String, Map<String, Machine>> machines = new TreeMap<>();
  private final Map<String, AutoScaling> pools = new TreeMap<>();
  private final FaultInjector injector;
  private final SeededRandom random;

  private Simulation(
      ChaosScenario scenario,
      boolean recording,
      Set<PlantedBug> bugs,
      UnaryOperator<Ports> tamper) {
    this.scenario = scenario;
    this.random = new SeededRandom(scenario.seed()).fork("world");
    this.history = new History(queue, recording, scenario.model()::checkers);
    this.cloud =
        new Cloud(
            scenario.provider(),
            queue,
            faults,
            history,
            new PowerSwitch(machines, pools, queue, random.fork("power"), scenario.lost()),
            bugs.contains(PlantedBug.BLIND_SWAPS));
    this.functions = new Functions(cloud, random.fork("functions"), tamper);
    this.injector = new FaultInjector(scenario, cloud, machines, pools, functions);
  }

  /** Runs a scenario from beginning to end. */
  static Result run(ChaosScenario scenario, boolean recording, Set<PlantedBug> bugs) {
    return new Simulation(scenario, recording, bugs, new PlantedBugs(bugs)::tamper).run();
  }

  /** Runs a scenario in which every function gets these altered ports. */
  static Result run(ChaosScenario scenario, UnaryOperator<Ports> tamper) {
    return new Simulation(scenario, false, Set.of(), tamper).run();
  }

  private Result run() {
    begin();
    queue.runUntil(scenario.safetyNanos());
    heal();
    checkConvergence();
    functions.end();
    return new Result(
        scenario,
        queue.nowNanos(),
        queue.digest(),
        history.violations(),
        history.statistics(),
        history.timeline());
  }

  private void begin() {
    for (ClusterSpec spec : scenario.specs()) {
      history.add(new GroundTruth(spec));
      spec.addresses().forEach(cloud.addresses()::create);
      Map<String, Machine> ofCluster = new TreeMap<>();
      machines.put(spec.cluster(), ofCluster);
      for (NodeSpec node : spec.nodes()) {
        SeededRandom its = random.fork(spec.cluster() + node.name());
        Machine machine =
            new Machine(cloud, spec.cluster(), node.name(), its, functions, ofCluster);
        ofCluster.put(node.name(), machine);
        queue.after(its.between(Duration.ZERO, STARTS_WITHIN), machine::powerOn);
      }
      pools.put(
          spec.cluster(),
          new AutoScaling(
              spec, cloud, functions, ofCluster, random.fork(spec.cluster() + " pool")));
      if (random.fork(spec.cluster() + " serves").chance(0.3)) {
        serveAlready(spec, List.copyOf(ofCluster.values()));
      }
      Election.start(queue, spec, List.copyOf(ofCluster.values()));
      Client.startAll(cloud, spec, ofCluster);
      SeededRandom its = random.fork(spec.cluster());
      queue.after(
          its.between(Duration.ZERO, STARTS_WITHIN),
          () ->
              runWithRetry(
                  spec.cluster(),
                  new ArrayDeque<>(List.of(OperatorCommand.Apply.ofSpec(spec).withAllAgreed()))));
      queue.after(
          its.between(Duration.ZERO, TimeLimits.SCHEDULE_INTERVAL),
          () -> functions.watch(spec.cluster(), ofCluster));
    }
    injector.begin();
  }

  /** The machines are up before the first spec is applied, and some of them run its services. */
  private void serveAlready(ClusterSpec spec, List<Machine> nodes) {
    SeededRandom its = random.fork(spec.cluster() + " services");
    nodes.forEach(Machine::powerOn);
    for (GroupSpec group : spec.groups()) {
      Machine serving = its.pick(nodes);
      String nic =
          Objects.requireNonNull(spec.node(serving.name()).orElseThrow().networkInterface());
      group.addresses().forEach(a -> cloud.addresses().assign(spec.cluster(), a, nic));
      for (Machine machine : nodes) {
        group.services().stream()
            .filter(_ -> its.chance(machine.equals(serving) ? 0.9 : 0.4))
            .forEach(machine::runsAlready);
      }
    }
  }

  /** Simulates an operator who retries until all commands are done. */
  private void runWithRetry(String cluster, Deque<OperatorCommand> commands) {
    OperatorCommand command = commands.peek();
    if (command == null) {
      return;
    }
    functions.operate(
        cluster,
        command,
        reply -> {
          Runnable next =
              () -> {
                if (!(reply instanceof Reply.Unavailable)) {
                  commands.remove();
                }
                runWithRetry(cluster, commands);
              };
          queue.after(reply instanceof Reply.Done ? Duration.ZERO : OPERATOR_RETRY, next);
        });
  }

  /** Stops the faults. Some nodes may stay lost, and an operator may clean up. */
  private void heal() {
    injector.end();
    machines.forEach((cluster, nodes) ->
        nodes.forEach((name, machine) -> {
          if (scenario.lost().contains(cluster + "/" + name)) {
            machine.lose();
          } else {
            machine.powerOn();
          }
        }));
    for (ClusterSpec spec : scenario.specs()) {
      history.emit(
          new Fact.FaultsStopped(
              spec.cluster(),
              "faults have stopped; lost for good: "
                  + scenario.lost()
                  + (scenario.repaired() ? "; an operator cleans up" : "")));
      runWithRetry(
          spec.cluster(),
          new ArrayDeque<>(Operators.repairs(pool(spec).current(), scenario.repaired())));
    }
  }

  /** The clusters must converge within the bound, and then stay converged. */
  private void checkConvergence() {
    long healedNanos = queue.nowNanos();
    Set<String> open = new TreeSet<>();
    scenario.specs().forEach(spec -> open.add(spec.cluster()));
    Set<String> undecided = new TreeSet<>();
    while (!open.isEmpty()) {
      queue.runUntil(queue.nowNanos() + TimeLimits.SCHEDULE_INTERVAL.toNanos());
      Duration passed = Duration.ofNanos(queue.nowNanos() - healedNanos);
      for (ClusterSpec spec : scenario.specs()) {
        if (open.contains(spec.cluster())) {
          if (!isInForce(spec)) {
            // An earlier destroy or wrong spec landed late. The operator applies the spec again.
            runWithRetry(
                spec.cluster(),
                new ArrayDeque<>(List.of(OperatorCommand.Apply.ofSpec(spec).withAllAgreed())));
          }
          List<String> problems = problems(spec);
          boolean late = passed.compareTo(bound(spec)) > 0;
          if (problems.isEmpty() || late) {
            open.remove(spec.cluster());
            if (ActiveInTime.mayStillChange(
                history.truth(spec.cluster()), node -> isAlive(spec, node))) {
              undecided.add(spec.cluster());
            }
          }
          if (!problems.isEmpty() && late) {
            broken(spec, "after " + passed + ": " + String.join("; ", problems));
          }
        }
      }
    }
    queue.runUntil(queue.nowNanos() + STABLE_FOR.toNanos());
    for (ClusterSpec spec : scenario.specs()) {
      if (!isInForce(spec) && mayComeLate()) {
        // A command landed after the cluster had converged. The operator applies the spec again.
        runWithRetry(
            spec.cluster(),
            new ArrayDeque<>(List.of(OperatorCommand.Apply.ofSpec(spec).withAllAgreed())));
        queue.runUntil(queue.nowNanos() + bound(spec).toNanos());
      }
      boolean changes = forgetsFailures(spec) || undecided.contains(spec.cluster());
      if (!problems(spec).isEmpty() && changes) {
        // An expired failure, a new report or the end of the move limit may have begun another
        // handover.
        queue.runUntil(queue.nowNanos() + TimeLimits.recoveryLimit(spec).toNanos());
      }
      List<String> problems = problems(spec);
      if (!problems.isEmpty()) {
        broken(spec, "converged, then diverged: " + String.join("; ", problems));
      }
    }
    if (history.hasPending()) {
      // Committed a moment ago.
      queue.runUntil(queue.nowNanos() + TimeLimits.MAX_ALERT_DELIVERY_TIME.toNanos());
    }
    scenario.specs().forEach(spec -> FinalReport.read(cloud, spec.cluster()));
    history.end();
  }

  private boolean isInForce(ClusterSpec spec) {
    OperatorIntent intent = history.truth(spec.cluster()).intent();
    return intent != null && intent.spec().withoutMembers().equals(spec.withoutMembers());
  }

  /** A paused function may carry out a command minutes after it was given. */
  private boolean mayComeLate() {
    return scenario.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.FUNCTION_FROZEN);
  }

  private static boolean forgetsFailures(ClusterSpec spec) {
    return spec.groups().stream().anyMatch(group -> group.meta().failureTimeout().isPositive());
  }

  private Duration bound(ClusterSpec spec) {
    // A lost node is judged by the slowest spec that it has not confirmed.
    boolean changed =
        scenario.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.SPEC_CHANGE);
    boolean skewed =
        scenario.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.FUNCTION_CLOCK);
    Duration bound =
        BOOT.plus(TimeLimits.recoveryLimit(changed ? SpecVariants.slowest(spec) : spec));
    bound = spec.pools().isEmpty() ? bound : bound.plus(AutoScaling.SETTLES_WITHIN);
    return skewed ? bound.plus(MAX_SKEW) : bound;
  }

  private List<String> problems(ClusterSpec spec) {
    GroundTruth truth = history.truth(spec.cluster());
    OperatorIntent intent = truth.intent();
    List<String> ofPool = intent == null ? List.of() : pool(spec).problems(intent.spec());
    return !ofPool.isEmpty()
        ? ofPool
        : ActiveInTime.findViolations(
            truth, node -> isAlive(spec, node), address -> place(spec, address), queue.nowNanos());
  }

  private boolean isAlive(ClusterSpec spec, String node) {
    return !scenario.lost().contains(spec.cluster() + "/" + node);
  }

  private Place place(ClusterSpec spec, Address address) {
    return cloud.addresses().place(pool(spec).current(), address);
  }

  private AutoScaling pool(ClusterSpec spec) {
    return Objects.requireNonNull(pools.get(spec.cluster()));
  }

  private void broken(ClusterSpec spec, String message) {
    history.recordViolation(
        new Violation(Invariants.ACTIVE_IN_TIME, queue.nowNanos(), spec.cluster(), message));
  }
}
