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
  private static final Duration TELLING = Duration.ofSeconds(2);

  /** How long the former owner repeats that. */
  public static final Duration REPEATING = Duration.ofSeconds(10);

  /** How long after a takeover a node sends what the former owner hands over. */
  static final Duration RELAY_PERIOD = Duration.ofSeconds(30);

  /** The groups whose addresses stay on the interface while packets lag. */
  private Set<String> lingering = Set.of();

  private final Map<String, Tenure> tenures = new TreeMap<>();
  private Set<Address> relayed = Set.of();
  private long toldByNanos;
  private long wakeNanos = Nanos.NEVER;

  /** What this beacon has seen of one group. */
  private static final class Tenure {

    /** The newest order to run the group or to be a backup; null: there was none. */
    @Nullable Role role;

    /** Whether the node has had the group, and has not begun to end its connections. */
    boolean hasConnections;

    long relaysUntilNanos;

    /** The tasks that end connections, the owner that they hand the resets to, and their end. */
    final List<Long> tasks = new ArrayList<>();

    @Nullable String endsFor;
    long endsUntilNanos;

    /** Abandons the tasks. What they had yet to do is done once the group has settled elsewhere. */
    void callOff(long nowNanos, Outbox out) {
      if (nowNanos < endsUntilNanos) {
        tasks.forEach(task -> out.add(new Action.Abandon(task)));
        hasConnections = true;
      }
      tasks.clear();
      endsFor = null;
      endsUntilNanos = 0;
    }
  }

  /** Applies a plan. */
  public void configure(Plan plan, long nowNanos, Outbox out) {
    lingering =
        plan.groups().stream()
            .filter(group -> mayLinger(group, plan))
            .map(GroupSpec::name)
            .collect(Collectors.toSet());
    for (String name : List.copyOf(tenures.keySet())) {
      // The address of a group that was renamed may come back under the new name.
      if (plan.groups().stream().noneMatch(group -> group.name().equals(name))) {
        Objects.requireNonNull(tenures.remove(name)).callOff(nowNanos, out);
      }
    }
  }

  /**
   * A former primary must not take one more write, and self-fencing promises that no two nodes have
   * the address. Behind an exclusive program that has stopped, nothing would answer.
   */
  private static boolean mayLinger(GroupSpec group, Plan plan) {
    return !group.hasExclusiveProgram()
        && plan.selfFencing().action() == SelfFencing.Action.IGNORE
        && plan.probes().stream()
            .noneMatch(
                p -> p instanceof Probe.Primary primary && primary.group().equals(group.name()));
  }

  /** Returns whether a stop under this order leaves the addresses there while packets lag. */
  public boolean lingers(@Nullable Order order) {
    Tenure tenure = order == null ? null : tenures.get(order.group());
    return order != null
        && order.movedTo() != null
        && lingering.contains(order.group())
        && tenure != null
        && tenure.hasConnections;
  }

  /** Takes all steps that are possible now. */
  public void advance(List<Group> groups, AcceptedOrders orders, long nowNanos, Outbox out) {
    Set<Address> wanted = new HashSet<>();
    wakeNanos = Nanos.NEVER;
    for (Group group : groups) {
      Order order = orders.of(group.spec().name());
      Tenure tenure = tenures.computeIfAbsent(group.spec().name(), _ -> new Tenure());
      String movedTo = order == null ? null : order.movedTo();
      if (order != null && order.role() != Role.LEAVE) {
        note(order.role(), tenure, nowNanos);
      }
      // The group moves again. If it comes back, the next connections to its address are good ones.
      if (!Objects.equals(movedTo, tenure.endsFor)) {
        tenure.callOff(nowNanos, out);
      }
      if (movedTo != null && tenure.hasConnections && group.progress() == Progress.BACKUP) {
        tenure.hasConnections = false;
        endConnections(group.spec(), movedTo, tenure, nowNanos, out);
      }
      if (nowNanos < tenure.relaysUntilNanos) {
        wanted.addAll(group.spec().addresses());
        wakeNanos = Math.min(wakeNanos, tenure.relaysUntilNanos);
      }
    }
    if (!wanted.equals(relayed)) {
      relayed = wanted;
      out.add(new Action.RelayResets(wanted));
    }
  }

  private static void note(Role role, Tenure tenure, long nowNanos) {
    if (role == Role.BACKUP) {
      tenure.relaysUntilNanos = 0;
    } else if (tenure.role == Role.BACKUP) {
      tenure.relaysUntilNanos = Nanos.after(nowNanos, RELAY_PERIOD);
    }
    tenure.hasConnections |= role == Role.ACTIVE;
    tenure.role = role;
  }

  private void endConnections(
      GroupSpec group, String owner, Tenure tenure, long nowNanos, Outbox out) {
    List<String> units = new ArrayList<>();
    for (Service service : group.services()) {
      if (service.kind() instanceof ServiceType.Systemd systemd) {
        units.add(systemd.unit());
      }
    }
    for (Address address : group.addresses()) {
      if (hasSockets(address, group, units)) {
        // While this node has the address and packets still come, a client would connect again,
        // and hang here.
        boolean isGone =
            address.onMachine().filter(group.controlledServices()::contains).isPresent()
                && !lingering.contains(group.name());
        Duration delay = isGone ? Duration.ZERO : PACKET_LAG;
        long task = out.nextTask();
        tenure.tasks.add(task);
        tenure.endsFor = owner;
        tenure.endsUntilNanos = Nanos.after(nowNanos, PACKET_LAG.plus(REPEATING));
        out.add(new Action.EndConnections(task, address, units, owner, delay));
        toldByNanos = Math.max(toldByNanos, Nanos.after(nowNanos, delay.plus(TELLING)));
      }
    }
  }

  /**
   * Returns whether an address has connections that can be told from all others. Those of a gateway
   * only pass through. A public address on a private IP of the group has the connections of that.
   */
  private static boolean hasSockets(Address address, GroupSpec group, List<String> units) {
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
  public long toldByNanos() {
    return toldByNanos;
  }

  public long nextWakeNanos() {
    return wakeNanos;
  }
}
