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
 * Decides what becomes of the TCP connections of an address that has moved. The former owner ends
 * them, and the new one tells their clients.
 *
 * <p>Only an order that names the new owner ends connections. An address that this node merely
 * lacks for a while may return, and its connections then go on.
 */
public final class MovedAddresses {

  /** How long packets may still arrive after the cloud has shown an address at another node. */
  public static final Duration PACKET_LAG = Duration.ofSeconds(3);

  /** How long the former owner needs to hand over a reset, and then an empty ACK, for each. */
  private static final Duration RESET_DELIVERY_TIME = Duration.ofSeconds(2);

  /** How long the former owner repeats that. */
  public static final Duration RESET_RESEND_PERIOD = Duration.ofSeconds(10);

  /** How long after a takeover a node sends what the former owner hands over. */
  static final Duration RELAY_PERIOD = Duration.ofSeconds(30);

  /** The groups whose addresses stay on the interface while packets lag. */
  private Set<String> groupsWithDelayedRemoval = Set.of();

  private final Map<String, GroupState> statesByGroup = new TreeMap<>();
  private Set<Address> relayedAddresses = Set.of();
  private long resetsSentByNanos;
  private long wakeNanos = Nanos.NEVER;

  /** What this beacon has seen of one group. */
  private static final class GroupState {

    /** The newest order to run the group or to be a backup; null: there was none. */
    @Nullable Role role;

    /** Whether the node has had the group, and has not begun to end its connections. */
    boolean hasConnections;

    long relaysUntilNanos;

    /** The tasks that end connections, the owner that they hand the resets to, and their end. */
    final List<Long> closingTasks = new ArrayList<>();

    @Nullable String newOwner;
    long closingUntilNanos;

    /** Abandons the tasks. What they had yet to do is done once the group has settled elsewhere. */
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

  /** Applies a plan. */
  public void configure(Plan plan, long nowNanos, Outbox out) {
    groupsWithDelayedRemoval =
        plan.groups().stream()
            .filter(group -> mayKeepAddressesAfterMove(group, plan))
            .map(GroupSpec::name)
            .collect(Collectors.toSet());
    for (String name : List.copyOf(statesByGroup.keySet())) {
      // The address of a group that was renamed may come back under the new name.
      if (plan.groups().stream().noneMatch(group -> group.name().equals(name))) {
        Objects.requireNonNull(statesByGroup.remove(name)).cancelClosingConnections(nowNanos, out);
      }
    }
  }

  /**
   * A former primary must not take one more write, and self-fencing promises that no two nodes have
   * the address. Behind an exclusive program that has stopped, nothing would answer.
   */
  private static boolean mayKeepAddressesAfterMove(GroupSpec group, Plan plan) {
    return !group.hasExclusiveProgram()
        && plan.selfFencing().action() == SelfFencing.Action.IGNORE
        && plan.probes().stream()
            .noneMatch(
                p -> p instanceof Probe.Primary primary && primary.group().equals(group.name()));
  }

  /** Returns whether a stop under this order leaves the addresses there while packets lag. */
  public boolean shouldDelayAddressRemoval(@Nullable Order order) {
    GroupState state = order == null ? null : statesByGroup.get(order.group());
    return order != null
        && order.movedTo() != null
        && groupsWithDelayedRemoval.contains(order.group())
        && state != null
        && state.hasConnections;
  }

  /** Takes all steps that are possible now. */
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
      // The group moves again. If it comes back, the next connections to its address are good ones.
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
        // While this node has the address and packets still come, a client would connect again,
        // and hang here.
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
   * Returns whether an address has connections that can be told from all others. Those of a gateway
   * only pass through. A public address on a private IP of the group has the connections of that.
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

  /** Returns until when this node is needed to tell clients; in the past if it is not. */
  public long resetsSentByNanos() {
    return resetsSentByNanos;
  }

  public long nextWakeNanos() {
    return wakeNanos;
  }
}
