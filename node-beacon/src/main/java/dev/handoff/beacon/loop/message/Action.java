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

  /** Publish a beat, stamped with the wall clock. */
  record Publish(BeatDraft draft) implements Action {}

  /** Read the newest beats of these peers, strongly consistently. */
  record ReadPeers(long reading, List<Plan.Peer> peers) implements Action {
    public ReadPeers {
      peers = List.copyOf(peers);
    }
  }

  /** Fetch this node's plan. */
  record FetchPlan(String version) implements Action {}

  /**
   * Find out whether a service runs.
   *
   * @param recheck it was inspected or stopped before. Only clear evidence counts as running then:
   *     many agents report an error for a stopped service whose dependencies are stopped too
   */
  record Inspect(long task, Service service, boolean recheck) implements Action {}

  /** Start a service that does not run. */
  record Start(long task, Service service) implements Action {}

  /**
   * Ask a service to stop, and wait until nothing of it is left.
   *
   * @param lingers an address on an interface stays there for a few seconds, and counts as stopped
   */
  record Stop(long task, Service service, boolean lingers) implements Action {}

  /**
   * End the TCP connections of an address that has moved, and hand their resets to its new owner.
   * No event follows.
   *
   * @param units the systemd units of its group
   * @param delay how long to wait first. An address that lingers is removed then
   */
  record EndConnections(
      long task, Address address, List<String> units, String owner, Duration delay)
      implements Action {
    public EndConnections {
      units = List.copyOf(units);
    }
  }

  /** From now on, send the resets that peers hand over for exactly these addresses. */
  record RelayResets(Set<Address> addresses) implements Action {
    public RelayResets {
      addresses = Set.copyOf(addresses);
    }
  }

  /** Kill the pending start or stop with this task number. */
  record Kill(long task, Service service) implements Action {}

  /**
   * Keep an address on its interface until this loop time, even if the beacon dies. The maximum
   * value means forever.
   */
  record RenewLease(Service service, long untilNanos) implements Action {

    /** Returns whether the lease never expires. */
    public boolean isPermanent() {
      return untilNanos == Nanos.NEVER;
    }
  }

  /**
   * Save the lease until the next reboot, and kill these services at its end, even if the beacon
   * dies. It replaces the previous one.
   *
   * @param lease null: there is none, and nothing is killed
   * @param kills processes and systemd units
   */
  record SaveLease(@Nullable SavedLease lease, List<Service> kills) implements Action {
    public SaveLease {
      kills = List.copyOf(kills);
    }
  }

  /** Send SIGKILL to all processes of these services, because the lease has ended. */
  record KillServices(List<Service> services) implements Action {
    public KillServices {
      services = List.copyOf(services);
    }
  }

  /** Run one monitor once. */
  record RunMonitor(long task, MonitorTarget target, Monitor monitor) implements Action {

    /** The time that the host gets to ask systemd about a unit whose check has timed out. */
    private static final Duration UNIT_QUERY_TIMEOUT = Duration.ofSeconds(1);

    /**
     * Returns how long the loop waits for the result. The host itself times out the check of a
     * unit, because it must then find out whether the unit is being restarted on purpose.
     */
    public Duration resultTimeout() {
      return target instanceof MonitorTarget.LocalService local
              && local.service().kind() instanceof ServiceType.Systemd
          ? monitor.timeout().plus(UNIT_QUERY_TIMEOUT)
          : monitor.timeout();
    }
  }

  /** Run one probe once. */
  record RunProbe(long task, Probe probe) implements Action {}

  /** Kill an inspection, monitor, probe or end of connections that is no longer needed. */
  record Abandon(long task) implements Action {}

  /**
   * Save the failures of all services until the next reboot, so that they survive a beacon restart.
   */
  record SaveFailureCounts(Map<String, FailureRecord> failures) implements Action {
    public SaveFailureCounts {
      failures = Map.copyOf(failures);
    }
  }

  /** Save the plan for the next start of the beacon, before the next {@link Publish} starts. */
  record SavePlan(Plan plan) implements Action {}

  /** Reboot the machine at once, without asking anything to stop. */
  record Reboot(String why) implements Action {}

  /** Write to the machine's log, at level INFO, WARNING or ERROR. */
  record Log(System.Logger.Level level, String text) implements Action {}

  /** Exit the beacon. Always the last action. */
  record Exit() implements Action {}

  /**
   * Listen on a UDP port, and accept datagrams only from these peers.
   *
   * @param port zero: close the socket
   * @param peers by node name
   */
  record ConfigureLink(int port, Map<String, LinkEndpoint> peers) implements Action {
    public ConfigureLink {
      peers = Map.copyOf(peers);
    }
  }

  /** Send one datagram, without blocking. */
  record SendToPeer(String node, LinkMessage message) implements Action {}

  /** Read this node's orders, strongly consistently, without writing a beat. */
  record PollOrders(long task) implements Action {}
}
