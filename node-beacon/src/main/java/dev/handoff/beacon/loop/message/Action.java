package dev.handoff.beacon.loop.message;

import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Plan;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A side effect that the loop requests. List order matters: {@link SaveFailureCounts} must be
 * durable before the next {@link Publish} starts, and {@link SaveLease} done before the next {@link
 * Start}. All others run concurrently and return their results as {@link Event}s. The loop tracks
 * each timeout and never blocks on a result.
 */
public sealed interface Action {

  /** Writes a heartbeat to the state store, stamped with the wall-clock time. */
  record Publish(BeatDraft draft) implements Action {}

  /**
   * Reads the newest heartbeats of the given peers, with a strongly consistent read.
   *
   * @param reading the task number of this read
   */
  record ReadPeers(long reading, List<Plan.Peer> peers) implements Action {
    public ReadPeers {
      peers = List.copyOf(peers);
    }
  }

  /** Fetches this node's plan from the state store. */
  record FetchPlan(String version) implements Action {}

  /**
   * Finds out whether a service is running.
   *
   * @param recheck whether the service was inspected or stopped before. If so, it is considered
   *     running only on clear evidence, because many resource agents report an error for a stopped
   *     service whose dependencies are stopped too
   */
  record Inspect(long task, Service service, boolean recheck) implements Action {}

  /** Starts a service that is not running. */
  record Start(long task, Service service) implements Action {}

  /**
   * Asks a service to stop, and waits until it has stopped completely.
   *
   * @param lingers whether an address stays on its interface for a few more seconds, for packets
   *     that still arrive. The address is reported as stopped meanwhile
   */
  record Stop(long task, Service service, boolean lingers) implements Action {}

  /**
   * Closes the TCP connections of an address that has moved, and passes their TCP resets to the new
   * owner, which sends them to the clients. This action produces no event.
   *
   * @param units the systemd units of the address's group
   * @param delay how long to wait before closing the connections. If the stop left the address on
   *     the interface, the address is removed after this delay
   */
  record EndConnections(
      long task, Address address, List<String> units, String owner, Duration delay)
      implements Action {
    public EndConnections {
      units = List.copyOf(units);
    }
  }

  /**
   * Sets the addresses for which this node forwards TCP resets from the previous owner to the
   * clients. The set replaces the previous set.
   */
  record RelayResets(Set<Address> addresses) implements Action {
    public RelayResets {
      addresses = Set.copyOf(addresses);
    }
  }

  /** Kills the pending start or stop that has the given task number. */
  record Kill(long task, Service service) implements Action {}

  /**
   * Keeps an address on its interface until the given machine uptime, even if the beacon dies.
   * {@link Nanos#NEVER} keeps the address permanently.
   */
  record RenewLease(Service service, long untilNanos) implements Action {

    /** Returns whether the lease never expires. */
    public boolean isPermanent() {
      return untilNanos == Nanos.NEVER;
    }
  }

  /**
   * Saves the node's lease until the next reboot, replacing the previous lease. When the lease
   * expires, the given services are killed even if the beacon has died.
   *
   * @param lease the lease to save, or null if the node has no lease and no service is to be killed
   * @param kills the processes and systemd units to kill when the lease expires
   */
  record SaveLease(@Nullable SavedLease lease, List<Service> kills) implements Action {
    public SaveLease {
      kills = List.copyOf(kills);
    }
  }

  /** Sends SIGKILL to all processes of the given services, because the node's lease has expired. */
  record KillServices(List<Service> services) implements Action {
    public KillServices {
      services = List.copyOf(services);
    }
  }

  /** Runs a monitor's check once. */
  record RunMonitor(long task, MonitorTarget target, Monitor monitor) implements Action {

    /** The extra time allowed for querying systemd about a unit whose check has timed out. */
    private static final Duration UNIT_QUERY_TIMEOUT = Duration.ofSeconds(1);

    /**
     * Returns how long the loop waits for the monitor's result. A systemd unit gets extra time,
     * because {@code Host} enforces the check's timeout itself, and then asks systemd whether the
     * unit is being restarted deliberately.
     */
    public Duration resultTimeout() {
      return target instanceof MonitorTarget.LocalService local
              && local.service().kind() instanceof ServiceType.Systemd
          ? monitor.timeout().plus(UNIT_QUERY_TIMEOUT)
          : monitor.timeout();
    }
  }

  /** Runs a probe once. */
  record RunProbe(long task, Probe probe) implements Action {}

  /**
   * Cancels an inspection, monitor, probe or {@link EndConnections} task that is no longer needed.
   */
  record Abandon(long task) implements Action {}

  /**
   * Saves the failures of all services until the next reboot, so that they survive a beacon
   * restart.
   */
  record SaveFailureCounts(Map<String, FailureRecord> failures) implements Action {
    public SaveFailureCounts {
      failures = Map.copyOf(failures);
    }
  }

  /**
   * Saves the plan to disk for the next start of the beacon. The save finishes before the next
   * {@link Publish} starts.
   */
  record SavePlan(Plan plan) implements Action {}

  /** Reboots the machine immediately, without stopping any service first. */
  record Reboot(String why) implements Action {}

  /** Writes a message to the machine's log, at level INFO, WARNING or ERROR. */
  record Log(System.Logger.Level level, String text) implements Action {}

  /** Exits the beacon. This is always the last action. */
  record Exit() implements Action {}

  /**
   * Makes the peer link listen on a UDP port, and accept datagrams only from the given peers.
   *
   * @param port the UDP port, or zero to close the socket
   * @param peers the endpoints of the peers, by node name
   */
  record ConfigureLink(int port, Map<String, LinkEndpoint> peers) implements Action {
    public ConfigureLink {
      peers = Map.copyOf(peers);
    }
  }

  /** Sends one datagram to a peer, without blocking. */
  record SendToPeer(String node, LinkMessage message) implements Action {}

  /** Reads this node's orders with a strongly consistent read, without writing a heartbeat. */
  record PollOrders(long task) implements Action {}
}
