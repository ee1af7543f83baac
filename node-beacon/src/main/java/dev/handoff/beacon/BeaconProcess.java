package dev.handoff.beacon;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.host.Host;
import dev.handoff.beacon.host.KillTimer;
import dev.handoff.beacon.host.address.AddressLifetimes;
import dev.handoff.beacon.host.address.ResetRelay;
import dev.handoff.beacon.host.state.FailureFile;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.host.systemd.OwnUnit;
import dev.handoff.beacon.link.LinkSocket;
import dev.handoff.beacon.loop.BeaconLoop;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.beacon.metrics.Meter;
import dev.handoff.beacon.metrics.MetricsSocket;
import dev.handoff.beacon.threads.Background;
import dev.handoff.beacon.transport.GuardedTransport;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.events.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * A running beacon. The thread that calls {@link #run} drives the loop. Each blocking task gets its
 * own thread.
 */
public final class BeaconProcess {

  private static final long TRIM_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final MachineClock clock = new MachineClock();
  private final HeapTrimmer heapTrimmer =
      new HeapTrimmer(Runtime.getRuntime()::totalMemory, System::gc);
  private final BeaconConfig config;
  private final Identity self;
  private final StateDirectory state;
  private final PlanLoader planLoader;
  private final LinkSocket link;
  private final StoreCalls store;
  private final Logger log;
  private final Host host;

  private final ResetRelay relay;
  private final AddressLifetimes addressLifetimes;
  private final KillTimer killTimer;
  private final FailureFile failureFile;
  private final Watchdog watchdog;

  /** How far the loop's clock is ahead of {@link System#nanoTime}, in nanoseconds. */
  private volatile long clockOffsetNanos;

  private long nextTrimNanos;

  /**
   * Creates a beacon, which stays idle until {@link #run} is called.
   *
   * @param bootId the ID of the machine's current boot
   * @param state the open state directory, which the caller must close
   */
  public BeaconProcess(
      BeaconConfig config, String bootId, StateDirectory state, Transport transport, Logger log) {
    this.config = config;
    this.self = new Identity(config.cluster(), config.node(), bootId);
    this.state = state;
    Consumer<Throwable> errorLog = fault -> log.error("internal error of the beacon", fault);
    Transport guarded = new GuardedTransport(transport, errorLog);
    this.store = new StoreCalls(guarded, state.recordBootAndGetPrevious(bootId), events::add);
    this.log = log;
    this.host = new Host(state, config, events::add, errorLog);
    this.relay = new ResetRelay(host.localIps(), log);
    this.planLoader = new PlanLoader(guarded, state, host, events::add, log);
    this.link = new LinkSocket(self, config.link(), events::add, relay::offer, log);
    this.addressLifetimes = new AddressLifetimes(() -> System.nanoTime() + clockOffsetNanos, log);
    this.killTimer = new KillTimer(state, bootId, System.getenv(), clock::toUptimeNanos, log);
    this.failureFile = new FailureFile(state.runtimeDirectory(), bootId);
    this.watchdog = Watchdog.fromEnvironment(System.getenv(), ProcessHandle.current().pid(), log);
    this.clockOffsetNanos = clock.nowNanos() - System.nanoTime();
  }

  /**
   * Runs until a shutdown that was {@linkplain #shutdown asked for} is complete.
   *
   * @throws IOException if the state directory cannot be read
   * @throws InterruptedException if the thread is interrupted while it waits for an event or for
   *     the shutdown
   */
  public void run() throws IOException, InterruptedException {
    Map<String, FailureRecord> failures = failureFile.read();
    Meter meter = new Meter(self, failures, clock.nowFastNanos());
    SavedLease lease = killTimer.loadSavedLease();
    planLoader.loadSavedPlan(killTimer.loadSavedPlan());
    Path socket = MetricsSocket.pathIn(config.stateDirectory());
    try (link;
        MetricsSocket _ = MetricsSocket.open(socket, () -> formatMetrics(meter), log)) {
      // Create the loop last, because its constructor starts the timer for the first heartbeat. Any
      // setup after that would leave the probes less time to finish before that heartbeat.
      runLoop(new BeaconLoop(self, failures, lease, clock.nowNanos()), meter);
      planLoader.releaseUnits();
      planLoader.flush();
    }
  }

  private void runLoop(BeaconLoop loop, Meter meter) throws InterruptedException {
    boolean running = true;
    while (running) {
      running = runIteration(loop, meter);
    }
  }

  /**
   * Runs one iteration of the loop, and returns whether the loop should continue. This is a
   * separate method so that the JIT compiles it early: the loop iterates so rarely that the JVM
   * would take hours to compile an inline body.
   */
  private boolean runIteration(BeaconLoop loop, Meter meter) throws InterruptedException {
    List<Event> newEvents = awaitEvents(Math.min(loop.nextWakeNanos(), watchdog.nextWakeNanos()));
    long nowNanos = clock.nowNanos();
    List<Action> actions = loop.handle(newEvents, nowNanos);
    performActions(actions);
    meter.recordIteration(newEvents, actions, nowNanos);
    clockOffsetNanos = nowNanos - System.nanoTime();
    watchdog.tick(clock.nowFastNanos());
    if (nowNanos >= nextTrimNanos) {
      Background.run(state::rotateLogs);
      heapTrimmer.trimIfGrown();
      nextTrimNanos = nowNanos + TRIM_INTERVAL_NANOS;
    }
    return actions.isEmpty() || !(actions.getLast() instanceof Action.Exit);
  }

  /**
   * Returns the metrics in the Prometheus text format. Runs on the thread that serves the metrics
   * client, so it must not use the loop's clock, which is not thread-safe.
   */
  private String formatMetrics(Meter meter) {
    meter.setRejectedDatagrams(link.rejectedCount());
    return meter.formatMetrics(
        StoreCalls.VERSION == null ? "unknown" : StoreCalls.VERSION,
        System.nanoTime() + clockOffsetNanos);
  }

  /** Queues an external event for the loop, such as a spot interruption notice. Thread-safe. */
  void post(Event event) {
    events.add(event);
  }

  /**
   * Requests a shutdown. The beacon first stops its services, unless the {@code keep-services} file
   * exists or systemd is restarting the beacon. Thread-safe.
   */
  public void shutdown() {
    boolean keepServices = false;
    try {
      keepServices = state.consumeKeepServicesFlag() || OwnUnit.willRestart();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    watchdog.notifyStopping();
    if (!keepServices) {
      // Check whether the cluster was destroyed since the last heartbeat, because the node must
      // then leave its services running. For example, a script may run 'handoff destroy' and
      // immediately remove the package.
      store.checkMembership();
      host.prepareForShutdown();
    }
    events.add(new Event.ShutdownAsked(keepServices));
  }

  /** Waits for an event, at most until {@code wakeNanos}, and returns all pending events. */
  private List<Event> awaitEvents(long wakeNanos) throws InterruptedException {
    long waitNanos =
        wakeNanos == Long.MAX_VALUE ? wakeNanos : Math.max(0, wakeNanos - clock.nowFastNanos());
    Event first = events.poll(waitNanos, TimeUnit.NANOSECONDS);
    List<Event> newEvents = new ArrayList<>();
    newEvents.add(first == null ? new Event.Tick() : first);
    events.drainTo(newEvents);
    link.drainTo(newEvents);
    return newEvents;
  }

  /**
   * Runs the actions. If they include both a heartbeat and a read of the peers' heartbeats, the two
   * are combined, which saves a call on stores that support it.
   */
  private void performActions(List<Action> actions) {
    Action.Publish beat = findFirstOfType(Action.Publish.class, actions);
    Action.ReadPeers peerRead = findFirstOfType(Action.ReadPeers.class, actions);
    for (Action action : actions) {
      if (beat == null || peerRead == null) {
        performAction(action);
      } else if (action.equals(beat)) {
        Background.run(() -> store.publishAndReadPeers(beat, peerRead));
      } else if (!action.equals(peerRead)) {
        performAction(action);
      }
    }
  }

  private static <T> @Nullable T findFirstOfType(Class<T> type, List<Action> actions) {
    for (Action action : actions) {
      if (type.isInstance(action)) {
        return type.cast(action);
      }
    }
    return null;
  }

  private void performAction(Action action) {
    switch (action) {
      case Action.Publish a -> Background.run(() -> store.publish(a));
      case Action.ReadPeers a -> Background.run(() -> store.readPeers(a));
      case Action.FetchPlan _ -> Background.run(planLoader::fetch);
      case Action.PollOrders a -> Background.run(() -> store.pollOrders(a));
      case Action.ConfigureLink a -> link.configure(a);
      case Action.SendToPeer a -> link.send(a);
      case Action.Inspect a -> host.inspect(a);
      case Action.Start a -> host.start(a);
      case Action.Stop a -> host.stop(a);
      case Action.EndConnections a -> host.endConnections(a, link::send, log);
      case Action.RelayResets a -> relay.setAllowedAddresses(a.addresses());
      case Action.RunMonitor a -> host.monitor(a);
      case Action.RunProbe a -> host.probe(a);
      case Action.Kill a -> host.kill(a.task());
      case Action.Abandon a -> host.kill(a.task());
      case Action.RenewLease a -> addressLifetimes.renewLease(a);
      case Action.SaveLease a -> killTimer.saveLease(a, planLoader.unitNames());
      case Action.KillServices a -> killTimer.killServices(a, planLoader.unitNames());
      case Action.SavePlan a -> savePlan(a.plan());
      case Action.SaveFailureCounts a -> saveFailureCounts(a);
      case Action.Reboot a -> Background.run(() -> rebootMachine(a));
      case Action.Log a -> log.atLevel(toLogLevel(a)).log(a.text());
      case Action.Exit _ -> log.info("ended");
    }
  }

  /**
   * Saves a plan so that it survives a restart of the beacon, if possible without waiting for the
   * disk. If the loop waited for a hung disk, it would send no heartbeats, and the node would lose
   * even groups that need no disk.
   *
   * <p>A restarted beacon reads the copy that is saved next to the lease. Only if that copy cannot
   * be written does this method wait for the disk, because the plan must be saved before the node
   * confirms it.
   */
  private void savePlan(Plan plan) {
    boolean hasCopy = killTimer.savePlan(plan);
    planLoader.save(plan);
    if (!hasCopy) {
      planLoader.flush();
    }
  }

  /**
   * Saves the services' failure counts on the loop's thread, so that they are saved before the next
   * heartbeat reports them. If saving fails, heartbeats still report the counts, but a restart of
   * the beacon loses them.
   */
  private void saveFailureCounts(Action.SaveFailureCounts action) {
    try {
      failureFile.save(action.failures());
    } catch (IOException e) {
      log.warn("cannot save failure counts: " + e.getMessage());
    }
  }

  private void rebootMachine(Action.Reboot action) {
    if (config.reboot().isEmpty()) {
      log.error("no 'reboot' command is configured; " + action.why());
      return;
    }
    String failure = host.reboot(config.reboot());
    if (failure != null) {
      log.error("the reboot failed: " + failure);
    }
  }

  private static Level toLogLevel(Action.Log action) {
    return switch (action.level()) {
      case ERROR -> Level.ERROR;
      case WARNING -> Level.WARN;
      default -> Level.INFO;
    };
  }
}
