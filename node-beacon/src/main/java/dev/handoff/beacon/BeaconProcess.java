package dev.handoff.beacon;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.host.AddressLifetimes;
import dev.handoff.beacon.host.Host;
import dev.handoff.beacon.host.OwnUnit;
import dev.handoff.beacon.host.StateDirectory;
import dev.handoff.beacon.loop.Action;
import dev.handoff.beacon.loop.BeaconLoop;
import dev.handoff.beacon.loop.Event;
import dev.handoff.beacon.loop.FailureRecord;
import dev.handoff.beacon.loop.Identity;
import dev.handoff.beacon.metrics.Meter;
import dev.handoff.beacon.metrics.MetricsSocket;
import dev.handoff.beacon.transport.FloatingAddresses;
import dev.handoff.beacon.transport.GuardedTransport;
import dev.handoff.beacon.transport.StoreUnavailable;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.events.Plan;
import dev.handoff.events.text.PlainText;
import dev.handoff.events.yaml.PlanChecks;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running beacon: the thread that calls {@link #run} drives the loop, everything that may block
 * has a virtual thread of its own.
 */
public final class BeaconProcess {

  /**
   * When the heap is collected as a whole and gives back what it does not need: soon after the
   * start, which leaves most of the garbage, and then rarely. It takes some hundredths of a second.
   */
  private static final long FIRST_COLLECTION = Duration.ofMinutes(1).toNanos();

  private static final long NEXT_COLLECTION = Duration.ofHours(1).toNanos();

  /** A heartbeat carries it, and should stay small. */
  private static final int LONGEST_REASON = 200;

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final MachineClock clock = new MachineClock();
  private final BeaconConfig config;
  private final Identity self;
  private final StateDirectory state;
  private final Transport transport;
  private final StoreCalls store;
  private final PrintStream log;
  private final Host host;
  private final AddressLifetimes lifetimes;
  private final Watchdog watchdog;

  /** How far the loop's clock is ahead of Java's. */
  private volatile long ahead;

  private volatile @Nullable Plan newest;

  /**
   * Creates a beacon that does nothing yet.
   *
   * @param boot id of the machine's boot
   * @param state stays open until the caller closes it
   */
  public BeaconProcess(
      BeaconConfig config,
      String boot,
      StateDirectory state,
      Transport transport,
      PrintStream log) {
    this.config = config;
    this.self = new Identity(config.cluster(), config.node(), boot);
    this.state = state;
    this.transport = new GuardedTransport(transport, fault -> fault.printStackTrace(log));
    this.store = new StoreCalls(this.transport, events::add);
    this.log = log;
    this.host = new Host(state, config, events::add, fault -> fault.printStackTrace(log));
    this.lifetimes = new AddressLifetimes(() -> System.nanoTime() + ahead, this::log);
    this.watchdog = Watchdog.of(System.getenv(), ProcessHandle.current().pid(), this::log);
    this.ahead = clock.now() - System.nanoTime();
  }

  /**
   * Runs until a shutdown that was {@linkplain #shutdown asked for} is complete.
   *
   * @throws IOException if the state directory cannot be read
   */
  public void run() throws IOException, InterruptedException {
    Map<String, FailureRecord> failures = state.failures(self.boot());
    Meter meter = new Meter(self, failures, clock.soon());
    state.plan().filter(plan -> wrong(plan) == null).ifPresent(this::arrived);
    Path socket = MetricsSocket.of(config.stateDirectory());
    try (MetricsSocket _ = MetricsSocket.open(socket, () -> metrics(meter), this::log)) {
      // Created last: from then on the probes have only a short time until the first heartbeat.
      run(new BeaconLoop(self, failures, clock.now()), meter);
      tellSystemd(host::giveBack);
    }
  }

  private void run(BeaconLoop loop, Meter meter) throws InterruptedException {
    boolean running = true;
    long collection = clock.now() + FIRST_COLLECTION;
    while (running) {
      List<Event> happened = next(Math.min(loop.nextWake(), watchdog.nextWake()));
      long now = clock.now();
      List<Action> actions = loop.handle(happened, now);
      perform(actions);
      meter.note(happened, actions, now);
      ahead = now - System.nanoTime();
      watchdog.turned(clock.soon());
      if (now > collection) {
        Runtime.getRuntime().gc();
        collection = now + NEXT_COLLECTION;
      }
      running = actions.isEmpty() || !(actions.getLast() instanceof Action.Exit);
    }
  }

  /** On a thread of who asks, for which the loop's clock is not made. */
  private String metrics(Meter meter) {
    return meter.text(
        StoreCalls.VERSION == null ? "unknown" : StoreCalls.VERSION, System.nanoTime() + ahead);
  }

  /** Asks the beacon to end, services first unless they are to be kept; from any thread. */
  public void shutdown() {
    boolean keep = false;
    try {
      keep = state.takeKeepServices() || OwnUnit.willRestart();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    watchdog.stopping();
    if (!keep) {
      host.leave();
    }
    events.add(new Event.ShutdownAsked(keep));
  }

  /** Waits for something to happen; the result is all that has. */
  private List<Event> next(long wake) throws InterruptedException {
    long wait = wake == Long.MAX_VALUE ? wake : Math.max(0, wake - clock.soon());
    Event first = events.poll(wait, TimeUnit.NANOSECONDS);
    List<Event> happened = new ArrayList<>();
    happened.add(first == null ? new Event.Tick() : first);
    events.drainTo(happened);
    return happened;
  }

  /** A beat and a reading of the peers that begin together share calls where the store can. */
  private void perform(List<Action> actions) {
    Action.Publish beat = first(Action.Publish.class, actions);
    Action.ReadPeers reading = first(Action.ReadPeers.class, actions);
    if (beat == null || reading == null) {
      actions.forEach(this::perform);
      return;
    }
    for (Action action : actions) {
      if (action.equals(beat)) {
        aside(() -> store.exchange(beat, reading));
      } else if (!action.equals(reading)) {
        perform(action);
      }
    }
  }

  private static <T> @Nullable T first(Class<T> type, List<Action> actions) {
    return actions.stream().filter(type::isInstance).map(type::cast).findFirst().orElse(null);
  }

  private void perform(Action action) {
    switch (action) {
      case Action.Publish a -> aside(() -> store.publish(a));
      case Action.ReadPeers a -> aside(() -> store.readPeers(a));
      case Action.FetchPlan a -> aside(() -> fetchPlan(a));
      case Action.Inspect a -> host.inspect(a);
      case Action.Start a -> host.start(a);
      case Action.Stop a -> host.stop(a);
      case Action.RunMonitor a -> host.monitor(a);
      case Action.RunProbe a -> host.probe(a);
      case Action.Kill a -> host.kill(a.task());
      case Action.Abandon a -> host.kill(a.task());
      case Action.RenewLease a -> lifetimes.lend(a);
      case Action.Remember a -> remember(a);
      case Action.Reboot a -> aside(() -> reboot(a));
      case Action.Log a -> log(a.text());
      case Action.Exit _ -> log("ended");
    }
  }

  private static void aside(Runnable work) {
    Thread.startVirtualThread(work);
  }

  private void fetchPlan(Action.FetchPlan action) {
    try {
      Plan plan = transport.plan(action.version());
      String wrong = wrong(plan);
      if (wrong == null) {
        keep(plan);
        arrived(plan);
      } else {
        events.add(new Event.PlanRefused(plan.version(), wrong));
      }
    } catch (StoreUnavailable e) {
      events.add(new Event.PlanUnavailable(String.valueOf(e.getMessage())));
    }
  }

  /** Why a plan is not to be followed, whatever store it came from; null: it may be. */
  private static @Nullable String wrong(Plan plan) {
    List<String> problems = PlanChecks.problems(plan);
    return problems.isEmpty() ? null : PlainText.line(String.join("; ", problems), LONGEST_REASON);
  }

  private void arrived(Plan plan) {
    newest = plan;
    FloatingAddresses.follow(plan);
    events.add(new Event.PlanArrived(plan));
    aside(this::lookAfterUnits);
  }

  /** One after the other, so that systemd is left with the newest plan. */
  private synchronized void lookAfterUnits() {
    Plan plan = newest;
    if (plan != null) {
      tellSystemd(() -> host.lookAfter(plan));
    }
  }

  /** Something that systemd is told; null: it knows. */
  private interface Message {
    @Nullable String send() throws InterruptedException;
  }

  private void tellSystemd(Message message) {
    try {
      String failure = message.send();
      if (failure != null) {
        log("systemd does not know which units are the cluster's: " + failure);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void keep(Plan plan) {
    try {
      state.keep(plan);
    } catch (IOException e) {
      log("the plan cannot be kept for the next start: " + e.getMessage());
    }
  }

  /**
   * On the loop's own thread, so that the beat that follows cannot overtake it. A failure that
   * cannot be written down is told all the same: better forgotten at a restart than never told.
   */
  private void remember(Action.Remember action) {
    try {
      state.remember(self.boot(), action.failures());
    } catch (IOException e) {
      log("failures cannot be written down: " + e.getMessage());
    }
  }

  private void reboot(Action.Reboot action) {
    if (config.reboot().isEmpty()) {
      log("no 'reboot' command is configured; " + action.why());
      return;
    }
    String failure = host.reboot(config.reboot());
    if (failure != null) {
      log("the reboot failed: " + failure);
    }
  }

  private void log(@Nullable String text) {
    log.println(Instant.now() + " " + text);
  }
}
