package dev.handoff.simulation.replay;

import dev.handoff.controller.Operator.Reply;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.chaos.Functions;
import dev.handoff.simulation.fault.ActiveFaults;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Bounds;
import dev.handoff.simulation.invariant.GroundTruth;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Violation;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.RecordStore;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulation of one cluster without random faults. */
final class ReplayCluster {

  /** Randomness only decides how long calls take. Every replay uses the same seed. */
  private static final long SEED = 1;

  private static final long A_MINUTE_NANOS = Bounds.SCHEDULE.toNanos();
  private static final Duration OPERATOR_RETRY = Duration.ofSeconds(5);
  private static final Duration POWER_OFF_TAKES = Duration.ofSeconds(2);

  /** The prefix of OCI ids. */
  private static final String ORACLE = "ocid1.";

  private final ClusterSpec spec;
  private final EventQueue queue = new EventQueue();
  private final JournalRecorder chronicle = new JournalRecorder();
  private final History history = new History(queue, false, () -> List.of(chronicle));
  private final Map<String, Machine> machines = new TreeMap<>();
  private final Cloud cloud;
  private final Functions functions;

  /** Builds the simulation. Its machines are off, and its cluster is not created yet. */
  ReplayCluster(ClusterSpec spec) {
    this.spec = spec;
    Provider provider = provider(spec);
    SeededRandom random = new SeededRandom(SEED);
    this.cloud = new Cloud(provider, queue, new ActiveFaults(), history, new Switch(), false);
    this.functions = new Functions(cloud, random.fork("functions"), ports -> ports);
    history.add(new GroundTruth(spec));
    spec.addresses().forEach(cloud.addresses()::create);
    for (NodeSpec node : spec.nodes()) {
      machines.put(
          node.name(),
          new Machine(
              cloud, spec.cluster(), node.name(), random.fork(node.name()), functions, machines));
    }
    switch (provider) {
      case AWS -> functions.schedule(spec.cluster());
      case OCI ->
          functions.alarm(
              spec.cluster(),
              () ->
                  machines.values().stream()
                      .anyMatch(machine -> machine.quietForNanos() > A_MINUTE_NANOS));
    }
  }

  private static Provider provider(ClusterSpec spec) {
    return spec.nodes().stream()
            .anyMatch(node -> node.instance() != null && node.instance().startsWith(ORACLE))
        ? Provider.OCI
        : Provider.AWS;
  }

  EventQueue eventQueue() {
    return queue;
  }

  Cloud cloud() {
    return cloud;
  }

  Machine machine(String node) {
    Machine machine = machines.get(node);
    if (machine == null) {
      throw new IllegalArgumentException("the spec has no node " + node);
    }
    return machine;
  }

  /** Runs an operator's command, and retries until it is answered. */
  void operate(OperatorCommand command, Consumer<Reply> answer) {
    functions.operate(
        spec.cluster(),
        command,
        reply -> {
          if (reply instanceof Reply.Unavailable) {
            queue.after(OPERATOR_RETRY, () -> operate(command, answer));
          } else {
            answer.accept(reply);
          }
        });
  }

  /** Returns the current owner of a group; null: none. */
  @Nullable String owner(String group) {
    RecordStore.Row row = cloud.records().row(spec.cluster());
    ClusterRecord record = row == null ? null : row.record();
    return record == null ? null : record.group(group).owner();
  }

  /** Whether no handover is in progress, and every owner serves its group. */
  boolean isSettled() {
    RecordStore.Row row = cloud.records().row(spec.cluster());
    return row != null
        && Quiescence.isAtTheEndOf(chronicle.entries())
        && spec.groups().stream()
            .allMatch(group -> isSettled(group, row.record().group(group.name())));
  }

  private boolean isSettled(GroupSpec group, Assignment assignment) {
    String owner = assignment.owner();
    if (!(assignment.phase() instanceof Phase.Settled) || assignment.epoch() == 0) {
      return false;
    }
    Machine machine = owner == null ? null : machines.get(owner);
    return machine == null
        || !machine.isOn()
        || group.controlledServices().stream()
            .allMatch(service -> machine.hasStarted(service.name()));
  }

  /**
   * Ends the simulation.
   *
   * @return its journal
   * @throws IllegalStateException if the production code or the simulation has failed
   */
  List<JournalEntry> end() {
    functions.end();
    List<Violation> violations = history.violations();
    if (!violations.isEmpty()) {
      throw new IllegalStateException("the replay itself failed: " + violations.getFirst().words());
    }
    return chronicle.entries();
  }

  /** Switches machines off for the fence; they come back when the journal says so. */
  private final class Switch implements Cloud.Power {

    @Override
    public void off(String cluster, String node) {
      queue.after(POWER_OFF_TAKES, () -> machine(node).powerOff("is powered off by the fence"));
    }

    @Override
    public boolean isOff(String cluster, String node) {
      return !machine(node).isOn();
    }
  }
}
