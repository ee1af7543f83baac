package dev.handoff.beacon.loop;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.BeatDraft;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.metrics.Exposed;
import dev.handoff.beacon.metrics.Meter;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a node and its store in virtual time. Runs the loop's actions on fake services and
 * records them.
 */
public final class LoopHarness {

  public static final String BOOT = "boot-1";

  private static final Identity SELF = new Identity("web", "a", BOOT);

  /** The machine has been up for a while when the beacon starts. */
  static final long START_NANOS = Duration.ofSeconds(1000).toNanos();

  static final Duration STEP = Duration.ofMillis(10);

  public final List<Done> done = new ArrayList<>();
  final Map<String, Fake> services = new LinkedHashMap<>();
  public final Map<String, Measurement> measurements = new HashMap<>();
  final List<PeerBeat> peers = new ArrayList<>();
  Map<String, FailureRecord> disk = Map.of();
  public @Nullable SavedLease lease;

  /** Checks that fail whatever the service does. */
  final List<Monitor.Check> wrongChecks = new ArrayList<>();

  /** Checks that pass whatever the service does, because something else answers them. */
  final List<Monitor.Check> answeredElsewhere = new ArrayList<>();

  public boolean storeAway;
  boolean peersAway;

  /** Whether the store refuses heartbeats, although it answers reads. */
  boolean refusesBeats;

  /** So many of the next beats get no answer, not even an error. */
  int beatsToLose;

  /** Whether each urgent beat is answered by new orders, so that it is not repeated. */
  boolean answersUrgentBeats;

  public Duration storeDelay = STEP;
  public @Nullable Orders orders;
  public @Nullable Plan plan;
  public boolean exited;

  /** Why the plan in the store is refused; null: it is not. */
  public @Nullable String refusal;

  /** See every event before the loop does, and every action before it is carried out. */
  Consumer<Event> onEvent = event -> {};

  public Consumer<Action> onAction = action -> {};

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::atNanos).thenComparingLong(Due::order));
  private final Map<Long, Runnable> killable = new HashMap<>();
  private final Map<MonitorTarget, Fake> otherTargets = new HashMap<>();
  private final Map<String, Fake> backupChecks = new HashMap<>();
  private BeaconLoop loop;
  private Meter meter;
  private final Map<String, Long> openProbes = new HashMap<>();
  private long nowNanos = START_NANOS;
  private long order;
  private long revision;

  /** An action and when it was requested. */
  record Done(long atNanos, Action action) {}

  private record Due(long atNanos, long order, Consumer<LoopHarness> what) {}

  public LoopHarness() {
    loop = new BeaconLoop(SELF, disk, lease, nowNanos);
    meter = new Meter(SELF, disk, nowNanos);
  }

  /** Returns a settled node with a plan and active orders of epoch 1. */
  public static LoopHarness active(Plan plan) {
    LoopHarness world = backup(plan);
    world.order(1, Role.ACTIVE);
    world.run(Duration.ofSeconds(3));
    return world;
  }

  /** Returns a node with a plan and backup orders of epoch 0. */
  public static LoopHarness backup(Plan plan) {
    LoopHarness world = new LoopHarness();
    world.plan = plan;
    world.order(0, Role.BACKUP);
    world.run(Duration.ofSeconds(3));
    world.done.clear();
    return world;
  }

  public Fake service(String name) {
    return services.computeIfAbsent(name, key -> new Fake());
  }

  /** Returns the fake that answers the checks of a target. */
  Fake target(MonitorTarget target) {
    return switch (target) {
      case MonitorTarget.LocalService local -> service(local.service().name());
      case MonitorTarget.BackupCheck check -> backupCheck(check.service().name());
      case MonitorTarget.Outside _ -> otherTargets.computeIfAbsent(target, _ -> new Fake());
    };
  }

  /** Returns the fake that answers the backup check of a running service. At first, it passes. */
  Fake backupCheck(String service) {
    return backupChecks.computeIfAbsent(
        service,
        _ -> {
          Fake fake = new Fake();
          fake.runs = true;
          return fake;
        });
  }

  /** Gives the same order to every group. */
  public void order(long epoch, Role role) {
    order(epoch, role, Map.of());
  }

  void order(long epoch, Role role, Map<String, Long> forgiven) {
    order(epoch, role, forgiven, List.of());
  }

  void order(long epoch, Role role, Map<String, Long> forgiven, List<String> stopped) {
    if (plan == null) {
      throw new IllegalStateException("orders need a plan");
    }
    List<Order> all =
        plan.groups().stream()
            .map(g -> new Order(g.name(), epoch, role, forgiven, stopped, false, null))
            .toList();
    orders = Plans.orders(BOOT, ++revision, plan.version(), all);
  }

  /** Restarts the beacon without touching services. */
  public void restartBeacon() {
    loseEverything();
    exited = false;
    loop = new BeaconLoop(SELF, disk, lease, nowNanos);
    meter = new Meter(SELF, disk, nowNanos);
  }

  /** A supervised process of the service ends by itself. */
  public void crash(String name) {
    Fake fake = service(name);
    fake.runs = false;
    feed(new Event.ProcessExited(fake.instance, "exited with 1"));
  }

  /** Another program takes the service's address off its interface. */
  void remove(String name) {
    Fake fake = service(name);
    fake.runs = false;
    fake.down = new TaskResult.Failed("10.0.0.9 is on no interface", TaskResult.Recovery.RESTORE);
    feed(new Event.WentDown(fake.instance));
  }

  /** Lets time pass. */
  public void run(Duration duration) {
    long endNanos = nowNanos + duration.toNanos();
    while (!exited && nextNanos() <= endNanos) {
      long atNanos = Math.max(nowNanos, nextNanos());
      nowNanos = atNanos;
      Due due = queue.peek();
      if (due != null && due.atNanos <= atNanos) {
        queue.remove();
        due.what.accept(this);
      } else {
        feed(new Event.Tick());
      }
    }
    nowNanos = Math.max(nowNanos, endNanos);
  }

  /** Pauses only the beacon for this duration. */
  public void freeze(Duration duration) {
    nowNanos += duration.toNanos();
  }

  /** Drops everything in flight. */
  void loseEverything() {
    queue.clear();
    killable.clear();
  }

  /** Lets the time pass until the loop wants to be woken, and wakes it. */
  void wake() {
    nowNanos = Math.max(nowNanos, loop.nextWakeNanos());
    feed(new Event.Tick());
  }

  public void feed(Event event) {
    feed(List.of(event));
  }

  /** Passes these events to the loop in one batch. */
  void feed(List<Event> events) {
    events.forEach(onEvent);
    List<Action> actions = loop.handle(events, nowNanos);
    meter.recordIteration(events, actions, nowNanos);
    if (!exited && loop.nextWakeNanos() < nowNanos) {
      throw new AssertionError("wants to be woken in the past");
    }
    for (Action action : actions) {
      done.add(new Done(nowNanos, action));
      onAction.accept(action);
      perform(action);
    }
  }

  public long nowNanos() {
    return nowNanos;
  }

  /** Returns the beacon's current metrics. */
  Exposed metrics() {
    return Exposed.read(metricsText());
  }

  public String metricsText() {
    return meter.formatMetrics("1.0", nowNanos);
  }

  long nextWakeNanos() {
    return loop.nextWakeNanos();
  }

  private long nextNanos() {
    Due due = queue.peek();
    return due == null ? loop.nextWakeNanos() : Math.min(due.atNanos, loop.nextWakeNanos());
  }

  private void after(Duration delay, Consumer<LoopHarness> what) {
    queue.add(new Due(nowNanos + delay.toNanos(), order++, what));
  }

  private void answer(Duration delay, Event event) {
    after(delay, world -> world.feed(event));
  }

  private void perform(Action action) {
    switch (action) {
      case Action.ConfigureLink _, Action.SendToPeer _ -> {}
      case Action.EndConnections _, Action.RelayResets _ -> {}
      case Action.PollOrders a ->
          answer(storeDelay, new Event.OrdersPolled(a.task(), storeAway ? null : orders));
      case Action.Publish a -> publish(a);
      case Action.ReadPeers a ->
          answer(
              storeDelay,
              peersAway || storeAway
                  ? new Event.PeersUnreadable(a.reading(), "cut")
                  : new Event.PeersRead(a.reading(), List.copyOf(peers)));
      case Action.FetchPlan _ ->
          answer(
              storeDelay,
              plan == null || storeAway
                  ? new Event.PlanUnavailable("cut")
                  : refusal == null
                      ? new Event.PlanArrived(plan)
                      : new Event.PlanRefused(plan.version(), refusal));
      case Action.Inspect a -> inspect(a);
      case Action.Start a -> start(a);
      case Action.Stop a -> stop(a);
      case Action.Kill a -> kill(a.task());
      case Action.RunMonitor a -> monitor(a);
      case Action.Abandon a -> killable.remove(a.task());
      case Action.RunProbe a -> probe(a);
      case Action.SaveFailureCounts a -> disk = a.failures();
      case Action.SaveLease a -> lease = a.lease();
      case Action.KillServices a ->
          a.services().forEach(s -> service(s.name()).runs &= service(s.name()).immortal);
      case Action.Exit _ -> exited = true;
      case Action.SavePlan _, Action.RenewLease _, Action.Reboot _, Action.Log _ -> {}
    }
  }

  private void publish(Action.Publish action) {
    long sequence = action.draft().sequence();
    if (beatsToLose > 0) {
      beatsToLose--;
    } else if (storeAway || refusesBeats) {
      answer(storeDelay, new Event.BeatFailed(sequence, "cut"));
    } else {
      if (answersUrgentBeats && action.draft().kind() != BeatDraft.Kind.ORDINARY) {
        after(storeDelay, LoopHarness::reviseOrders);
      }
      Duration there = storeDelay.dividedBy(2);
      after(
          there,
          world ->
              world.answer(
                  storeDelay.minus(there), new Event.BeatAcknowledged(sequence, world.orders)));
    }
  }

  private void reviseOrders() {
    orders = orders == null ? null : orders.withRevision(++revision);
  }

  private void inspect(Action.Inspect action) {
    Fake fake = service(action.service().name());
    if (fake.finding == null && fake.runs) {
      fake.instance = action.task();
    }
    InspectionResult seen =
        fake.runs
            ? new InspectionResult.Runs(fake.age)
            : InspectionResult.IsStopped.withoutFindings();
    answer(
        fake.inspectionDelay,
        new Event.Inspected(action.task(), fake.finding == null ? seen : fake.finding));
  }

  private void start(Action.Start action) {
    Fake fake = service(action.service().name());
    long task = action.task();
    fake.instance = task;
    fake.runs = true;
    Runnable end =
        () -> {
          if (!(fake.start instanceof TaskResult.Ok)) {
            fake.runs = false;
          }
          feed(new Event.StartEnded(task, fake.start));
        };
    killableAfter(fake.startDelay, task, end, () -> feed(new Event.StartEnded(task, killed())));
  }

  private void stop(Action.Stop action) {
    Fake fake = service(action.service().name());
    long task = action.task();
    Runnable gone =
        () -> {
          fake.runs = false;
          feed(new Event.StopEnded(task, TaskResult.OK));
        };
    Runnable forced = fake.immortal ? () -> {} : gone;
    if (fake.ignoresStop || fake.immortal) {
      killable.put(task, forced);
    } else {
      killableAfter(fake.stopDelay, task, gone, forced);
    }
  }

  private void monitor(Action.RunMonitor action) {
    Fake fake = target(action.target());
    long task = action.task();
    killableAfter(
        fake.monitorDelay,
        task,
        () -> feed(new Event.Monitored(task, result(action.monitor().check(), fake))),
        () -> {});
  }

  private TaskResult result(Monitor.Check check, Fake fake) {
    if (wrongChecks.contains(check)) {
      return TaskResult.Failed.of("connection refused");
    }
    if (answeredElsewhere.contains(check)) {
      return TaskResult.OK;
    }
    return fake.runs ? fake.health : fake.down;
  }

  /** A probe without a scripted result never ends by itself. */
  private void probe(Action.RunProbe action) {
    String name = action.probe().name();
    long task = action.task();
    openProbes.put(name, task);
    Measurement measurement = measurements.get(name);
    if (measurement != null) {
      killableAfter(STEP, task, () -> feed(new Event.Probed(task, measurement)), () -> {});
    }
  }

  /** The open round of a probe ends with this value. */
  void measure(String probe, String value) {
    long task = openProbes.getOrDefault(probe, 0L);
    feed(new Event.Probed(task, new Measurement.Value(value)));
  }

  private void killableAfter(Duration delay, long task, Runnable end, Runnable ifKilled) {
    killable.put(task, ifKilled);
    after(
        delay,
        world -> {
          if (world.killable.remove(task) != null) {
            end.run();
          }
        });
  }

  private void kill(long task) {
    Runnable how = killable.remove(task);
    if (how != null) {
      after(STEP, world -> how.run());
    }
  }

  private static TaskResult killed() {
    return TaskResult.Failed.of("killed by SIGKILL");
  }

  // Queries for tests.

  public <A extends Action> List<A> actions(Class<A> type) {
    return done.stream().map(Done::action).filter(type::isInstance).map(type::cast).toList();
  }

  /** Starts, stops and kills in order, for example {@code "start db, start web, stop web"}. */
  public String steps() {
    return done.stream()
        .map(d -> step(d.action))
        .filter(step -> !step.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static String step(Action action) {
    return switch (action) {
      case Action.Start a -> "start " + a.service().name();
      case Action.Stop a -> "stop " + a.service().name();
      case Action.Kill a -> "kill " + a.service().name();
      default -> "";
    };
  }

  public List<Beat> beats() {
    return actions(Action.Publish.class).stream()
        .map(publish -> publish.draft().toBeat(Instant.EPOCH))
        .toList();
  }

  public Beat lastBeat() {
    return beats().getLast();
  }

  /** Returns progress and epoch from the newest beat, for example {@code "ACTIVE 1"}. */
  public String progress() {
    GroupReport report = lastBeat().groups().getFirst();
    return report.progress() + " " + report.epoch();
  }

  public ResourceReport report(String resource) {
    return lastBeat().resource(resource).orElseThrow();
  }

  FailureRecord savedFailures(String resource) {
    return disk.getOrDefault(resource, FailureRecord.NONE);
  }

  /** Returns when actions of a type were requested, relative to the beacon's start. */
  List<Duration> times(Class<? extends Action> type) {
    return done.stream()
        .filter(d -> type.isInstance(d.action))
        .map(d -> Duration.ofNanos(d.atNanos - START_NANOS))
        .toList();
  }
}
