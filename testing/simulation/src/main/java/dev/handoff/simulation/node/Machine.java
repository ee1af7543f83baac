package dev.handoff.simulation.node;

import dev.handoff.beacon.loop.BeaconLoop;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.events.Beat;
import dev.handoff.events.Notice;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.NodeGroundTruth;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A machine with a beacon: the production loop, driven in virtual time. */
public final class Machine {

  /** A port on which no simulated service listens. */
  public static final int CLOSED_PORT = 81;

  /** What calls the functions on behalf of nodes. */
  public interface Controller {

    /** Signals an urgent beat. */
    void urgent(Beat beat);

    /** A node's periodic call, which beacons make where no frequent schedule exists. */
    void tick(Beat beat);
  }

  /** How late a timer fires at most. */
  private static final long TIMER_SLACK_NANOS = Duration.ofMillis(2).toNanos();

  /**
   * The least time from one boot to the next. A real machine needs longer to start its kernel and
   * shut it down again.
   */
  private static final Duration MIN_BOOT_DURATION = Duration.ofSeconds(10);

  private static final Action.SaveLease NO_LEASE = new Action.SaveLease(null, List.of());

  private final MachineFiles files = new MachineFiles();
  private final Cloud cloud;
  private final EventQueue queue;
  private final String cluster;
  private final String name;
  private final NodeGroundTruth truth;
  private final SeededRandom random;
  private final SimulatedClock clock = new SimulatedClock();
  private final Uplink uplink;
  private final StoreLink link;
  private final SimulatedHost host;
  private final PeerNetwork network;
  private final Database database;
  private final MachineHealth health = new MachineHealth(this);
  private final List<Runnable> frozenWork = new ArrayList<>();

  private final List<Event> unread = new ArrayList<>();

  private boolean lost;
  private boolean on;
  private boolean frozen;
  private boolean clockStopped;

  /** How many faults pause the beacon alone. */
  private int stalls;

  private boolean beaconHasPlan;
  private int boots;

  /** The earliest time of the next boot, and whether a request to power on waits for it. */
  private long nextBootNanos;

  private boolean isBootPending;

  /** Counts boots and beacons: work that was begun under another number is void. */
  private long generation;

  private long beaconGeneration;
  private long beaconStartedNanos;
  private String boot = "";
  private @Nullable String savedBoot;
  private @Nullable String previousBoot;
  private @Nullable BeaconLoop loop;
  private Map<String, FailureRecord> disk = Map.of();

  /** The saved lease. It is in memory, so a failing disk does not lose it. */
  private Action.SaveLease lease = NO_LEASE;

  private final MachineTimer killTimer = new MachineTimer(this, this::leaseEnded);
  private @Nullable Plan keptPlan;
  private @Nullable Plan savedPlan;
  private @Nullable Plan planInMemory;
  private int diskFaults;
  private @Nullable Notice notice;
  private long alarmNanos = Long.MAX_VALUE;

  /**
   * Creates a machine that is off.
   *
   * @param controller is notified of beats in the way of the simulated cloud
   */
  public Machine(
      Cloud cloud,
      String cluster,
      String name,
      SeededRandom random,
      Controller controller,
      Map<String, Machine> peers) {
    this.cloud = cloud;
    this.queue = cloud.queue();
    this.cluster = cluster;
    this.name = name;
    this.truth = cloud.history().truth(cluster).node(name);
    this.random = random;
    this.database = new Database(queue);
    this.uplink = new Uplink(random);
    this.link = new StoreLink(this, cloud, controller, random);
    this.host = new SimulatedHost(this, new OutsideAnswers(this, cloud, cluster, peers), random);
    this.network = new PeerNetwork(this, queue, peers, random.fork("link"));
  }

  public String name() {
    return name;
  }

  public boolean isOn() {
    return on;
  }

  /** Returns what a client or an inspector would find here. */
  public MachineHealth health() {
    return health;
  }

  boolean isFrozen() {
    return frozen;
  }

  boolean hasProbes() {
    return keptPlan != null && !keptPlan.probes().isEmpty();
  }

  NodeGroundTruth truth() {
    return truth;
  }

  SimulatedClock clock() {
    return clock;
  }

  Uplink uplink() {
    return uplink;
  }

  StoreLink link() {
    return link;
  }

  /** Tells the checkers what is wrong with the machine now. */
  void noteImpairment() {
    long nowNanos = queue.nowNanos();
    truth.setBeaconRunning(loop != null && !isBeaconPaused(), nowNanos);
    truth.setOutOfContact(
        loop == null || isBeaconPaused() || !uplink.returns() || uplink.isSlow(), nowNanos);
    truth.machinePaused().set(frozen, nowNanos);
    truth.clockStopped().set(clockStopped, nowNanos);
    truth.beaconPaused().set(isBeaconPaused(), nowNanos);
    truth
        .beaconCannotStopServices()
        .set(host.runsAnything() && (loop == null || isBeaconPaused() || !beaconHasPlan), nowNanos);
  }

  boolean isBeaconPaused() {
    return frozen || stalls > 0;
  }

  long uptimeNanos() {
    return clock.uptimeNanos(queue.nowNanos());
  }

  PeerNetwork network() {
    return network;
  }

  /** Returns the beat timeout of the node's plan, in nanoseconds. */
  long beatTimeoutNanos() {
    return (keptPlan == null ? BeatSpec.DEFAULT : keptPlan.beat()).timeout().toNanos();
  }

  SimulatedHost host() {
    return host;
  }

  Database database() {
    return database;
  }

  /** Makes this machine's database the primary, or a replica. */
  void elect(boolean primary) {
    database.elected = primary;
    truth.electedPrimary().set(primary, queue.nowNanos());
    log(primary ? "is elected" : "is no longer the primary");
  }

  /** Whether the service of this name runs here. */
  public boolean runs(String service) {
    return on && host.service(service).runs;
  }

  /** Returns whether the service runs here, and no start of it is still under way. */
  public boolean hasStarted(String service) {
    return runs(service) && !host.service(service).starts;
  }

  String key() {
    return cluster + "/" + name;
  }

  // Lifecycle.

  /**
   * Powers the machine on; a while later its beacon starts. If it has booted within the last {@link
   * #MIN_BOOT_DURATION}, it comes up only when that time is over.
   */
  public void powerOn() {
    if (on || lost) {
      return;
    }
    if (queue.nowNanos() < nextBootNanos) {
      isBootPending = true;
      queue.after(
          nextBootNanos - queue.nowNanos(),
          () -> {
            if (isBootPending) {
              powerOn();
            }
          });
      return;
    }
    isBootPending = false;
    nextBootNanos = queue.nowNanos() + MIN_BOOT_DURATION.toNanos();
    on = true;
    generation++;
    boot = name + "-boot-" + ++boots;
    previousBoot = savedBoot;
    savedBoot = diskFaults > 0 ? null : boot;
    truth.recordBoot(boot);
    truth.poweredOff().set(false, queue.nowNanos());
    database.boot();
    lease = NO_LEASE;
    planInMemory = null;
    killTimer.cancel();
    disk = Map.of();
    clock.boot(queue.nowNanos(), random.between(1_000_000_000L, 20_000_000_000L));
    log("boots as " + boot);
    cloud.history().truth(cluster).initialSpec().groups().stream()
        .flatMap(group -> group.services().stream())
        .forEach(host::repairIfExternal);
    later(random.between(100_000_000L, 5_000_000_000L), this::startBeacon);
  }

  /** Powers the machine off permanently, overriding any pending power-on. */
  public void lose() {
    lost = true;
    powerOff("is lost for good");
  }

  /** Powers the machine off. */
  public void powerOff(String why) {
    isBootPending = false;
    if (on) {
      on = false;
      generation++;
      log(why);
      truth.poweredOff().set(true, queue.nowNanos());
      host.powerOff();
      frozenWork.clear();
      frozen = false;
      clockStopped = false;
      endBeacon();
    }
  }

  void startBeacon() {
    if (on && loop == null) {
      beaconGeneration++;
      beaconStartedNanos = queue.nowNanos();
      loop =
          new BeaconLoop(
              new Identity(cluster, name, boot),
              disk,
              lease.lease(),
              clock.uptimeNanos(queue.nowNanos()));
      Plan plan = planInMemory == null ? savedPlan : planInMemory;
      if (plan != null) {
        keptPlan = plan;
        truth.recordAppliedPlan(plan, queue.nowNanos());
      }
      beaconHasPlan = false;
      noteImpairment();
      if (notice != null) {
        unread.add(new Event.Noticed(notice));
      }
      feed(plan == null ? new Event.Tick() : new Event.PlanArrived(plan));
    }
  }

  /** Starts a beacon that finds the plan and the lease of one that was not simulated. */
  void startBeaconWith(Plan plan, Action.SaveLease saved) {
    save(plan);
    saveLease(saved);
    startBeacon();
  }

  /** Ends the beacon. Its services keep running. */
  void endBeacon() {
    truth.setShuttingDown(false);
    loop = null;
    beaconGeneration++;
    alarmNanos = Long.MAX_VALUE;
    unread.clear();
    host.orphan();
    network.close();
    noteImpairment();
  }

  /** Returns the boot before this one, if the disk has kept its id. */
  @Nullable String previousBoot() {
    return previousBoot;
  }

  /** Begins (1) or ends (-1) a failure of the disk. The files that it has lost stay lost. */
  void failDisk(int step) {
    diskFaults += step;
    savedBoot = null;
    disk = Map.of();
    savedPlan = null;
  }

  /**
   * Makes each start of a service take this long. That is a property of the program and not a
   * fault, so the checkers excuse nothing for it.
   */
  public void setStartTime(Service service, Duration time) {
    host().service(service).startTime = time;
  }

  void freeze(boolean clockToo) {
    if (on && !frozen) {
      frozen = true;
      clockStopped = clockToo;
      if (clockToo) {
        clock.stop(queue.nowNanos());
      }
      noteImpairment();
      log("is paused");
    }
  }

  void resume() {
    if (frozen) {
      frozen = false;
      clockStopped = false;
      noteImpairment();
      clock.resume(queue.nowNanos());
      log("resumes");
      List<Runnable> work = List.copyOf(frozenWork);
      frozenWork.clear();
      work.forEach(Runnable::run);
      feed(new Event.Tick());
    }
  }

  /** Begins (1) or ends (-1) a pause of the beacon alone, as under memory pressure. */
  void stall(int step) {
    stalls += step;
    noteImpairment();
    feed(new Event.Tick());
  }

  /** Shows a notice in the machine's metadata. */
  public void notice(Notice next) {
    notice = next;
    feed(new Event.Noticed(next));
  }

  /** A clean shutdown begins. */
  public void leave() {
    truth.setShuttingDown(true);
    database.shutDown();
    feed(new Event.ShutdownAsked(false));
  }

  // Time and work.

  /** Schedules an action. A power loss cancels it, and a pause delays it. */
  void later(long nanos, Runnable what) {
    long startedIn = generation;
    queue.after(nanos, () -> arrive(startedIn, what));
  }

  /** Like {@link #later}, at about the time when the machine's clock shows this uptime. */
  void atUptime(long uptimeNanos, Runnable what) {
    later(Math.max(0, clock.virtualTimeNanos(uptimeNanos) - queue.nowNanos()), what);
  }

  private void arrive(long startedIn, Runnable what) {
    if (generation != startedIn) {
      return;
    }
    if (frozen) {
      frozenWork.add(() -> arrive(startedIn, what));
    } else {
      what.run();
    }
  }

  /** Passes an event to the loop, and performs the resulting actions. */
  void feed(Event event) {
    BeaconLoop now = loop;
    if (now == null) {
      return;
    }
    unread.add(event);
    if (isBeaconPaused()) {
      return;
    }
    List<Event> events = List.copyOf(unread);
    unread.clear();
    if (!beaconHasPlan && events.stream().anyMatch(Event.PlanArrived.class::isInstance)) {
      beaconHasPlan = true;
      noteImpairment();
    }
    List<Action> actions = now.handle(events, uptimeNanos());
    queue.note(actions.size());
    for (Action action : actions) {
      perform(action);
    }
    if (loop == now) {
      setAlarm(now.nextWakeNanos());
    }
  }

  private void setAlarm(long wakeNanos) {
    if (wakeNanos == Long.MAX_VALUE) {
      return;
    }
    long dueNanos = Math.max(clock.virtualTimeNanos(wakeNanos), queue.nowNanos());
    if (dueNanos < alarmNanos) {
      alarmNanos = dueNanos;
      long startedIn = beaconGeneration;
      long dueAtNanos = dueNanos;
      queue.at(dueNanos + random.between(0, TIMER_SLACK_NANOS), () -> ring(startedIn, dueAtNanos));
    }
  }

  private void ring(long startedIn, long setNanos) {
    if (beaconGeneration != startedIn || alarmNanos != setNanos) {
      return;
    }
    alarmNanos = Long.MAX_VALUE;
    if (isBeaconPaused()) {
      return; // Resuming wakes the loop.
    }
    BeaconLoop now = loop;
    if (now != null && clock.uptimeNanos(queue.nowNanos()) >= now.nextWakeNanos()) {
      feed(new Event.Tick());
    } else if (now != null) {
      setAlarm(now.nextWakeNanos());
    }
  }

  private void perform(Action action) {
    switch (action) {
      case Action.Publish a -> link.publish(a);
      case Action.ReadPeers a -> link.readPeers(a);
      case Action.FetchPlan _ -> link.fetchPlan();
      case Action.PollOrders a -> link.pollOrders(a);
      case Action.ConfigureLink a -> network.configure(a);
      case Action.SendToPeer a -> network.send(a);
      case Action.Inspect a -> host.inspect(a);
      case Action.Start a -> host.start(a);
      case Action.Stop a -> host.stop(a);
      case Action.Kill a -> host.kill(a.task());
      case Action.Abandon a -> host.abandon(a.task());
      case Action.RunMonitor a -> host.monitor(a);
      case Action.RunProbe a -> host.probe(a);
      case Action.SavePlan a -> save(a.plan());
      case Action.SaveFailureCounts a -> disk = diskFaults > 0 ? Map.of() : a.failures();
      case Action.Reboot a -> {
        log("reboots by itself: " + a.why());
        later(
            random.between(0, 500_000_000L),
            () -> {
              powerOff("goes down");
              queue.after(random.between(5_000_000_000L, 60_000_000_000L), this::powerOn);
            });
      }
      case Action.SaveLease a -> saveLease(a);
      case Action.KillServices a -> later(0, () -> host.killAll(a.services()));
      case Action.RenewLease a -> host.setLifetime(a);
      case Action.EndConnections _, Action.RelayResets _ -> {} // No connection is simulated.
      case Action.Log a -> log(a.text());
      case Action.Exit _ -> {
        log("its beacon ends");
        endBeacon();
      }
    }
  }

  private void save(Plan plan) {
    savedPlan = diskFaults > 0 ? null : plan;
    planInMemory = plan;
    if (plan.equals(plan.withoutControl())) {
      keep(plan);
    }
  }

  private void saveLease(Action.SaveLease action) {
    lease = action;
    SavedLease saved = action.lease();
    killTimer.set(
        saved == null || action.kills().isEmpty()
            ? Long.MAX_VALUE
            : saved.endNanos() + TIMER_SLACK_NANOS);
  }

  private void leaseEnded() {
    host.killAll(lease.kills());
  }

  /**
   * Returns whether the machine's plan says of a group that it is not managed, as in maintenance.
   */
  public boolean hasUnmanagedGroup() {
    Plan plan = keptPlan;
    return plan != null && !plan.groups().stream().allMatch(GroupSpec::isManaged);
  }

  /** Whether a beacon runs here whose plan has this service. */
  boolean observes(Service service) {
    Plan plan = keptPlan;
    return loop != null
        && plan != null
        && named(plan).anyMatch(NodeGroundTruth.nameOnMachine(service)::equals);
  }

  /** Whether the present beacon has started within this time. */
  boolean hasNewBeacon(Duration time) {
    return queue.nowNanos() - beaconStartedNanos < time.toNanos();
  }

  boolean hasNoBeacon() {
    return loop == null;
  }

  /** Whether that beacon still runs. */
  boolean isBeacon(long number) {
    return beaconGeneration == number;
  }

  /** Returns the number of the current beacon process. Work of an earlier one is void. */
  long beacon() {
    return beaconGeneration;
  }

  /** Returns the time since the store last accepted a beat of this machine. */
  public long quietForNanos() {
    return link.quietForNanos();
  }

  /** Notes the plan that the beacon has fetched. */
  void keep(Plan plan) {
    Plan former = keptPlan;
    if (former != null) {
      former.groups().forEach(group -> dropped(group, plan));
    }
    truth.recordAppliedPlan(plan, queue.nowNanos());
    named(plan).forEach(truth::recordListedInPlan);
    truth.setUnmanagedServices(
        plan.groups().stream()
            .flatMap(g -> g.services().stream().filter(s -> !g.options(s.name()).managed()))
            .map(NodeGroundTruth::nameOnMachine)
            .collect(Collectors.toSet()));
    keptPlan = plan;
  }

  /** An unmanaged service stays as it is when a plan drops it. */
  private void dropped(GroupSpec group, Plan plan) {
    Set<String> named = named(plan).collect(Collectors.toSet());
    group.services().stream()
        .filter(s ->
            !group.options(s.name()).managed() && !named.contains(NodeGroundTruth.nameOnMachine(s)))
        .map(NodeGroundTruth::nameOnMachine)
        .filter(this::runs)
        .forEach(truth::recordDroppedFromPlan);
  }

  private static Stream<String> named(Plan plan) {
    return plan.groups().stream()
        .flatMap(group -> group.services().stream())
        .map(NodeGroundTruth::nameOnMachine);
  }

  /** The checkers see an instance both when it begins and when it ends. */
  void serviceChanged(String service, boolean runs) {
    truth.setRunning(service, true);
    cloud.history().emit(new Fact.ServiceChanged(cluster, name, service, runs));
    truth.setRunning(service, runs);
    noteUp(service, runs && truth.isStartedFromOutside(service));
    noteImpairment();
  }

  /** Tells the checkers whether a service runs, and its start has ended. */
  void noteUp(String service, boolean up) {
    truth.fullyStarted(service).set(up, queue.nowNanos());
  }

  /** Tells the checkers that a service has started or passed a check. */
  void noteWorks(String service) {
    truth.recordServiceWorks(service, queue.nowNanos());
  }

  /** Shows the checkers that the beacon ends a service which runs. */
  void stopping(String service) {
    cloud.history().emit(new Fact.StopBegun(cluster, name, service));
  }

  /**
   * Starts a unit, an agent's server or an address, as if the machine had served before Handoff.
   */
  public void runsAlready(Service service) {
    host.startFromOutside(service);
  }

  void log(String message) {
    cloud.history().emit(new Fact.MachineLogged(cluster, name, message));
  }

  public MachineFiles files() {
    return files;
  }
}
