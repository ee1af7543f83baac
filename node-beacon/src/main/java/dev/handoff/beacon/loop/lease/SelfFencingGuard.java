package dev.handoff.beacon.loop.lease;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.service.Group;
import dev.handoff.beacon.loop.service.ServiceMachine;
import dev.handoff.beacon.loop.service.ServiceRegistry;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Order;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fences the node when its {@link Lease} is no longer renewed. The controller may then consider the
 * node dead and move its groups.
 *
 * <p>A group stopped by self-fencing stays down until the controller confirms it. This takes an
 * active order, read with a beat sent after contact has returned,
 *
 * <ul>
 *   <li>with a newer epoch, which means a new decision; or
 *   <li>with the same epoch, at least {@code heartbeat.timeout} after contact returned. The first
 *       reply proves nothing: an evaluation that has just read the old beats may be about to hand
 *       the group over. A later one sees the node alive, and an evaluation takes less than {@code
 *       heartbeat.timeout}.
 * </ul>
 *
 * A backup order also releases the group: only a newer order can activate it. A group that is
 * unmanaged when contact returns is not stopped for this wait, but nothing of it starts.
 */
public final class SelfFencingGuard {

  private final Lease lease;
  private final AcceptedOrders orders;
  private final ServiceRegistry registry;
  private long heartbeatTimeoutNanos;

  /** What this beacon or an earlier one has saved last; null: nothing is saved. */
  private @Nullable SavedLease savedLease;

  /** The services that the saved lease kills at its end. */
  private List<Service> savedServicesToKill = List.of();

  /** Self-fencing has triggered, and contact has not returned. */
  private boolean selfFenced;

  /** When the node was last {@link #selfFenced}. Beats that were sent until then may say so. */
  private long lastSelfFencedNanos = Long.MIN_VALUE;

  /** Self-fencing has triggered, and contact has not lasted for {@code heartbeat.timeout} since. */
  private boolean awaitsStableContact;

  private boolean rebooting;

  /** The end of the lease at which services were last killed. */
  private long enforcedLeaseEndNanos = Nanos.NEVER;

  /** No controller manages this node, so none can mistake it for dead. */
  private boolean suspended;

  /** Groups that are held down, with the epoch that they had. */
  private final Map<String, Long> heldGroupEpochs = new HashMap<>();

  /**
   * The held groups that are only kept from starting, because self-fencing has not stopped them.
   */
  private final Set<String> groupsLeftRunning = new HashSet<>();

  private long heldSinceNanos;

  /** Send time of the first beat acknowledged since the groups are held. */
  private long contactRestoredNanos = Nanos.NEVER;

  public SelfFencingGuard(
      @Nullable SavedLease savedLease,
      AcceptedOrders orders,
      ServiceRegistry registry,
      long nowNanos) {
    this.lease = new Lease(savedLease, nowNanos);
    this.savedLease = savedLease;
    this.orders = orders;
    this.registry = registry;
    heldSinceNanos = nowNanos;
    if (savedLease != null) {
      heldGroupEpochs.putAll(savedLease.held());
    }
  }

  public Lease lease() {
    return lease;
  }

  public void configure(Plan plan, long nowNanos) {
    lease.configure(plan, nowNanos);
    heartbeatTimeoutNanos = Nanos.of(plan.beat().timeout());
  }

  /** Records the acknowledgement of a beat sent at this time. */
  public void onBeatAcknowledged(long sentAtNanos) {
    lease.onBeatAcknowledged(sentAtNanos);
    if (sentAtNanos >= heldSinceNanos && contactRestoredNanos == Nanos.NEVER) {
      contactRestoredNanos = sentAtNanos;
    }
  }

  /** Disables self-fencing until new orders arrive: the controller has forgotten this node. */
  public void suspend() {
    suspended = true;
  }

  /** Releases groups confirmed by the orders read with a beat sent at this time. */
  public void releaseConfirmedGroups(long sentAtNanos) {
    suspended = false;
    // A beat that says "cut off" lets the controller give the groups to another node, so the reply
    // to that beat must start nothing.
    if (lease.hasPlan()
        && sentAtNanos >= contactRestoredNanos
        && sentAtNanos > lastSelfFencedNanos) {
      heldGroupEpochs
          .entrySet()
          .removeIf(e -> isConfirmedByController(e.getKey(), e.getValue(), sentAtNanos));
    }
  }

  /** Kills what still runs if the lease has ended. */
  public void killServicesIfLeaseExpired(long nowNanos, Outbox out) {
    if (!isEnabled() || nowNanos < lease.endNanos() || enforcedLeaseEndNanos == lease.endNanos()) {
      return;
    }
    enforcedLeaseEndNanos = lease.endNanos();
    advance(nowNanos, out);
    List<ServiceMachine> killed =
        possiblyRunningServices().stream().filter(ServiceMachine::canBeKilled).toList();
    if (!killed.isEmpty()) {
      List<Service> services = killed.stream().map(ServiceMachine::spec).toList();
      String reason =
          "self-fencing had not stopped it within the heartbeat.timeout of "
              + Durations.format(Duration.ofNanos(heartbeatTimeoutNanos));
      services.forEach(
          service -> registry.kills().recordKill(service.name(), reason, nowNanos, out));
      out.add(new Action.KillServices(services));
      killed.forEach(machine -> machine.onKilledAtLeaseExpiry(nowNanos, out));
    }
  }

  /** Triggers self-fencing when its time has come, and ends it when contact has returned. */
  public void advance(long nowNanos, Outbox out) {
    updateSelfFencingState(nowNanos, out);
    if (selfFenced) {
      lastSelfFencedNanos = nowNanos;
      awaitsStableContact = true;
      currentEpochsByGroup().forEach(heldGroupEpochs::putIfAbsent);
    } else if (contactRestoredNanos != Nanos.NEVER
        && nowNanos - contactRestoredNanos >= heartbeatTimeoutNanos) {
      awaitsStableContact = false;
    }
  }

  /** Returns the state that a beat reports; null: the node is not self-fenced. */
  public @Nullable SelfFencingState report() {
    if (selfFenced) {
      return SelfFencingState.CUT_OFF;
    }
    return awaitsStableContact ? SelfFencingState.RECOVERING : null;
  }

  private void updateSelfFencingState(long nowNanos, Outbox out) {
    if (nowNanos < lease.stopAtNanos()) {
      selfFenced &= contactRestoredNanos == Nanos.NEVER;
      leaveUnmanagedGroupsRunning();
      return;
    }
    groupsLeftRunning.clear();
    // Contact returns and is lost again before the groups are confirmed. The wait starts over.
    contactRestoredNanos = Nanos.NEVER;
    if (!isEnabled()) {
      return;
    }
    if (!selfFenced) {
      selfFenced = true;
      rebooting = false;
      heldSinceNanos = nowNanos;
      heldGroupEpochs.putAll(currentEpochsByGroup());
      // A beacon that was stopped with nothing running finds an old lease. That is no fault.
      if (orders.hasEverReadOrders() || savedLease == null || !savedLease.running().isEmpty()) {
        out.error(
            "no heartbeat was acknowledged for too long: this node is cut off, and stops its active groups");
      }
    }
    if (lease.action() == SelfFencing.Action.REBOOT && !rebooting && needsReboot()) {
      rebooting = true;
      String reason = "this node is cut off while a service runs";
      out.error(reason + ", and reboots");
      out.add(new Action.Reboot(reason));
    }
  }

  /**
   * An operator works on the beacon during maintenance, and ends that as soon as the beacon is
   * back. The services have run throughout, and must not stop to await a confirmation.
   */
  private void leaveUnmanagedGroupsRunning() {
    groupsLeftRunning.retainAll(heldGroupEpochs.keySet());
    for (Group group : registry.groups()) {
      if (heldGroupEpochs.containsKey(group.spec().name()) && !group.spec().isManaged()) {
        groupsLeftRunning.add(group.spec().name());
      }
    }
  }

  /**
   * The store is down, and every node would reboot again and again. So a node reboots only if it
   * was in contact during this boot, and finds something that is not down.
   */
  private boolean needsReboot() {
    return hasReachedStoreSinceBoot()
        && registry.exclusiveServices().stream().anyMatch(m -> m.isInspected() && !m.isDown());
  }

  private boolean hasReachedStoreSinceBoot() {
    return savedLease != null || orders.hasEverReadOrders();
  }

  /**
   * Saves the lease if it has changed. Call it last in a step: the action goes before the others,
   * so that no service starts before the lease names it.
   *
   * @param isShuttingDown the node says goodbye, which lets the controller move its groups at once.
   *     So a beacon that starts again must not trust the first order that it reads
   */
  public void saveLeaseIfChanged(boolean isShuttingDown, Outbox out) {
    if (!lease.hasPlan()) {
      return; // This beacon does not know what runs. The saved lease stays in force.
    }
    SavedLease next = null;
    List<Service> kills = new ArrayList<>();
    if (isEnabled() && hasReachedStoreSinceBoot()) {
      List<String> running = new ArrayList<>();
      for (ServiceMachine machine : possiblyRunningServices()) {
        running.add(machine.spec().name());
        if (machine.canBeKilled()) {
          kills.add(machine.spec());
        }
      }
      Map<String, Long> epochs = currentEpochsByGroup();
      next =
          new SavedLease(
              lease.stopAtNanos(),
              lease.endNanos(),
              lease.isPostponed(),
              epochs,
              isShuttingDown ? epochs : heldGroupEpochs,
              running);
    }
    if (!Objects.equals(next, savedLease) || !kills.equals(savedServicesToKill)) {
      savedLease = next;
      savedServicesToKill = kills;
      out.addFirst(new Action.SaveLease(next, kills));
    }
  }

  /** Returns the services that an earlier beacon has left running, while this one has no plan. */
  public List<String> inheritedServices() {
    return savedLease == null || lease.hasPlan() ? List.of() : savedLease.running();
  }

  /** Until a restarted beacon has inspected a service, the saved lease tells whether it may run. */
  private List<ServiceMachine> possiblyRunningServices() {
    List<ServiceMachine> found = new ArrayList<>();
    for (ServiceMachine machine : registry.allServices()) {
      boolean isInSavedLease =
          savedLease != null && savedLease.running().contains(machine.spec().name());
      // The node reads the plan of a maintenance, and is cut off before it can report that. When
      // the maintenance ends, the controller still believes that the lease ends the service.
      boolean isCoveredByLease =
          registry.exclusiveServices().contains(machine)
              || (isInSavedLease && !lease.isPlanReported());
      if (isCoveredByLease && (machine.isInspected() ? !machine.isDown() : isInSavedLease)) {
        found.add(machine);
      }
    }
    return found;
  }

  /**
   * A restarted beacon is cut off, and so has no orders. Without the saved epochs, the old order
   * would look like a new decision when contact returns.
   */
  private Map<String, Long> currentEpochsByGroup() {
    Map<String, Long> epochs = new HashMap<>();
    for (Group group : registry.groups()) {
      String name = group.spec().name();
      Order order = orders.orderFor(name);
      long savedEpoch = savedLease == null ? 0 : savedLease.epochs().getOrDefault(name, 0L);
      epochs.put(name, order == null ? savedEpoch : order.epoch());
    }
    return epochs;
  }

  /** Whether self-fencing has triggered, and the controller has not yet confirmed every group. */
  public boolean isRecovering() {
    return selfFenced
        || (!heldGroupEpochs.isEmpty()
            && heldGroupEpochs.keySet().stream().anyMatch(group -> orders.orderFor(group) != null));
  }

  public boolean mustKeepStopped(String group) {
    return heldGroupEpochs.containsKey(group) && !groupsLeftRunning.contains(group);
  }

  /** Whether the group may keep running, but must not start before it is confirmed. */
  public boolean mustLeaveUnchanged(String group) {
    return heldGroupEpochs.containsKey(group) && groupsLeftRunning.contains(group);
  }

  /** Returns when the node must stop or kill its services; NEVER if neither is left to do. */
  public long nextWakeNanos() {
    if (!isEnabled() || enforcedLeaseEndNanos == lease.endNanos()) {
      return Nanos.NEVER;
    }
    return selfFenced ? lease.endNanos() : lease.stopAtNanos();
  }

  /** Returns whether self-fencing is enabled. */
  public boolean isEnabled() {
    return !suspended && lease.action() != SelfFencing.Action.IGNORE;
  }

  private boolean isConfirmedByController(String group, long epochAtSelfFencing, long sentAtNanos) {
    Order order = orders.orderFor(group);
    if (order == null) {
      return false;
    }
    return order.role() == Role.BACKUP
        || order.epoch() > epochAtSelfFencing
        || sentAtNanos - contactRestoredNanos >= heartbeatTimeoutNanos;
  }
}
