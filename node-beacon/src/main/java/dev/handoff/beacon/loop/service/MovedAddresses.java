package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to close the TCP connections of an address that has moved. The previous owner closes
 * the connections and passes their TCP resets to the new owner, which relays the resets to the
 * clients.
 *
 * <p>Connections are closed only when an order names the new owner. If this node merely loses an
 * address for a while, the address may return, and its connections then continue.
 */
public final class MovedAddresses {

  /**
   * How long packets may still arrive at this node after the cloud reports that the address points
   * to another node.
   */
  public static final Duration PACKET_LAG = Duration.ofSeconds(3);

  /**
   * How long the previous owner needs to pass a TCP reset, and then an empty ACK, to the new owner
   * for each connection.
   */
  private static final Duration RESET_DELIVERY_TIME = Duration.ofSeconds(2);

  /** How long the previous owner keeps resending the TCP resets and empty ACKs to the new owner. */
  public static final Duration RESET_RESEND_PERIOD = Duration.ofSeconds(10);

  /**
   * How long after a takeover the new owner relays the previous owner's TCP resets to the clients.
   */
  static final Duration RELAY_PERIOD = Duration.ofSeconds(30);

  /**
   * The groups whose addresses stay on the interface for {@link #PACKET_LAG} after a move, so that
   * late packets are still served.
   */
  private Set<String> groupsWithDelayedRemoval = Set.of();

  private final Map<String, GroupState> statesByGroup = new TreeMap<>();
  private Set<Address> relayedAddresses = Set.of();
  private long resetsSentByNanos;
  private long wakeNanos = Nanos.NEVER;

  /**
   * This node's role in one group, and its progress in closing the group's connections after a
   * move.
   */
  private static final class GroupState {

    /**
     * The role in the newest order that made this node active or a backup, or null if there has
     * been no such order.
     */
    @Nullable Role role;

    /**
     * Whether this node has owned the group, and has not yet started to close the group's
     * connections.
     */
    boolean hasConnections;

    long relaysUntilNanos;

    /** The numbers of the tasks that are closing the group's connections. */
    final List<Long> closingTasks = new ArrayList<>();

    @Nullable String newOwner;
    long closingUntilNanos;

    /**
     * Cancels the tasks that close the group's connections. If they were unfinished, the
     * connections are closed the next time an order names another node as the new owner.
     */
    void cancelClosingConnections(long nowNanos, Outbox out) {
      if (nowNanos < closingUntilNanos) {
        closingTasks.forEach(task -> out.add(new Action.Abandon(task)));
        hasConnections = true;
      }
      closingTasks.clear();
      newOwner = null;
      closingUntilNanos = 0;
    }
  }

  /**
   * Determines from a new plan which groups may keep their addresses briefly after a move, and
   * forgets the groups that the plan no longer has.
   */
  public void configure(Plan plan, long nowNanos, Outbox out) {
    groupsWithDelayedRemoval =
        plan.groups().stream()
            .filter(group -> mayKeepAddressesAfterMove(group, plan))
            .map(GroupSpec::name)
            .collect(Collectors.toSet());
    for (String name : List.copyOf(statesByGroup.keySet())) {
      // Stop closing the connections of a group that has left the plan. If the group was only
      // renamed, its address may return to this node under the new name.
      if (plan.groups().stream().noneMatch(group -> group.name().equals(name))) {
        Objects.requireNonNull(statesByGroup.remove(name)).cancelClosingConnections(nowNanos, out);
      }
    }
  }

  /**
   * Returns whether a group's addresses may stay on the interface for a few seconds after a move.
   * They may not in these cases:
   *
   * <ul>
   *   <li>The group has an exclusive program, which has stopped by then and could not answer.
   *   <li>Self-fencing protects the group, which guarantees that no two nodes have the address.
   *   <li>The group follows a database's primary, and the previous primary must not accept another
   *       write.
   * </ul>
   */
  private static boolean mayKeepAddressesAfterMove(GroupSpec group, Plan plan) {
    return !group.hasExclusiveProgram()
        && (plan.selfFencing().action() == SelfFencing.Action.IGNORE
            || !group.needsFencing(plan.probes()))
        && plan.probes().stream()
            .noneMatch(
                p -> p instanceof Probe.Primary primary && primary.group().equals(group.name()));
  }

  /**
   * Returns whether stopping a group for this order should leave its addresses on the interface for
   * {@link #PACKET_LAG}, to serve late packets.
   */
  public boolean shouldDelayAddressRemoval(@Nullable Order order) {
    GroupState state = order == null ? null : statesByGroup.get(order.group());
    return order != null
        && order.movedTo() != null
        && groupsWithDelayedRemoval.contains(order.group())
        && state != null
        && state.hasConnections;
  }

  /**
   * Starts closing the connections of the groups that have moved away, and updates the addresses
   * for which this node relays TCP resets.
   */
  public void advance(List<Group> groups, AcceptedOrders orders, long nowNanos, Outbox out) {
    Set<Address> addressesToRelay = new HashSet<>();
    wakeNanos = Nanos.NEVER;
    for (Group group : groups) {
      Order order = orders.orderFor(group.spec().name());
      GroupState state = statesByGroup.computeIfAbsent(group.spec().name(), _ -> new GroupState());
      String movedTo = order == null ? null : order.movedTo();
      if (order != null && order.role() != Role.LEAVE) {
        recordOrderedRole(order.role(), state, nowNanos);
      }
      // Stop closing connections if the group has moved again. If it has come back to this node,
      // new connections to its address are valid and must stay open.
      if (!Objects.equals(movedTo, state.newOwner)) {
        state.cancelClosingConnections(nowNanos, out);
      }
      if (movedTo != null && state.hasConnections && group.progress() == Progress.BACKUP) {
        state.hasConnections = false;
        closeConnections(group.spec(), movedTo, state, nowNanos, out);
      }
      if (nowNanos < state.relaysUntilNanos) {
        addressesToRelay.addAll(group.spec().addresses());
        wakeNanos = Math.min(wakeNanos, state.relaysUntilNanos);
      }
    }
    if (!addressesToRelay.equals(relayedAddresses)) {
      relayedAddresses = addressesToRelay;
      out.add(new Action.RelayResets(addressesToRelay));
    }
  }

  private static void recordOrderedRole(Role role, GroupState state, long nowNanos) {
    if (role == Role.BACKUP) {
      state.relaysUntilNanos = 0;
    } else if (state.role == Role.BACKUP) {
      state.relaysUntilNanos = Nanos.after(nowNanos, RELAY_PERIOD);
    }
    state.hasConnections |= role == Role.ACTIVE;
    state.role = role;
  }

  private void closeConnections(
      GroupSpec group, String newOwner, GroupState state, long nowNanos, Outbox out) {
    List<String> units = new ArrayList<>();
    for (Service service : group.services()) {
      if (service.kind() instanceof ServiceType.Systemd systemd) {
        units.add(systemd.unit());
      }
    }
    for (Address address : group.addresses()) {
      if (hasIdentifiableConnections(address, group, units)) {
        // If this node still has the address, wait until packets stop arriving before closing the
        // connections. Otherwise a client could reconnect to this node, and its new connection
        // would hang.
        boolean isAddressRemoved =
            address.interfaceService().filter(group.controlledServices()::contains).isPresent()
                && !groupsWithDelayedRemoval.contains(group.name());
        Duration delay = isAddressRemoved ? Duration.ZERO : PACKET_LAG;
        long task = out.nextTask();
        state.closingTasks.add(task);
        state.newOwner = newOwner;
        state.closingUntilNanos = Nanos.after(nowNanos, PACKET_LAG.plus(RESET_RESEND_PERIOD));
        out.add(new Action.EndConnections(task, address, units, newOwner, delay));
        resetsSentByNanos =
            Math.max(resetsSentByNanos, Nanos.after(nowNanos, delay.plus(RESET_DELIVERY_TIME)));
      }
    }
  }

  /**
   * Returns whether an address has local TCP connections that can be distinguished from all others.
   * A gateway's route has none, because its connections only pass through. An Elastic IP that maps
   * to a private IP of the group has none either, because its connections belong to that private
   * IP.
   */
  private static boolean hasIdentifiableConnections(
      Address address, GroupSpec group, List<String> units) {
    return switch (address) {
      case Address.PrivateIp _ -> true;
      case Address.Route route -> route.loopback();
      case Address.PublicIp ip -> ip.privateIp() != null || !units.isEmpty();
      case Address.ElasticIp ip ->
          !units.isEmpty()
              && group.addresses().stream()
                  .noneMatch(
                      a -> a instanceof Address.PrivateIp p && p.address().equals(ip.privateIp()));
    };
  }

  /**
   * Returns the time until which this node must stay up so that the clients of moved addresses get
   * their TCP resets. The time is in the past if no resets are pending.
   */
  public long resetsSentByNanos() {
    return resetsSentByNanos;
  }

  public long nextWakeNanos() {
    return wakeNanos;
  }
}
