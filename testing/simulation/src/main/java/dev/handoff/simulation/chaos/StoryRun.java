package dev.handoff.simulation.chaos;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.simulation.chaos.EverydaySpec.Edition;
import dev.handoff.simulation.client.Client;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.DowntimeLimitAfterEachEvent;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.NoHandoverToDeadNode;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The simulation of one story. The groups begin on node-b, and prefer node-a. So a rule that takes
 * a dead backup for alive has a reason to choose it. In the end the second event is repaired, while
 * the first one stays as it is. Not reusable.
 */
final class StoryRun {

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
  private final DowntimeLimitAfterEachEvent served = new DowntimeLimitAfterEachEvent();
  private final StoryCluster cluster;
  private final EventQueue queue;
  private final Cloud cloud;

  private List<Client> clients = List.of();
  private Edition edition = Edition.FIRST;
  private @Nullable String onStandby;

  /** When something last happened, or is due to. */
  private long busyUntilNanos;

  StoryRun(Story story, Provider provider, boolean recording) {
    this.story = story;
    ClusterSpec first = story.spec().read(StoryCluster.NAME, provider, edition);
    this.cluster =
        new StoryCluster(
            story.name(), first, provider, recording, List.of(served, new NoHandoverToDeadNode()));
    this.cloud = cluster.cloud();
    this.queue = cloud.queue();
  }

  Played play() {
    cluster.play(this::playEvents);
    return Played.of(story, served.longestWait(), cloud.history());
  }

  private void playEvents() {
    install();
    Runnable repairFirst = begin(story.first());
    if (story.gap() == Story.Gap.AT_ONCE) {
      cluster.pass(AT_ONCE);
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
  }

  /** Handoff adopts a node-b that serves already. */
  private void install() {
    cluster.watch(this::observe);
    Machine owner = cluster.machine("node-b");
    clients = cluster.install(owner.name());
    settle();
    if (!owner.equals(owner()) || !areAllServed()) {
      throw new IllegalStateException("the cluster has not adopted " + owner.name());
    }
    if (story.spec() == EverydaySpec.FENCE_FAILS) {
      cluster.disturbCloud(FaultKind.FENCE_FAILS, Duration.ofDays(1));
    }
  }

  private void observe(Fact fact) {
    if (fact instanceof Fact.FaultChange
        || fact instanceof Fact.CommandSent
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
    String group = cluster.spec().groups().getFirst().name();
    return switch (event) {
      case OWNER_LOSES_POWER, OTHER_LOSES_POWER -> cluster.inject(FaultKind.NODE_CRASH, node);
      case OWNER_REBOOTS, OTHER_REBOOTS -> passing(FaultKind.NODE_LEAVE, node, REBOOT);
      case OWNER_RESETS, OTHER_RESETS -> passing(FaultKind.NODE_CRASH, node, REBOOT);
      case OWNER_CRASHES, OTHER_CRASHES -> failure(FaultKind.SERVICE_CRASH, node);
      case OWNER_HANGS, OTHER_HANGS -> failure(FaultKind.SERVICE_HANGS, node);
      case OWNER_RESTARTS_BEACON, OTHER_RESTARTS_BEACON ->
          passing(FaultKind.BEACON_CRASH, node, BEACON_RESTART);
      case OWNER_LOSES_STORE, OTHER_LOSES_STORE -> {
        Runnable reconnect = cluster.inject(FaultKind.CUT, node);
        yield () -> {
          reconnect.run();
          if (cluster.spec().fence() != Fencing.NONE) {
            node.powerOn();
          }
        };
      }
      case STANDBY -> {
        onStandby = node.name();
        cluster.operate(new OperatorCommand.Standby(node.name(), true));
        yield () -> cluster.operate(new OperatorCommand.Online(node.name()));
      }
      case ONLINE -> {
        cluster.operate(
            new OperatorCommand.Online(Objects.requireNonNullElse(onStandby, other().name())));
        yield () -> {};
      }
      case MOVE -> {
        cluster.operate(new OperatorCommand.Move(group, other().name(), null, null, false));
        yield () -> cluster.operate(new OperatorCommand.Clear(group, null));
      }
      case CLEANUP -> {
        cleanUp();
        yield () -> {};
      }
      case RENAME -> apply(edition.withNewName());
      case REPLACEMENT -> apply(edition.withNewProgram());
    };
  }

  /** Begins a fault that ends by itself. */
  private Runnable passing(FaultKind kind, Machine node, Duration time) {
    Fault fault = cluster.fault(kind, time);
    queue.after(time, cluster.inject(fault, node));
    busyUntilNanos = Math.max(busyUntilNanos, fault.untilNanos());
    return () -> {};
  }

  /** Lets the service fail once. The beacon restarts it, and a cleanup repairs its fail-count. */
  private Runnable failure(FaultKind kind, Machine node) {
    cluster.failOnce(kind, node);
    return this::cleanUp;
  }

  private void cleanUp() {
    cluster
        .spec()
        .groups()
        .forEach(group -> cluster.operate(new OperatorCommand.Cleanup(group.name(), null)));
  }

  /** Applies an edition of the spec, and returns what rolls it back. */
  private Runnable apply(Edition next) {
    Edition former = edition;
    edition = next;
    cluster.apply(story.spec().read(StoryCluster.NAME, cloud.provider(), next));
    return () -> apply(former);
  }

  private Machine owner() {
    return cluster.machine(cluster.holder().orElse("node-b"));
  }

  private Machine other() {
    Machine owner = owner();
    return cluster.machines().stream()
        .filter(machine -> !machine.equals(owner))
        .max(Comparator.comparing(Machine::isOn))
        .orElseThrow();
  }

  /** Lets time pass until the cluster is quiet or stays down, and then asks for its status. */
  private void settle() {
    busyUntilNanos = Math.max(busyUntilNanos, queue.nowNanos());
    long endNanos = busyUntilNanos + PATIENCE.toNanos();
    while (!isQuiet() && queue.nowNanos() < endNanos) {
      cluster.pass(Duration.ofSeconds(1));
    }
    checkStatus();
  }

  private boolean isQuiet() {
    long sinceNanos = queue.nowNanos() - QUIET.toNanos();
    return Math.max(busyUntilNanos, served.lastAvoidableDowntimeNanos()) <= sinceNanos
        && (areAllServed() || isWatched());
  }

  private boolean areAllServed() {
    return clients.stream().allMatch(client -> client.isServedSince(queue.nowNanos()));
  }

  /** Without a node that reports, the controller needs minutes to notice anything. */
  private boolean isWatched() {
    return cluster.machines().stream().anyMatch(machine -> machine.health().isInContact());
  }

  /** The status may be unknown only if the node that has the address cannot report. */
  private void checkStatus() {
    Map<String, ServiceStatus> status = status();
    for (Client client : clients) {
      ServiceStatus shown = Objects.requireNonNull(status.get(client.group()));
      boolean answered = client.isServedSince(queue.nowNanos());
      boolean agrees =
          shown.state() == ServiceStatus.State.UNKNOWN
              ? shown.node() != null && !cluster.machine(shown.node()).health().isInContact()
              : shown.isServed() == answered;
      if (!agrees) {
        cluster.broken(
            STATUS_AGREES,
            "%s, but its client gets %s"
                .formatted(
                    shown.describeAsSentence(client.group()), answered ? "answers" : "no answer"));
      }
    }
  }

  /** Returns what {@code handoff status} would show, from what it would read. */
  private Map<String, ServiceStatus> status() {
    return new Serving(
            cluster.record(),
            cluster.readings(),
            Serving.placesByAddress(cluster.addresses()),
            cluster.now())
        .statusByGroup();
  }
}
