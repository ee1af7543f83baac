package dev.handoff.beacon.loop;

import dev.handoff.beacon.loop.beat.BeatScheduler;
import dev.handoff.beacon.loop.beat.OrderPoller;
import dev.handoff.beacon.loop.beat.StatusTracker;
import dev.handoff.beacon.loop.beat.UrgentContent;
import dev.handoff.beacon.loop.lease.AddressLeases;
import dev.handoff.beacon.loop.lease.SelfFencingGuard;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.BeatDraft;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.orders.PlanKeeper;
import dev.handoff.beacon.loop.peer.PeerLink;
import dev.handoff.beacon.loop.peer.PeerWatch;
import dev.handoff.beacon.loop.probe.OutsideChecks;
import dev.handoff.beacon.loop.probe.ProbeSet;
import dev.handoff.beacon.loop.service.Group;
import dev.handoff.beacon.loop.service.MovedAddresses;
import dev.handoff.beacon.loop.service.ServiceRegistry;
import dev.handoff.beacon.loop.service.TargetState;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.beacon.loop.time.PauseDetector;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The beacon's state machine. Pass it every event, and a {@link Event.Tick} at {@link
 * #nextWakeNanos()}, then run the actions it returns. It is not thread-safe and has no side
 * effects: the same events at the same times always return the same actions.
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
  private final long beganNanos;
  private final Outbox out = new Outbox();
  private final PlanKeeper plans = new PlanKeeper();
  private final AcceptedOrders orders;
  private final ServiceRegistry registry;
  private final PeerWatch peers = new PeerWatch();
  private final PeerLink link = new PeerLink();
  private final OrderPoller poller;
  private final SelfFencingGuard selfFencing;
  private final AddressLeases leases = new AddressLeases();
  private final MovedAddresses moved = new MovedAddresses();
  private final PauseDetector pauseDetector;
  private final BeatScheduler scheduler;
  private final ShutdownSequence shutdown = new ShutdownSequence();
  private final ProbeSet probes = new ProbeSet();
  private final OutsideChecks outside = new OutsideChecks();
  private final StatusTracker status;

  /** When the beacon resumed from a pause; NEVER once its state is confirmed. */
  private long unsureSinceNanos = Nanos.NEVER;

  private long wakeNanos;

  /** When the next work is due. The pause detector may wake the loop earlier. */
  private long dueNanos;

  /** Whether the status has a change that the controller may need to act on. */
  private boolean hasUrgentChange;

  /**
   * Creates a loop whose first wake-up is now.
   *
   * @param savedFailures content of this boot's last {@link Action.SaveFailureCounts}; empty after
   *     a reboot
   * @param lease of this boot's last {@link Action.SaveLease}; null after a reboot
   */
  public BeaconLoop(
      Identity self,
      Map<String, FailureRecord> savedFailures,
      @Nullable SavedLease lease,
      long nowNanos) {
    this.self = self;
    this.beganNanos = nowNanos;
    orders = new AcceptedOrders(self.boot());
    registry = new ServiceRegistry(savedFailures);
    status = new StatusTracker(plans, registry, probes, outside);
    selfFencing = new SelfFencingGuard(lease, orders, registry, nowNanos);
    pauseDetector = new PauseDetector(nowNanos);
    scheduler = new BeatScheduler(nowNanos);
    poller = new OrderPoller(scheduler);
    wakeNanos = nowNanos;
    dueNanos = nowNanos;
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
    // The beacon resumes after the end of its lease, and a late reply waits among the events.
    // Another node may run the groups by now, so the reply must not hide that the lease has ended.
    selfFencing.enforceEnd(nowNanos, out);
    // Most ticks and datagrams change nothing, and then the services are not looked at. But a
    // postponed stop needs the next promise at once.
    boolean routine = !paused && !selfFencing.lease().isPostponed() && nowNanos < dueNanos;
    for (Event event : events) {
      routine &= event instanceof Event.Tick || event instanceof Event.PeerMessage;
      if (shutdown.stage() != ShutdownSequence.Stage.GONE) {
        take(event, nowNanos);
      }
    }
    routine &= !link.advance(nowNanos, out);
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
      dueNanos = nextDueNanos(nowNanos);
    }
    wakeNanos = pauseDetector.expect(Math.min(dueNanos, link.nextWakeNanos()), nowNanos);
    return out.take();
  }

  /** Returns when the loop needs a {@link Event.Tick} if no other event arrives. */
  public long nextWakeNanos() {
    return wakeNanos;
  }

  /** A datagram that every peer has promised postpones self-fencing like an acknowledged beat. */
  private void renewByPromises() {
    long sentAtNanos = link.promisedNanos(scheduler.reported().link());
    // A self-fenced node hears its peers again, but not the store. Only orders can confirm its
    // groups, so it must not look like an owner that serves in failsafe.
    if (sentAtNanos != 0 && !selfFencing.isRecovering()) {
      selfFencing.lease().renew(sentAtNanos);
      leases.acknowledged(sentAtNanos);
    }
  }

  private void take(Event event, long nowNanos) {
    switch (event) {
      case Event.Tick _ -> {}
      case Event.PlanArrived e -> planArrived(e.plan(), nowNanos);
      case Event.PlanUnavailable e -> plans.unavailable(e.detail(), nowNanos, out);
      case Event.PlanRefused e -> plans.refused(e.version(), e.why(), nowNanos, out);
      case Event.BeatAcknowledged e -> acknowledged(e.sequence(), e.orders(), nowNanos);
      case Event.BeatFailed e -> {
        scheduler.failed(e.sequence());
        out.warn("heartbeat " + e.sequence() + " failed: " + e.detail());
      }
      case Event.PeersRead e -> peers.read(e.reading(), e.beats(), nowNanos);
      case Event.PeersUnreadable e -> peers.unreadable(e.reading());
      case Event.LinkOpened e -> link.opened(e.endpoint());
      case Event.PeerMessage e -> {
        if (link.receive(e, nowNanos)) {
          poller.nudge(nowNanos);
        }
      }
      case Event.PeerRefused e -> link.refused(e.node());
      case Event.OrdersPolled e -> poller.polled(e);
      case Event.Noticed e -> status.noticed(e.notice());
      case Event.OrdersGone _ -> release(nowNanos, nowNanos);
      case Event.Inspected e ->
          registry.everyMachine(m -> m.inspected(e.task(), e.finding(), nowNanos, out));
      case Event.StartEnded e ->
          registry.everyMachine(m -> m.startEnded(e.task(), e.outcome(), nowNanos, out));
      case Event.StopEnded e ->
          registry.everyMachine(m -> m.stopEnded(e.task(), e.outcome(), nowNanos, out));
      case Event.Monitored e -> {
        registry.everyMachine(m -> m.monitored(e.task(), e.outcome(), nowNanos, out));
        outside.monitored(e.task(), e.outcome(), nowNanos);
      }
      case Event.ProcessExited e ->
          registry.everyMachine(m -> m.processExited(e.task(), e.detail(), nowNanos, out));
      case Event.WentDown e -> registry.everyMachine(m -> m.wentDown(e.task()));
      case Event.Probed e -> probes.measured(e.task(), e.measurement(), nowNanos, out);
      case Event.ShutdownAsked e -> {
        if (e.keepServices()) {
          shutdown.atOnce();
        } else {
          shutdown.begin(registry.groups(), orders, nowNanos);
        }
      }
    }
  }

  private void planArrived(Plan plan, long nowNanos) {
    if (!plans.arrived(plan, self, nowNanos, out)) {
      return;
    }
    orders.holds(plan.version(), out);
    registry.adopt(plan, nowNanos, out);

    registry.forgive(orders);
    probes.adopt(plan.probes(), nowNanos, out);
    outside.configure(plan);
    peers.configure(plan.watch(), plan.beat());
    selfFencing.configure(plan, nowNanos);
    leases.configure(registry.groups(), plan.selfFencing(), plan.beat().timeout());
    moved.configure(plan, nowNanos, out);
    pauseDetector.configure(plan);
    scheduler.configure(plan.beat(), plan.selfFencing());
    poller.configure(plan.beat());
    link.configure(plan.beat(), out);
    // The new plan has a longer interval. The next ordinary beat would come after the old lease.
    if (selfFencing.lease().awaitsBeat()) {
      scheduler.sendNow();
    }
    // The first plan of a restarted beacon shows what the saved lease is about.
    selfFencing.enforceEnd(nowNanos, out);
  }

  private void acknowledged(long sequence, @Nullable Orders found, long nowNanos) {
    UrgentContent earlier = scheduler.reported();
    long sentAtNanos = scheduler.acknowledged(sequence);
    if (sentAtNanos == Nanos.NEVER) {
      return;
    }
    shutdown.acknowledged(sequence);
    selfFencing.acknowledged(sentAtNanos);
    leases.acknowledged(sentAtNanos);
    link.beatAcknowledged(sequence, sentAtNanos, nowNanos);
    // This beat will cause a handover. Without a nudge, the next owner would read its order only
    // with its next beat.
    if (scheduler.reported().expectsOrdersAfter(earlier) && link.nudge()) {
      poller.nudge(nowNanos);
    }
    // The reply to a beat from before a pause carries old orders. Restarting a service on them
    // could start it beside the new owner.
    if (unsureSinceNanos <= sentAtNanos) {
      unsureSinceNanos = Nanos.NEVER;
    }
    if (!orders.isStaleReply(found, sentAtNanos)) {
      ordersArrived(found, sentAtNanos, nowNanos);
    }
  }

  private void ordersArrived(@Nullable Orders found, long sentAtNanos, long nowNanos) {
    poller.beatAcknowledged(found, sentAtNanos);
    if (found == null || found.areLast()) {
      link.configure(null, peers, nowNanos, out);
      release(sentAtNanos, nowNanos);
      return;
    }
    // Orders for an earlier boot name peers that have promised nothing to this one.
    if (found.boot().equals(self.boot())) {
      link.configure(found, peers, nowNanos, out);
    }
    Stamp before = orders.stamp();
    if (orders.accept(found, plans.version(), nowNanos, out)) {
      plans.want(found.planVersion());
      registry.forgive(orders);
      if (!Objects.equals(orders.stamp(), before)) {
        scheduler.ordersChanged(found.busy(), sentAtNanos);
      }
      selfFencing.releaseConfirmed(sentAtNanos);
    }
  }

  /**
   * The cluster was destroyed. Its table may be deleted next, and the package removed. Nothing will
   * take over, so self-fencing or a shutdown would only stop what the operator meant to keep.
   */
  private void release(long readAtNanos, long nowNanos) {
    if (orders.release(nowNanos, out)) {
      selfFencing.suspend();
      scheduler.ordersChanged(false, readAtNanos);
    }
    Plan released = plans.release();
    if (released != null) {
      planArrived(released, nowNanos);
    }
  }

  /** Discards running measurements after a long pause and starts new ones. */
  private void resume(Pause pause, long nowNanos) {
    Duration length = Duration.ofNanos(pause.atLeastNanos());
    out.warn("this beacon was paused for " + Durations.format(length));
    registry.everyMachine(machine -> machine.resume(nowNanos, out));
    probes.reset(nowNanos, out);
    outside.reset(nowNanos, out);
    peers.reset(nowNanos);
    link.reset();
    scheduler.reset();
    unsureSinceNanos = nowNanos;
    // A live migration pauses the machine for longer than self-fencing.after. Its services need not
    // restart if one beat gets through before the lease ends.
    selfFencing.lease().postponeStop(Nanos.after(nowNanos, scheduler.timeoutNanos()));
  }

  private void advance(long nowNanos) {
    scheduler.advance(nowNanos);
    // The store is away. Waiting for it would block a shutdown, or keep a beacon that was paused
    // from restarting a failed service.
    if (scheduler.isFailing() && !scheduler.isInFlight()) {
      shutdown.failed();
      unsureSinceNanos = Nanos.NEVER;
    }
    shutdown.awaitHandover(
        orders, scheduler.hasFailedForAnInterval(nowNanos), moved.toldByNanos(), nowNanos);
    renewByPromises();
    selfFencing.advance(nowNanos, out);
    registry.advance(this::desiredState, nowNanos, out);
    leases.advance(selfFencing, out);
    moved.advance(registry.groups(), orders, nowNanos, out);
    probes.advance(nowNanos, out);
    outside.advance(orders, link.peers(), nowNanos, out);
    peers.skipQuiet(link);
    peers.advance(nowNanos, out);
    plans.advance(nowNanos, out);
    if (!registry.isRetiring()) {
      plans.save(out);
    }
    registry.saveFailureCounts(out);
    if (shutdown.isUnderWay() && registry.isQuiet()) {
      shutdown.quiet(nowNanos);
    }
    status.refresh(
        orders,
        selfFencing,
        shutdown.asksForRelief(),
        shutdown.took(),
        peers.missed(),
        link.report());
    hasUrgentChange = scheduler.isUrgent(status.urgentContent());
    LinkMessage.Mode mode = mode(nowNanos);
    link.mode(mode);
    scheduler.quiet(mode == LinkMessage.Mode.QUIET);
    beat(nowNanos);
    poller.advance(nowNanos, out);
    selfFencing.save(shutdown.isUnderWay(), out);
  }

  private LinkMessage.Mode mode(long nowNanos) {
    if (!status.usesLink() || shutdown.isUnderWay() || selfFencing.isRecovering()) {
      return LinkMessage.Mode.NORMAL;
    }
    // An owner without the store gives its group up. In failsafe the controller would go on
    // trusting its last beat, and never move the group. One lost beat is no failsafe either.
    if (scheduler.isFailing()) {
      return !scheduler.hasFailedForAnInterval(nowNanos)
              || status.urgentContent().needsPlacementAfter(scheduler.reported())
          ? LinkMessage.Mode.NORMAL
          : LinkMessage.Mode.FAILSAFE;
    }
    return link.isHealthy() && status.isPublished()
        ? LinkMessage.Mode.QUIET
        : LinkMessage.Mode.NORMAL;
  }

  private Group.Desired desiredState(String group) {
    Set<Group.Modifier> modifiers = EnumSet.noneOf(Group.Modifier.class);
    if (shutdown.stage() == ShutdownSequence.Stage.CLEARING) {
      modifiers.add(Group.Modifier.EVERYWHERE_DOWN);
    }
    if (unsureSinceNanos != Nanos.NEVER) {
      modifiers.add(Group.Modifier.UNCONFIRMED);
    }
    if (selfFencing.isArmed()) {
      modifiers.add(Group.Modifier.SELF_FENCING);
    }
    Order order = orders.of(group);
    if (moved.lingers(order)) {
      modifiers.add(Group.Modifier.PACKETS_LAG);
    }
    if (order != null && order.epoch() == 0) {
      modifiers.add(Group.Modifier.NEW);
    }
    return new Group.Desired(
        targetState(group), modifiers, order == null ? List.of() : order.stopped());
  }

  private TargetState targetState(String group) {
    if (shutdown.forcesDown(group) || selfFencing.holdsDown(group)) {
      return TargetState.FORCED_DOWN;
    }
    Order order = orders.of(group);
    if (order == null || selfFencing.holdsAsItIs(group)) {
      return TargetState.LEFT_ALONE;
    }
    return switch (order.role()) {
      case ACTIVE -> TargetState.UP;
      case BACKUP -> TargetState.DOWN;
      case LEAVE -> TargetState.LEFT_ALONE;
    };
  }

  private void beat(long nowNanos) {
    switch (shutdown.stage()) {
      case RUNNING, HANDING_OVER, STOPPING -> {
        if (nowNanos >= firstBeatNanos(nowNanos)) {
          publishIfDue(nowNanos);
        }
      }
      case ANNOUNCING -> {
        if (scheduler.isDue(true, nowNanos)) {
          shutdown.attempted(publish(BeatDraft.Kind.LEAVING, nowNanos));
        }
      }
      case CLEARING, GONE -> {}
    }
  }

  private void publishIfDue(long nowNanos) {
    if (scheduler.isDue(hasUrgentChange, nowNanos)) {
      boolean ordinary = scheduler.isIntervalOver(nowNanos);
      boolean triggers = scheduler.takeTrigger(status.urgentContent(), nowNanos);
      publish(triggers ? BeatDraft.Kind.URGENT : BeatDraft.Kind.ORDINARY, nowNanos);
      if (ordinary) {
        peers.accompanyBeat(nowNanos, out);
      }
    }
  }

  private long publish(BeatDraft.Kind kind, long nowNanos) {
    long sequence = scheduler.send(status.urgentContent(), nowNanos);
    link.beatSent(sequence);
    Duration uptime = Duration.ofNanos(nowNanos);
    out.add(new Action.Publish(new BeatDraft(self, sequence, uptime, kind, status.publish())));
    return sequence;
  }

  /** Returns the earliest time for the first beat. */
  private long firstBeatNanos(long nowNanos) {
    long latestNanos = Nanos.after(beganNanos, FIRST_BEAT_WITHIN);
    return nowNanos >= latestNanos || (registry.isInspected() && probes.isMeasured())
        ? beganNanos
        : latestNanos;
  }

  private long nextBeatNanos(long nowNanos) {
    return switch (shutdown.stage()) {
      case RUNNING, HANDING_OVER, STOPPING ->
          Math.max(scheduler.nextWakeNanos(hasUrgentChange), firstBeatNanos(nowNanos));
      case ANNOUNCING -> scheduler.nextWakeNanos(true);
      case CLEARING, GONE -> Nanos.NEVER;
    };
  }

  private long nextDueNanos(long nowNanos) {
    if (shutdown.stage() == ShutdownSequence.Stage.GONE) {
      return Nanos.NEVER;
    }
    long beatNanos =
        Math.min(
            Math.min(nextBeatNanos(nowNanos), poller.nextWakeNanos()), shutdown.nextWakeNanos());

    long watchingNanos =
        Math.min(Math.min(peers.nextWakeNanos(), probes.nextWakeNanos()), plans.nextWakeNanos());
    return Math.min(
        Math.min(beatNanos, Math.min(selfFencing.nextWakeNanos(), moved.nextWakeNanos())),
        Math.min(
            Math.min(watchingNanos, outside.nextWakeNanos()), registry.nextWakeNanos(nowNanos)));
  }
}
