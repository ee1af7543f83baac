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
 * Self-fences the node when its {@link Lease} is no longer renewed, because the controller may then
 * consider the node dead and move its groups.
 *
 * <p>A group that self-fencing has stopped is <em>held</em>: it stays down until the controller
 * confirms that the node still owns it. The confirmation is an active order in the reply to a
 * heartbeat that was sent after contact with the store returned. The order must meet one of these
 * conditions:
 *
 * <ul>
 *   <li>It has a newer epoch, which means that the controller has made a new decision.
 *   <li>It has the same epoch, and contact returned at least {@code heartbeat.timeout} ago. An
 *       earlier reply proves nothing, because an evaluation that has just read the old heartbeats
 *       may be about to move the group. An evaluation takes less than {@code heartbeat.timeout},
 *       and any later evaluation sees that the node is alive.
 * </ul>
 *
 * <p>A backup order also ends the hold, because only a newer order can activate the group again. If
 * a group is unmanaged when contact returns, its exclusive services are neither stopped nor started
 * during the wait.
 */
public final class SelfFencingGuard {

  private final Lease lease;
  private final AcceptedOrders orders;
  private final ServiceRegistry registry;
  private long heartbeatTimeoutNanos;

  /**
   * The lease that this beacon process or a previous one saved last, or null if no lease is saved.
   */
  private @Nullable SavedLease savedLease;

  /** The services that will be killed when the saved lease expires. */
  private List<Service> savedServicesToKill = List.of();

  /** Whether self-fencing has triggered, and contact with the store has not returned since. */
  private boolean selfFenced;

  /**
   * The last time at which {@link #selfFenced} was true. Heartbeats that were sent up to this time
   * may report the node as cut off.
   */
  private long lastSelfFencedNanos = Long.MIN_VALUE;

  /**
   * Whether self-fencing has triggered, and contact with the store has not yet been back for a
   * whole {@code heartbeat.timeout}.
   */
  private boolean awaitsStableContact;

  private boolean rebooting;

  /**
   * The lease expiry time for which services were last killed, so that each expiry is enforced only
   * once.
   */
  private long enforcedLeaseEndNanos = Nanos.NEVER;

  /**
   * Whether self-fencing is suspended because no controller manages this node, so that no
   * controller can mistake it for dead.
   */
  private boolean suspended;

  /**
   * The groups that must not start until the controller confirms them, each with the epoch that it
   * had when the node fenced itself.
   */
  private final Map<String, Long> heldGroupEpochs = new HashMap<>();

  /**
   * The groups that await the controller's confirmation but may keep running, because they were
   * unmanaged and self-fencing did not stop them.
   */
  private final Set<String> groupsLeftRunning = new HashSet<>();

  private long heldSinceNanos;

  /**
   * The send time of the first heartbeat that was acknowledged after self-fencing or the beacon's
   * start, or {@link Nanos#NEVER} if there is none yet.
   */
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

  /**
   * Renews the lease from the send time of an acknowledged heartbeat, and records when contact with
   * the store returned.
   */
  public void onBeatAcknowledged(long sentAtNanos) {
    lease.onBeatAcknowledged(sentAtNanos);
    if (sentAtNanos >= heldSinceNanos && contactRestoredNanos == Nanos.NEVER) {
      contactRestoredNanos = sentAtNanos;
    }
  }

  /**
   * Disables self-fencing until new orders arrive. Call this method when the controller no longer
   * manages this node.
   */
  public void suspend() {
    suspended = true;
  }

  /**
   * Allows self-fenced groups to start again if the current orders confirm them. Also ends a
   * {@linkplain #suspend suspension} of self-fencing.
   *
   * @param sentAtNanos the send time of the heartbeat whose reply brought the orders
   */
  public void releaseConfirmedGroups(long sentAtNanos) {
    suspended = false;
    // Ignore the reply to a heartbeat that was sent while the node was self-fenced. That heartbeat
    // reports "cut off", so the controller may be about to give the groups to another node.
    if (lease.hasPlan()
        && sentAtNanos >= contactRestoredNanos
        && sentAtNanos > lastSelfFencedNanos) {
      heldGroupEpochs
          .entrySet()
          .removeIf(e -> isConfirmedByController(e.getKey(), e.getValue(), sentAtNanos));
    }
  }

  /**
   * Kills the processes of the exclusive services that may still be running, if the lease has
   * expired.
   */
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

  /**
   * Starts self-fencing if the lease was not renewed in time, and ends self-fencing when contact
   * with the store has returned.
   */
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

  /**
   * Returns the self-fencing state for the next heartbeat, or null if the node is neither
   * self-fenced nor recovering from self-fencing.
   */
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
    // Forget when contact with the store returned, because it is lost again. Self-fenced groups
    // must then wait a full heartbeat timeout after the next contact.
    contactRestoredNanos = Nanos.NEVER;
    if (!isEnabled()) {
      return;
    }
    if (!selfFenced) {
      selfFenced = true;
      rebooting = false;
      heldSinceNanos = nowNanos;
      heldGroupEpochs.putAll(currentEpochsByGroup());
      // Skip the error if the beacon has just restarted with an expired lease that lists no running
      // services, because that situation is normal.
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
   * Lets unmanaged groups keep running while they wait for the controller's confirmation.
   *
   * <p>For example, an operator stops the beacon during maintenance, and ends the maintenance as
   * soon as the beacon is back. The services have run throughout, and must not be stopped now.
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
   * Returns whether self-fencing has to reboot the node. That is the case only if the node has
   * reached the store since it booted, and an exclusive service is not down. Otherwise every node
   * would reboot repeatedly during an outage of the store.
   */
  private boolean needsReboot() {
    return hasReachedStoreSinceBoot()
        && registry.selfFencedServices().stream().anyMatch(m -> m.isInspected() && !m.isDown());
  }

  private boolean hasReachedStoreSinceBoot() {
    return savedLease != null || orders.hasEverReadOrders();
  }

  /**
   * Saves the lease if it has changed. Call this method last in an iteration of the loop. The save
   * is queued before all other actions, so that no service starts before the saved lease lists it.
   *
   * @param isShuttingDown whether the node is shutting down, which lets the controller move its
   *     groups immediately. All groups are then saved as unconfirmed, so that a restarted beacon
   *     does not trust the first order that it reads
   */
  public void saveLeaseIfChanged(boolean isShuttingDown, Outbox out) {
    if (!lease.hasPlan()) {
      // Keep the saved lease, because a beacon without a plan does not know which services run.
      return;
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

  /**
   * Returns the services that a previous beacon process left running, or an empty list once this
   * beacon has a plan.
   */
  public List<String> inheritedServices() {
    return savedLease == null || lease.hasPlan() ? List.of() : savedLease.running();
  }

  /**
   * Returns the services that the lease covers and that may be running. For a service that a
   * restarted beacon has not inspected yet, the answer comes from the saved lease.
   */
  private List<ServiceMachine> possiblyRunningServices() {
    List<ServiceMachine> found = new ArrayList<>();
    for (ServiceMachine machine : registry.allServices()) {
      boolean isInSavedLease =
          savedLease != null && savedLease.running().contains(machine.spec().name());
      // If a new plan exempts a service from self-fencing, as maintenance mode does, wait until the
      // store has acknowledged a heartbeat with that plan. Until then, the controller still relies
      // on the lease's expiry to stop the service.
      boolean isCoveredByLease =
          registry.selfFencedServices().contains(machine)
              || (isInSavedLease && !lease.isPlanReported());
      if (isCoveredByLease && (machine.isInspected() ? !machine.isDown() : isInSavedLease)) {
        found.add(machine);
      }
    }
    return found;
  }

  /**
   * Returns the epoch of each group's order, or the epoch from the saved lease if the group has no
   * order.
   *
   * <p>A restarted beacon has no orders while it is cut off. Without the saved epochs, it would
   * mistake the old order for a new decision when contact returns.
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

  /**
   * Returns whether self-fencing has triggered, and the controller has not yet confirmed every
   * group.
   */
  public boolean isRecovering() {
    return selfFenced
        || (!heldGroupEpochs.isEmpty()
            && heldGroupEpochs.keySet().stream().anyMatch(group -> orders.orderFor(group) != null));
  }

  public boolean mustKeepStopped(String group) {
    return isHeld(group) && !groupsLeftRunning.contains(group);
  }

  /**
   * Returns whether a group awaits the controller's confirmation. An exempt group does not, but its
   * epoch is kept too, in case the next plan gives it an exclusive service.
   */
  private boolean isHeld(String group) {
    return heldGroupEpochs.containsKey(group) && !registry.isExemptFromSelfFencing(group);
  }

  /**
   * Returns whether the group may keep running, but must not start any exclusive service until the
   * controller confirms that this node owns it.
   */
  public boolean mustLeaveUnchanged(String group) {
    return isHeld(group) && groupsLeftRunning.contains(group);
  }

  /**
   * Returns the time at which the node must next stop or kill its services, or {@link Nanos#NEVER}
   * if self-fencing is disabled or has already killed them.
   */
  public long nextWakeNanos() {
    if (!isEnabled() || enforcedLeaseEndNanos == lease.endNanos()) {
      return Nanos.NEVER;
    }
    return selfFenced ? lease.endNanos() : lease.stopAtNanos();
  }

  /** Returns whether self-fencing is enabled, and stops this group. */
  public boolean protects(String group) {
    return isEnabled() && !registry.isExemptFromSelfFencing(group);
  }

  private boolean isEnabled() {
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
