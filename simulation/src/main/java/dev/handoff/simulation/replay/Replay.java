package dev.handoff.simulation.replay;

import dev.handoff.controller.Operator.Reply;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Bounds;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.node.NodeFaultInjector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays a recorded history under a spec. It runs the production controller and beacon loops in
 * virtual time, with only the recorded external events. The same history and the same spec give the
 * same replay.
 */
public final class Replay {

  /** What a machine takes from power to its first beat, on average. */
  private static final Duration BOOT = Duration.ofMillis(2_500);

  /** The time to set up the simulation before the journal's first entry. */
  private static final Duration BEFORE_CREATION = Duration.ofMinutes(1);

  private final RecordedHistory past;
  private final ReplaySpec played;
  private final ReplayCluster cluster;
  private final ReplayDriver director;
  private final Duration setupTime;
  private final Calendar calendar;
  private final Map<Occurrence, String> refusals = new HashMap<>();
  private final Map<String, NodeFaultInjector> injectors = new TreeMap<>();
  private final List<String> gaps;
  private final Map<String, String> owners = new TreeMap<>();

  /** The faults injected for node absences, which are needed to end them. */
  private final Map<Occurrence.NodeGoes, List<Fault>> absences = new HashMap<>();

  private final Map<Occurrence.StartFails, Fault> failing = new HashMap<>();

  private Replay(RecordedHistory past, ClusterSpec spec, Consumer<Instant> progress) {
    this.past = past;
    this.setupTime = past.created() ? BEFORE_CREATION : settles(spec).multipliedBy(3);
    this.calendar = new Calendar(past.from().minus(setupTime));
    this.played = ReplaySpec.of(spec, calendar.shift());
    this.gaps = new ArrayList<>(played.gaps());
    this.cluster = new ReplayCluster(played.spec());
    this.director =
        new ReplayDriver(
            past, cluster, calendar, settles(spec).plus(SettleTime.of(past, spec)), progress);
    for (var node : played.spec().nodes()) {
      Machine machine = cluster.machine(node.name());
      injectors.put(node.name(), new NodeFaultInjector(machine, cluster.cloud(), played.spec()));
    }
  }

  /**
   * Replays a history under a spec.
   *
   * @param spec with every node and group of the past
   * @throws IllegalStateException if the replay itself fails
   */
  public static Replayed run(RecordedHistory past, ClusterSpec spec) {
    return result(begin(past, spec, at -> {}));
  }

  /**
   * Starts a replay. Several may run concurrently.
   *
   * @param progress receives the journal time that the replay has reached
   */
  static CompletableFuture<Replayed> begin(
      RecordedHistory past, ClusterSpec spec, Consumer<Instant> progress) {
    // Simulations use virtual threads, and switch fastest if a virtual thread drives them too.
    CompletableFuture<Replayed> result = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            result.complete(new Replay(past, spec, progress).run());
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  /**
   * Waits for the end of a replay.
   *
   * @throws IllegalStateException if it fails
   */
  static Replayed result(CompletableFuture<Replayed> begun) {
    try {
      return begun.join();
    } catch (CompletionException e) {
      throw new IllegalStateException("the replay failed: " + e.getCause(), e.getCause());
    }
  }

  private Replayed run() {
    if (past.created()) {
      director.cue(past.from(), false, this::apply);
    } else {
      prepare();
    }
    past.occurrences().forEach(this::arrange);
    director.runAll(settles(played.spec()));
    List<JournalEntry> entries =
        cluster.end().stream()
            .map(this::asRecorded)
            .filter(entry -> !entry.at().isBefore(past.from()))
            .toList();
    return new Replayed(entries, owners, refusals, gaps);
  }

  private static Duration settles(ClusterSpec spec) {
    return Bounds.convergence(spec).plus(Bounds.SCHEDULE);
  }

  private void apply() {
    cluster.operate(new OperatorCommand.Apply(played.spec()), reply -> {});
  }

  // The initial state of the cluster.

  /** Lets the cluster come up, then has its groups moved to where they were. */
  private void prepare() {
    for (var node : played.spec().nodes()) {
      if (!past.absent().contains(node.name())) {
        cluster.machine(node.name()).powerOn();
      }
    }
    apply();
    long settledNanos = setupTime.toNanos() / 3;
    cluster.eventQueue().runUntil(settledNanos);
    Deque<OperatorCommand> moves = new ArrayDeque<>();
    Deque<OperatorCommand> clears = new ArrayDeque<>();
    for (GroupSpec group : played.spec().groups()) {
      String owner = past.owner(group);
      if (owner != null && !owner.equals(cluster.owner(group.name()))) {
        moves.add(new OperatorCommand.Move(group.name(), owner, null));
        clears.add(new OperatorCommand.Clear(group.name(), null));
      }
    }
    inTurn(moves);
    cluster.eventQueue().runUntil(settledNanos * 2);
    inTurn(clears);
    cluster.eventQueue().runUntil(setupTime.toNanos() - 1);
    for (GroupSpec group : played.spec().groups()) {
      String was = past.owner(group);
      String is = cluster.owner(group.name());
      if (is != null) {
        owners.put(group.name(), is);
      }
      if (was != null && !was.equals(is)) {
        gaps.add(
            "%s was on %s when the journal begins; under this spec it begins %s"
                .formatted(group.name(), was, is == null ? "stopped" : "on " + is));
      }
    }
  }

  private void inTurn(Deque<OperatorCommand> commands) {
    OperatorCommand command = commands.poll();
    if (command != null) {
      cluster.operate(command, reply -> inTurn(commands));
    }
  }

  // The external events.

  private void arrange(Occurrence occurrence) {
    Instant at =
        switch (occurrence) {
          case Occurrence.NodeComes comes when isBoot(comes) -> booting(comes);
          case Occurrence.NodeReboots reboots -> reboots.at().minus(BOOT);
          default -> occurrence.at();
        };
    director.cue(at, waits(occurrence), () -> inject(occurrence));
    if (occurrence instanceof Occurrence.StartFails fails && fails.until() != null) {
      director.cue(fails.until(), false, () -> canStart(fails));
    }
  }

  /** Node returns do not wait, and neither do start failures, which belong to a handover. */
  private static boolean waits(Occurrence occurrence) {
    return switch (occurrence) {
      case Occurrence.ServiceFails _,
          Occurrence.NodeGoes _,
          Occurrence.Commanded _,
          Occurrence.AddressStrays _ ->
          true;
      case Occurrence.StartFails _, Occurrence.NodeComes _, Occurrence.NodeReboots _ -> false;
    };
  }

  private static boolean isBoot(Occurrence.NodeComes comes) {
    return comes.gone() == null || comes.gone().absence() != Occurrence.Absence.CUT;
  }

  /** Returns the power-on time: shortly before the first beat, but after the power loss. */
  private static Instant booting(Occurrence.NodeComes comes) {
    Instant usual = comes.at().minus(BOOT);
    Occurrence.NodeGoes gone = comes.gone();
    return gone == null || usual.isAfter(gone.at()) ? usual : gone.at().plusMillis(1);
  }

  private void inject(Occurrence occurrence) {
    switch (occurrence) {
      case Occurrence.ServiceFails o -> begin(o.node(), FaultKind.SERVICE_CRASH, o.resource());
      case Occurrence.StartFails o -> failStarts(o);
      case Occurrence.NodeGoes o ->
          absences.put(
              o, kinds(o.absence()).stream().map(kind -> begin(o.node(), kind, null)).toList());
      case Occurrence.NodeComes o -> comes(o);
      case Occurrence.NodeReboots o -> begin(o.node(), FaultKind.NODE_REBOOT, null);
      case Occurrence.Commanded o ->
          cluster.operate(
              o.command(),
              reply -> {
                if (reply instanceof Reply.Refused(String why)) {
                  refusals.put(o, why);
                }
              });
      case Occurrence.AddressStrays o ->
          played
              .spec()
              .addresses()
              .filter(address -> address.name().equals(o.address()))
              .findFirst()
              .ifPresent(this::stray);
    }
  }

  /** A cut includes the link: with it up, the journal of an owner would show no silence. */
  private static List<FaultKind> kinds(Occurrence.Absence absence) {
    return switch (absence) {
      case OFF -> List.of(FaultKind.NODE_CRASH);
      case CUT -> List.of(FaultKind.CUT, FaultKind.LINK_CUT);
      case LEFT -> List.of(FaultKind.NODE_LEAVE);
    };
  }

  private void comes(Occurrence.NodeComes comes) {
    List<Fault> absence = comes.gone() == null ? null : absences.remove(comes.gone());
    if (absence != null) {
      absence.forEach(injector(comes.node())::end);
    }
    cluster.machine(comes.node()).powerOn();
  }

  /** Kills the service on that node, and makes its starts fail there for a while. */
  private void failStarts(Occurrence.StartFails fails) {
    Fault fault = begin(fails.node(), FaultKind.START_FAILS, fails.target());
    if (fault != null) {
      failing.put(fails, fault);
      begin(fails.node(), FaultKind.SERVICE_CRASH, fails.target());
    }
  }

  private void canStart(Occurrence.StartFails fails) {
    Fault fault = failing.remove(fails);
    if (fault != null) {
      injector(fails.node()).end(fault);
    }
  }

  private void stray(Address address) {
    cluster.cloud().addresses().assign(played.spec().cluster(), address, "");
  }

  /**
   * Injects a fault into a node.
   *
   * @param target a service, or the group whose first service is meant; null: the node itself
   * @return null: the spec has no such service
   */
  private @Nullable Fault begin(String node, FaultKind kind, @Nullable String target) {
    int choice = target == null ? 0 : service(target);
    if (choice < 0) {
      return null;
    }
    Fault fault = new Fault(kind, cluster.eventQueue().nowNanos(), 0, 0, 0, 1, choice);
    injector(node).begin(fault);
    return fault;
  }

  /** Returns the service's index in the spec, as faults use it; negative: none. */
  private int service(String target) {
    List<Service> all =
        played.spec().groups().stream().flatMap(group -> group.services().stream()).toList();
    String name =
        played
            .spec()
            .group(target)
            .flatMap(group -> group.services().stream().findFirst())
            .map(Service::name)
            .orElse(target);
    return all.stream().map(Service::name).toList().indexOf(name);
  }

  private NodeFaultInjector injector(String node) {
    return Objects.requireNonNull(injectors.get(node), node);
  }

  /** Converts an entry of the simulation to the journal's clock. */
  private JournalEntry asRecorded(JournalEntry entry) {
    Instant at = calendar.recorded(entry.at());
    Duration shift = Duration.between(entry.at(), at);
    ClusterEvent event =
        switch (entry.details()) {
          case ClusterEvent.Held(String group, Hold hold) ->
              new ClusterEvent.Held(group, later(hold, shift));
          case ClusterEvent.HoldEnded(String group, Hold hold) ->
              new ClusterEvent.HoldEnded(group, later(hold, shift));
          default -> entry.details();
        };
    return new JournalEntry(entry.cluster(), entry.number(), at, event);
  }

  private static Hold later(Hold hold, Duration shift) {
    return hold instanceof Hold.MoveLimitReached(int moves, Instant until)
        ? new Hold.MoveLimitReached(moves, until.plus(shift))
        : hold;
  }
}
