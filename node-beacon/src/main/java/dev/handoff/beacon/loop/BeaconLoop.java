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
import dev.handoff.beacon.loop.message.Status;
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
   * The longest time that the first heartbeat waits for the services to be inspected and the probes
   * to run once. The wait keeps a restarted beacon from reporting state that it has not checked.
   */
  static final Duration MAX_FIRST_BEAT_DELAY = Duration.ofMillis(400);

  private final Identity self;
  private final long startedAtNanos;
  private final Outbox out = new Outbox();
  private final PlanKeeper plans = new PlanKeeper();
  private final AcceptedOrders orders;
  private final ServiceRegistry registry;
  private final PeerWatch peers = new PeerWatch();
  private final PeerLink link = new PeerLink();
  private final OrderPoller poller;
  private final SelfFencingGuard selfFencing;
  private final AddressLeases addressLeases = new AddressLeases();
  private final MovedAddresses movedAddresses = new MovedAddresses();
  private final PauseDetector pauseDetector;
  private final BeatScheduler scheduler;
  private final ShutdownSequence shutdown = new ShutdownSequence();
  private final ProbeSet probes = new ProbeSet();
  private final OutsideChecks outsideChecks = new OutsideChecks();
  private final StatusTracker status;

  /**
   * The time at which the beacon resumed from a long pause, during which its orders may have
   * changed. Reset to {@link Nanos#NEVER} once a later heartbeat is acknowledged or heartbeats
   * fail.
   */
  private long unconfirmedSinceNanos = Nanos.NEVER;

  private long wakeNanos;

  /**
   * The time at which the next scheduled work is due. The pause detector and the peer link may wake
   * the loop earlier.
   */
  private long workDueNanos;

  /** Whether the status has a change that the controller may need to act on. */
  private boolean hasUrgentChange;

  /**
   * Creates a loop whose first wake-up is due immediately.
   *
   * @param savedFailures the content of the last {@link Action.SaveFailureCounts} since the machine
   *     booted, or an empty map after a reboot
   * @param lease the content of the last {@link Action.SaveLease} since the machine booted, or null
   *     after a reboot
   */
  public BeaconLoop(
      Identity self,
      Map<String, FailureRecord> savedFailures,
      @Nullable SavedLease lease,
      long nowNanos) {
    this.self = self;
    this.startedAtNanos = nowNanos;
    orders = new AcceptedOrders(self.boot());
    registry = new ServiceRegistry(savedFailures);
    status = new StatusTracker(plans, registry, probes, outsideChecks);
    selfFencing = new SelfFencingGuard(lease, orders, registry, nowNanos);
    pauseDetector = new PauseDetector(nowNanos);
    scheduler = new BeatScheduler(nowNanos);
    poller = new OrderPoller(scheduler);
    wakeNanos = nowNanos;
    workDueNanos = nowNanos;
  }

  /**
   * Handles all pending events together, so that a result does not time out because it waited in
   * the queue.
   *
   * @param events the pending events, oldest first
   * @return the actions to run, in order
   */
  public List<Action> handle(List<Event> events, long nowNanos) {
    Pause pause = pauseDetector.recordWakeUp(nowNanos);
    registry.onPause(pause);
    boolean paused = pauseDetector.isLongPause(pause);
    if (paused) {
      resumeAfterLongPause(pause, nowNanos);
    }
    // Enforce the lease's expiry before handling the events. If the beacon was paused beyond the
    // expiry, a late heartbeat reply in the queue could otherwise renew the lease, although another
    // node may already run the groups.
    selfFencing.killServicesIfLeaseExpired(nowNanos, out);
    // Skip the full update if only ticks and datagrams arrived and no work is due, because those
    // events rarely change anything. Do not skip it if the self-fencing deadline was postponed. The
    // lease may then be about to expire, so a datagram must renew it immediately.
    boolean canSkipUpdate =
        !paused && !selfFencing.lease().isPostponed() && nowNanos < workDueNanos;
    for (Event event : events) {
      canSkipUpdate &= event instanceof Event.Tick || event instanceof Event.PeerMessage;
      if (shutdown.stage() != ShutdownSequence.Stage.GONE) {
        dispatchEvent(event, nowNanos);
      }
    }
    canSkipUpdate &= !link.advance(nowNanos, out);
    if (!canSkipUpdate && shutdown.stage() != ShutdownSequence.Stage.GONE) {
      advanceAllComponents(nowNanos);
    }
    if (shutdown.stage() == ShutdownSequence.Stage.GONE) {
      link.setMode(LinkMessage.Mode.CLOSING);
    }
    link.sendDatagramsIfDue(nowNanos, out);
    if (!canSkipUpdate && shutdown.stage() == ShutdownSequence.Stage.GONE) {
      out.add(new Action.Exit());
    }
    if (!canSkipUpdate) {
      workDueNanos = nextWorkDueNanos(nowNanos);
    }
    wakeNanos =
        pauseDetector.scheduleWakeUp(Math.min(workDueNanos, link.nextWakeNanos()), nowNanos);
    return out.drainActions();
  }

  /** Returns when the loop needs a {@link Event.Tick} if no other event arrives. */
  public long nextWakeNanos() {
    return wakeNanos;
  }

  /**
   * Renews the node's lease over the peer link. When a peer echoes a datagram, it promises that no
   * other node will start this node's services for one heartbeat timeout. A promise from every peer
   * postpones self-fencing just as an acknowledged heartbeat does.
   */
  private void renewLeaseFromPeerPromises() {
    long sentAtNanos = link.promisedByAllPeersNanos(scheduler.lastReportedContent().link());
    // Do not let the peers renew the lease of a node that has fenced itself. Its groups stay
    // stopped until orders from the store confirm them. With a renewed lease, the node would look
    // like an owner that is still serving clients.
    if (sentAtNanos != 0 && !selfFencing.isRecovering()) {
      selfFencing.lease().renew(sentAtNanos);
      addressLeases.onBeatAcknowledged(sentAtNanos);
    }
  }

  private void dispatchEvent(Event event, long nowNanos) {
    switch (event) {
      case Event.Tick _ -> {}
      case Event.PlanArrived e -> onPlanArrived(e.plan(), nowNanos);
      case Event.PlanUnavailable e -> plans.onPlanUnavailable(e.detail(), nowNanos, out);
      case Event.PlanRefused e -> plans.onPlanRefused(e.version(), e.why(), nowNanos, out);
      case Event.BeatAcknowledged e -> onBeatAcknowledged(e.sequence(), e.orders(), nowNanos);
      case Event.BeatFailed e -> {
        scheduler.onBeatFailed(e.sequence());
        out.warn("heartbeat " + e.sequence() + " failed: " + e.detail());
      }
      case Event.PeersRead e ->
          peers.onPeersRead(e.reading(), e.beats(), scheduler.isFailing(), nowNanos);
      case Event.PeersUnreadable e -> peers.onReadFailed(e.reading());
      case Event.LinkOpened e -> link.onSocketOpened(e.endpoint());
      case Event.PeerMessage e -> {
        if (link.receive(e, nowNanos)) {
          poller.startFastPolling(nowNanos);
        }
      }
      case Event.PeerRefused e -> link.onDatagramRefused(e.node());
      case Event.OrdersPolled e -> poller.onOrdersPolled(e);
      case Event.Noticed e -> status.setCloudNotice(e.notice());
      case Event.OrdersGone _ -> stopManagingServices(nowNanos, nowNanos);
      case Event.Inspected e ->
          registry.forEachService(m -> m.onInspectionResult(e.task(), e.finding(), nowNanos, out));
      case Event.StartEnded e ->
          registry.forEachService(m -> m.onStartFinished(e.task(), e.outcome(), nowNanos, out));
      case Event.StopEnded e ->
          registry.forEachService(m -> m.onStopFinished(e.task(), e.outcome(), nowNanos, out));
      case Event.Monitored e -> {
        registry.forEachService(m -> m.onMonitorResult(e.task(), e.outcome(), nowNanos, out));
        outsideChecks.onMonitorResult(e.task(), e.outcome(), nowNanos);
      }
      case Event.ProcessExited e ->
          registry.forEachService(m -> m.onProcessExited(e.task(), e.detail(), nowNanos, out));
      case Event.WentDown e -> registry.forEachService(m -> m.onReportedDown(e.task()));
      case Event.Restarted e -> registry.forEachService(m -> m.onRestarted(e.task(), nowNanos));
      case Event.Probed e -> probes.onProbeResult(e.task(), e.measurement(), nowNanos, out);
      case Event.ShutdownAsked e -> {
        if (e.keepServices()) {
          shutdown.exitImmediately();
        } else {
          shutdown.start(registry.groups(), orders, nowNanos);
        }
      }
    }
  }

  private void onPlanArrived(Plan plan, long nowNanos) {
    if (!plans.acceptPlan(plan, self, nowNanos, out)) {
      return;
    }
    orders.applyPlanVersion(plan.version(), out);
    registry.applyPlan(plan, nowNanos, out);

    registry.forgiveFailures(orders);
    probes.configure(plan.probes(), nowNanos, out);
    outsideChecks.configure(plan);
    peers.configure(plan.watch(), plan.beat());
    selfFencing.configure(plan, nowNanos);
    addressLeases.configure(registry.groups(), plan.selfFencing(), plan.beat().timeout());
    movedAddresses.configure(plan, nowNanos, out);
    pauseDetector.configure(plan);
    scheduler.configure(plan.beat(), plan.selfFencing());
    poller.configure(plan.beat());
    link.configure(plan.beat(), out);
    // Send a heartbeat now if the previous plan's shorter lease still applies. If the new plan has
    // a longer interval, the next regular heartbeat could come after that lease has expired.
    if (selfFencing.lease().usesPreviousPlanTerms()) {
      scheduler.sendNow();
    }
    // Check the lease's expiry again, because a restarted beacon knows which services to kill only
    // once it has its first plan.
    selfFencing.killServicesIfLeaseExpired(nowNanos, out);
  }

  private void onBeatAcknowledged(long sequence, @Nullable Orders receivedOrders, long nowNanos) {
    UrgentContent previouslyReported = scheduler.lastReportedContent();
    long sentAtNanos = scheduler.onBeatAcknowledged(sequence);
    if (sentAtNanos == Nanos.NEVER) {
      return;
    }
    shutdown.onBeatAcknowledged(sequence);
    selfFencing.onBeatAcknowledged(sentAtNanos);
    addressLeases.onBeatAcknowledged(sentAtNanos);
    link.onBeatAcknowledged(sequence, sentAtNanos, nowNanos);
    // If this heartbeat is likely to cause a handover, make the peers and this node poll for new
    // orders. Otherwise the next owner would read its order only with its next heartbeat.
    if (scheduler.lastReportedContent().expectsOrdersAfter(previouslyReported)
        && link.askPeersToPollOrders()) {
      poller.startFastPolling(nowNanos);
    }
    // After a pause, trust the orders again only if the heartbeat was sent after the pause. The
    // reply to an earlier heartbeat may carry outdated orders, which could restart a service that
    // already runs on a new owner.
    if (unconfirmedSinceNanos <= sentAtNanos) {
      unconfirmedSinceNanos = Nanos.NEVER;
    }
    if (!orders.isStaleReply(receivedOrders, sentAtNanos)) {
      onOrdersArrived(receivedOrders, sentAtNanos, nowNanos);
    }
  }

  private void onOrdersArrived(@Nullable Orders receivedOrders, long sentAtNanos, long nowNanos) {
    poller.onBeatAcknowledged(receivedOrders, sentAtNanos);
    if (receivedOrders == null || receivedOrders.isClusterDestroyed()) {
      link.updatePeers(null, peers, nowNanos, out);
      stopManagingServices(sentAtNanos, nowNanos);
      return;
    }
    // Ignore the peer list in orders from before this node's last reboot. Those peers have not
    // promised to respect the lease of the rebooted node.
    if (receivedOrders.boot().equals(self.boot())) {
      link.updatePeers(receivedOrders, peers, nowNanos, out);
    }
    Stamp previousStamp = orders.stamp();
    if (orders.accept(receivedOrders, plans.version(), nowNanos, out)) {
      plans.setRequiredVersion(receivedOrders.planVersion());
      registry.forgiveFailures(orders);
      if (!Objects.equals(orders.stamp(), previousStamp)) {
        scheduler.onOrdersChanged(receivedOrders.busy(), sentAtNanos);
      }
      selfFencing.releaseConfirmedGroups(sentAtNanos);
    }
  }

  /**
   * Drops the orders and stops managing the services, because the cluster was destroyed or no
   * longer has this node. The services keep running.
   *
   * <p>The operator may delete the state store and remove the package next. No node would take
   * over, so self-fencing or a shutdown would only stop services that the operator meant to keep.
   */
  private void stopManagingServices(long readAtNanos, long nowNanos) {
    if (orders.dropAll(nowNanos, out)) {
      selfFencing.suspend();
      scheduler.onOrdersChanged(false, readAtNanos);
    }
    Plan unmanagedPlan = plans.leaveCluster();
    if (unmanagedPlan != null) {
      onPlanArrived(unmanagedPlan, nowNanos);
    }
  }

  /** Discards running measurements after a long pause and starts new ones. */
  private void resumeAfterLongPause(Pause pause, long nowNanos) {
    Duration length = Duration.ofNanos(pause.atLeastNanos());
    out.warn("this beacon was paused for " + Durations.format(length));
    registry.forEachService(machine -> machine.resumeAfterLongPause(nowNanos, out));
    probes.resetAfterPause(nowNanos, out);
    outsideChecks.resetAfterPause(nowNanos, out);
    peers.resetAfterPause(nowNanos);
    link.resetAfterPause();
    scheduler.resetAfterPause();
    unconfirmedSinceNanos = nowNanos;
    // Postpone self-fencing for long enough to try one heartbeat. For example, a live migration may
    // pause the machine for longer than self-fencing.after. The services need no restart if a
    // heartbeat gets through before the lease expires.
    selfFencing.lease().postponeStop(Nanos.after(nowNanos, scheduler.timeoutNanos()));
  }

  private void advanceAllComponents(long nowNanos) {
    scheduler.advance(nowNanos);
    // Stop waiting for a reply while heartbeats fail. Otherwise an unreachable store would block a
    // shutdown, or keep the beacon from restarting a failed service after a pause.
    if (scheduler.isFailing() && !scheduler.isInFlight()) {
      shutdown.onBeatFailed();
      unconfirmedSinceNanos = Nanos.NEVER;
    }
    shutdown.advanceHandover(
        orders,
        scheduler.hasFailedForAnInterval(nowNanos),
        movedAddresses.resetsSentByNanos(),
        nowNanos);
    renewLeaseFromPeerPromises();
    selfFencing.advance(nowNanos, out);
    registry.advance(this::desiredState, nowNanos, out);
    addressLeases.advance(selfFencing, out);
    movedAddresses.advance(registry.groups(), orders, nowNanos, out);
    probes.advance(nowNanos, out);
    outsideChecks.advance(orders, link.peers(), nowNanos, out);
    peers.excludeQuietPeers(link);
    peers.advance(nowNanos, out);
    plans.advance(nowNanos, out);
    if (!registry.isStoppingRemovedServices()) {
      plans.savePlanIfNew(out);
    }
    registry.saveFailureCounts(out);
    if (shutdown.isUnderWay() && registry.hasFinishedStopping()) {
      shutdown.onServicesStopped(nowNanos);
    }
    status.refresh(
        orders,
        selfFencing,
        shutdown.requestsHandover(),
        shutdown.stopDuration(),
        peers.unreachablePeers(),
        link.report());
    hasUrgentChange = scheduler.isUrgent(status.urgentContent());
    LinkMessage.Mode mode = chooseLinkMode(nowNanos);
    link.setMode(mode);
    scheduler.setQuietMode(mode == LinkMessage.Mode.QUIET);
    sendBeatForShutdownStage(nowNanos);
    poller.advance(nowNanos, out);
    selfFencing.saveLeaseIfChanged(shutdown.isUnderWay(), out);
  }

  private LinkMessage.Mode chooseLinkMode(long nowNanos) {
    if (!status.usesLink() || shutdown.isUnderWay() || selfFencing.isRecovering()) {
      return LinkMessage.Mode.NORMAL;
    }
    // Failsafe mode lets this node keep its groups while it cannot reach the store. Enter that mode
    // only after heartbeats have failed for a whole interval. Stay out of it if a group or probe
    // has changed since the last stored heartbeat. Otherwise the controller would trust that
    // outdated heartbeat, and never move a failed group.
    if (scheduler.isFailing()) {
      return !scheduler.hasFailedForAnInterval(nowNanos)
              || status.urgentContent().hasPlacementChangeSince(scheduler.lastReportedContent())
          ? LinkMessage.Mode.NORMAL
          : LinkMessage.Mode.FAILSAFE;
    }
    return link.isHealthy() && status.isPublished()
        ? LinkMessage.Mode.QUIET
        : LinkMessage.Mode.NORMAL;
  }

  private Group.DesiredState desiredState(String group) {
    Set<Group.Modifier> modifiers = EnumSet.noneOf(Group.Modifier.class);
    if (shutdown.stage() == ShutdownSequence.Stage.CLEARING) {
      modifiers.add(Group.Modifier.EVERYWHERE_DOWN);
    }
    if (unconfirmedSinceNanos != Nanos.NEVER) {
      modifiers.add(Group.Modifier.UNCONFIRMED);
    }
    if (selfFencing.protects(group)) {
      modifiers.add(Group.Modifier.SELF_FENCING);
    }
    Order order = orders.orderFor(group);
    if (movedAddresses.shouldDelayAddressRemoval(order)) {
      modifiers.add(Group.Modifier.PACKETS_LAG);
    }
    if (order != null && order.epoch() == 0) {
      modifiers.add(Group.Modifier.NEW);
    }
    return new Group.DesiredState(
        targetState(group), modifiers, order == null ? List.of() : order.stopped());
  }

  private TargetState targetState(String group) {
    if (shutdown.mustStopGroup(group) || selfFencing.mustKeepStopped(group)) {
      return TargetState.FORCED_DOWN;
    }
    Order order = orders.orderFor(group);
    if (order == null || selfFencing.mustLeaveUnchanged(group)) {
      return TargetState.LEFT_ALONE;
    }
    return switch (order.role()) {
      case ACTIVE -> TargetState.UP;
      case BACKUP -> TargetState.DOWN;
      case LEAVE -> TargetState.LEFT_ALONE;
    };
  }

  private void sendBeatForShutdownStage(long nowNanos) {
    switch (shutdown.stage()) {
      case RUNNING, HANDING_OVER, STOPPING -> {
        if (nowNanos >= earliestFirstBeatNanos(nowNanos)) {
          publishBeatIfDue(nowNanos);
        }
      }
      case ANNOUNCING -> {
        if (scheduler.isDue(true, nowNanos)) {
          shutdown.recordLastBeatAttempt(publishBeat(BeatDraft.Kind.LEAVING, nowNanos));
        }
      }
      case CLEARING, GONE -> {}
    }
  }

  private void publishBeatIfDue(long nowNanos) {
    if (scheduler.isDue(hasUrgentChange, nowNanos)) {
      boolean isIntervalOver = scheduler.isIntervalOver(nowNanos);
      boolean triggersController =
          scheduler.consumeControllerTrigger(status.urgentContent(), nowNanos);
      publishBeat(triggersController ? BeatDraft.Kind.URGENT : BeatDraft.Kind.ORDINARY, nowNanos);
      if (isIntervalOver) {
        peers.startReadWithBeat(nowNanos, out);
      }
    }
  }

  private long publishBeat(BeatDraft.Kind kind, long nowNanos) {
    long sequence = scheduler.recordBeatSent(status.urgentContent(), nowNanos);
    link.onBeatSent(sequence);
    Duration uptime = Duration.ofNanos(nowNanos);
    Status published = status.publish(scheduler.firstFailedBeat(nowNanos), nowNanos);
    out.add(new Action.Publish(new BeatDraft(self, sequence, uptime, kind, published)));
    return sequence;
  }

  /** Returns the earliest time at which the first heartbeat may be sent. */
  private long earliestFirstBeatNanos(long nowNanos) {
    long latestNanos = Nanos.after(startedAtNanos, MAX_FIRST_BEAT_DELAY);
    return nowNanos >= latestNanos
            || (registry.areAllServicesInspected() && probes.haveAllProbesRun())
        ? startedAtNanos
        : latestNanos;
  }

  private long nextBeatNanos(long nowNanos) {
    return switch (shutdown.stage()) {
      case RUNNING, HANDING_OVER, STOPPING ->
          Math.max(scheduler.nextWakeNanos(hasUrgentChange), earliestFirstBeatNanos(nowNanos));
      case ANNOUNCING -> scheduler.nextWakeNanos(true);
      case CLEARING, GONE -> Nanos.NEVER;
    };
  }

  private long nextWorkDueNanos(long nowNanos) {
    if (shutdown.stage() == ShutdownSequence.Stage.GONE) {
      return Nanos.NEVER;
    }
    long beatNanos =
        Math.min(
            Math.min(nextBeatNanos(nowNanos), poller.nextWakeNanos()), shutdown.nextWakeNanos());

    long watchingNanos =
        Math.min(Math.min(peers.nextWakeNanos(), probes.nextWakeNanos()), plans.nextWakeNanos());
    return Math.min(
        Math.min(beatNanos, Math.min(selfFencing.nextWakeNanos(), movedAddresses.nextWakeNanos())),
        Math.min(
            Math.min(watchingNanos, outsideChecks.nextWakeNanos()),
            registry.nextWakeNanos(nowNanos)));
  }
}
