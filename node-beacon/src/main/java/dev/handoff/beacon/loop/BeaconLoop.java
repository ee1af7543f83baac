package dev.handoff.beacon.loop;

import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The beacon's state machine. Pass it every event, and a {@link Event.Tick} at {@link #nextWake()},
 * then run the actions it returns. It is not thread-safe and has no side effects: the same events
 * at the same times always return the same actions.
 *
 * <p>Time is machine uptime in nanoseconds. It is never negative and never decreases.
 */
public final class BeaconLoop {

  /**
   * How long the first beat waits for service inspections and the first probe round, so that a
   * restarted beacon does not report unchecked state.
   */
  static final Duration FIRST_BEAT_WITHIN = Duration.ofMillis(400);

  private final Identity self;
  private final long began;
  private final Outbox out = new Outbox();
  private final PlanKeeper plans = new PlanKeeper();
  private final AcceptedOrders orders;
  private final ServiceRegistry registry;
  private final PeerWatch peers = new PeerWatch();
  private final PeerLink link = new PeerLink();
  private final OrderPoller poller;
  private final IsolationGuard isolation;
  private final AddressLeases leases = new AddressLeases();
  private final PauseDetector pauseDetector;
  private final BeatScheduler scheduler;
  private final ShutdownSequence shutdown = new ShutdownSequence();
  private final ProbeSet probes = new ProbeSet();
  private final StatusTracker status;

  /** When the beacon resumed from a pause; NEVER once its state is confirmed. */
  private long unsureSince = Nanos.NEVER;

  private long wake;

  /** When the next work is due. The pause detector may wake the loop earlier. */
  private long due;

  /** Whether the status has a change that the controller may need to act on. */
  private boolean hasUrgentChange;

  /**
   * Creates a loop whose first wake-up is now.
   *
   * @param remembered content of this boot's last {@link Action.Remember}; empty after a reboot
   */
  public BeaconLoop(Identity self, Map<String, FailureRecord> remembered, long nowNanos) {
    this.self = self;
    this.began = nowNanos;
    orders = new AcceptedOrders(self.boot());
    registry = new ServiceRegistry(remembered);
    status = new StatusTracker(plans, registry, probes);
    isolation = new IsolationGuard(nowNanos);
    pauseDetector = new PauseDetector(nowNanos);
    scheduler = new BeatScheduler(nowNanos);
    poller = new OrderPoller(scheduler);
    wake = nowNanos;
    due = nowNanos;
  }

  /**
   * Handles one event.
   *
   * @return the actions to run, in order
   */
  public List<Action> handle(Event event, long nowNanos) {
    return handle(Collections.singletonList(event), nowNanos);
  }

  /**
   * Handles all pending events together, so that a result does not time out because it waited in
   * the queue.
   *
   * @param events oldest first
   * @return the actions to run, in order
   */
  public List<Action> handle(List<Event> events, long nowNanos) {
    Pause pause = pauseDetector.wake(nowNanos);
    registry.onPause(pause);
    boolean paused = pauseDetector.isLongPause(pause);
    if (paused) {
      resume(pause, nowNanos);
    }
    // Most ticks and datagrams change nothing, and then the services are not looked at.
    boolean routine = !paused && nowNanos < due;
    for (Event event : events) {
      routine &= event instanceof Event.Tick || event instanceof Event.PeerMessage;
      if (shutdown.stage() != ShutdownSequence.Stage.GONE) {
        take(event, nowNanos);
      }
    }
    routine &= !link.advance(nowNanos, out);
    renewByPromises();
    if (!routine && shutdown.stage() != ShutdownSequence.Stage.GONE) {
      advance(nowNanos);
    }
    if (shutdown.stage() == ShutdownSequence.Stage.GONE) {
      link.mode(LinkMessage.Mode.CLOSING);
    }
    link.send(nowNanos, out);
    if (!routine && shutdown.stage() == ShutdownSequence.Stage.GONE) {
      out.add(new Action.Exit());
    }
    if (!routine) {
      due = nextDue(nowNanos);
    }
    wake = pauseDetector.expect(Math.min(due, link.nextWake()), nowNanos);
    return out.take();
  }

  /** Returns when the loop needs a {@link Event.Tick} if no other event arrives. */
  public long nextWake() {
    return wake;
  }

  /** A datagram that every peer has promised postpones isolation like an acknowledged beat. */
  private void renewByPromises() {
    long sentAt = link.promised(scheduler.reported().link());
    if (sentAt != 0 && !isolation.isRecovering(orders)) {
      isolation.acknowledged(sentAt);
      leases.acknowledged(sentAt);
    }
  }

  private void take(Event event, long now) {
    switch (event) {
      case Event.Tick _ -> {}
      case Event.PlanArrived e -> planArrived(e.plan(), now);
      case Event.PlanUnavailable e -> plans.unavailable(e.detail(), now, out);
      case Event.PlanRefused e -> plans.refused(e.version(), e.why(), now, out);
      case Event.BeatAcknowledged e -> acknowledged(e.sequence(), e.orders(), now);
      case Event.BeatFailed e -> {
        scheduler.failed(e.sequence());
        out.warn("beat " + e.sequence() + " failed: " + e.detail());
      }
      case Event.PeersRead e -> peers.read(e.reading(), e.beats(), now);
      case Event.PeersUnreadable e -> peers.unreadable(e.reading());
      case Event.LinkOpened e -> link.opened(e.endpoint());
      case Event.PeerMessage e -> {
        if (link.receive(e, now)) {
          poller.nudge(now);
        }
      }
      case Event.PeerRefused e -> link.refused(e.node());
      case Event.OrdersPolled e -> poller.polled(e);
      case Event.Inspected e ->
          registry.everyMachine(m -> m.inspected(e.task(), e.finding(), now, out));
      case Event.StartEnded e ->
          registry.everyMachine(m -> m.startEnded(e.task(), e.outcome(), now, out));
      case Event.StopEnded e ->
          registry.everyMachine(m -> m.stopEnded(e.task(), e.outcome(), now, out));
      case Event.Monitored e ->
          registry.everyMachine(m -> m.monitored(e.task(), e.outcome(), now, out));
      case Event.ProcessExited e ->
          registry.everyMachine(m -> m.processExited(e.task(), e.detail(), now, out));
      case Event.WentDown e -> registry.everyMachine(m -> m.wentDown(e.task(), now));
      case Event.Probed e -> probes.measured(e.task(), e.measurement(), now, out);
      case Event.ShutdownAsked e -> {
        if (e.keepServices()) {
          shutdown.atOnce();
        } else {
          shutdown.begin();
        }
      }
    }
  }

  private void planArrived(Plan plan, long now) {
    if (!plans.arrived(plan, self, now, out)) {
      return;
    }
    orders.holds(plan.version());
    registry.adopt(plan, now, out);
    registry.forgive(orders);
    probes.adopt(plan.probes(), now, out);
    peers.follow(plan.watch(), plan.beat());
    isolation.follow(plan.isolation(), plan.beat().timeout());
    leases.follow(registry.groups(), plan.isolation(), plan.beat().timeout());
    pauseDetector.follow(plan);
    scheduler.follow(plan.beat());
    poller.follow(plan.beat());
    link.follow(plan.beat(), out);
  }

  private void acknowledged(long sequence, @Nullable Orders found, long now) {
    Significance earlier = scheduler.reported();
    long sentAt = scheduler.acknowledged(sequence);
    if (sentAt == Nanos.NEVER) {
      return;
    }
    shutdown.acknowledged(sequence);
    isolation.acknowledged(sentAt);
    leases.acknowledged(sentAt);
    link.beatAcknowledged(sentAt, now);
    if (scheduler.reported().expectsOrdersAfter(earlier) && link.nudge()) {
      poller.nudge(now);
    }
    if (unsureSince <= sentAt) {
      unsureSince = Nanos.NEVER;
    }
    if (!orders.isStaleReply(found, sentAt)) {
      ordersArrived(found, sentAt, now);
    }
  }

  private void ordersArrived(@Nullable Orders found, long sentAt, long now) {
    poller.beatAcknowledged(found, sentAt);
    if (found == null || found.boot().equals(self.boot())) {
      link.follow(found, peers, now, out);
    }
    if (found == null) {
      if (orders.forgotten(now, out)) {
        isolation.suspend();
      }
      return;
    }
    long before = orders.revision();
    if (orders.accept(found, plans.version(), now, out)) {
      plans.want(found.planVersion());
      registry.forgive(orders);
      if (orders.revision() != before) {
        scheduler.endFastPeriod();
      }
      isolation.releaseConfirmed(orders, sentAt);
    }
  }

  /** Discards running measurements after a long pause and starts new ones. */
  private void resume(Pause pause, long now) {
    Duration length = Duration.ofNanos(pause.surely());
    out.warn("this beacon was paused for " + Durations.format(length));
    registry.everyMachine(machine -> machine.resume(now, out));
    probes.reset(now, out);
    peers.reset(now);
    link.reset();
    scheduler.reset();
    unsureSince = now;
  }

  private void advance(long now) {
    scheduler.advance(now);
    if (scheduler.isFailing() && !scheduler.isInFlight()) {
      shutdown.failed();
      unsureSince = Nanos.NEVER;
    }
    if (unsureSince == Nanos.NEVER) {
      isolate(now);
    }
    registry.advance(this::steering, now, out);
    leases.advance(isolation, out);
    probes.advance(now, out);
    peers.skipQuiet(link);
    peers.advance(now, out);
    plans.advance(now, out);
    registry.rememberFailures(out);
    if (shutdown.isUnderWay() && registry.isQuiet()) {
      shutdown.quiet();
    }
    status.refresh(orders, peers.missed(), link.report());
    hasUrgentChange = scheduler.isUrgent(status.significance());
    LinkMessage.Mode mode = mode(now);
    link.mode(mode);
    scheduler.quiet(mode == LinkMessage.Mode.QUIET);
    beat(now);
    poller.advance(now, out);
  }

  private LinkMessage.Mode mode(long now) {
    if (!status.usesLink() || shutdown.isUnderWay() || isolation.isRecovering(orders)) {
      return LinkMessage.Mode.NORMAL;
    }
    if (scheduler.isFailing()) {
      return !scheduler.hasFailedForAnInterval(now)
              || status.significance().needsPlacementAfter(scheduler.reported())
          ? LinkMessage.Mode.NORMAL
          : LinkMessage.Mode.FAILSAFE;
    }
    return link.isHealthy() && status.isPublished()
        ? LinkMessage.Mode.QUIET
        : LinkMessage.Mode.NORMAL;
  }

  private void isolate(long now) {
    Iterable<String> names = () -> registry.groups().stream().map(g -> g.spec().name()).iterator();
    Isolation.Action action = isolation.advance(names, orders, now);
    if (action == null) {
      return;
    }
    String why = "no beat was acknowledged for too long: this node is cut off";
    switch (action) {
      case IGNORE -> {}
      case STOP -> out.error(why + ", and stops its active groups");
      case REBOOT -> {
        if (registry.groups().stream().noneMatch(group -> group.spec().isManaged())) {
          out.error(why + ", but manages no group and does not reboot");
          return;
        }
        out.error(why + ", and reboots");
        out.add(new Action.Reboot(why));
      }
    }
  }

  private Group.Desired steering(String group) {
    boolean everywhereDown = shutdown.stage() == ShutdownSequence.Stage.CLEARING;
    Order order = orders.of(group);
    return new Group.Desired(
        targetState(group),
        everywhereDown,
        unsureSince != Nanos.NEVER,
        order == null ? List.of() : order.stopped());
  }

  private TargetState targetState(String group) {
    if (shutdown.isUnderWay() || isolation.holdsDown(group)) {
      return TargetState.FORCED_DOWN;
    }
    if (!orders.isKnown()) {
      return TargetState.LEFT_ALONE;
    }
    Order order = orders.of(group);
    return order != null && order.role() == Role.ACTIVE ? TargetState.UP : TargetState.DOWN;
  }

  private void beat(long now) {
    switch (shutdown.stage()) {
      case RUNNING, STOPPING -> {
        if (now >= firstBeat(now)) {
          publishIfDue(now);
        }
      }
      case ANNOUNCING -> {
        if (scheduler.isDue(true, now)) {
          shutdown.attempted(publish(true, true, now));
        }
      }
      case CLEARING, GONE -> {}
    }
  }

  private void publishIfDue(long now) {
    if (scheduler.isDue(hasUrgentChange, now)) {
      boolean ordinary = scheduler.isIntervalOver(now);
      publish(hasUrgentChange, false, now);
      if (ordinary) {
        peers.accompanyBeat(now, out);
      }
    }
  }

  private long publish(boolean urgent, boolean leaving, long now) {
    long sequence = scheduler.send(status.significance(), now);
    link.beatSent(sequence);
    Duration uptime = Duration.ofNanos(now);
    out.add(
        new Action.Publish(
            new BeatDraft(self, sequence, uptime, urgent, leaving, status.publish())));
    return sequence;
  }

  /** Returns the earliest time for the first beat. */
  private long firstBeat(long now) {
    long latest = Nanos.after(began, FIRST_BEAT_WITHIN);
    return now >= latest || (registry.isLearned() && probes.isLearned()) ? began : latest;
  }

  private long nextBeat(long now) {
    return switch (shutdown.stage()) {
      case RUNNING, STOPPING -> Math.max(scheduler.nextWake(hasUrgentChange), firstBeat(now));
      case ANNOUNCING -> scheduler.nextWake(true);
      case CLEARING, GONE -> Nanos.NEVER;
    };
  }

  private long nextDue(long now) {
    if (shutdown.stage() == ShutdownSequence.Stage.GONE) {
      return Nanos.NEVER;
    }
    long beat = Math.min(nextBeat(now), poller.nextWake());
    long silence = unsureSince == Nanos.NEVER ? isolation.nextWake() : Nanos.NEVER;
    long watching = Math.min(Math.min(peers.nextWake(), probes.nextWake()), plans.nextWake());
    return Math.min(Math.min(beat, silence), Math.min(watching, registry.nextWake(now)));
  }
}
