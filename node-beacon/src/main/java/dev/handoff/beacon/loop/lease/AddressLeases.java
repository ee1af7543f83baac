package dev.handoff.beacon.loop.lease;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.service.Group;
import dev.handoff.beacon.loop.service.ServiceMachine;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the kernel enforce {@code self-fencing} when the beacon cannot. A floating address is leased
 * to the interface, and acknowledged heartbeats renew the lease. A dead or paused beacon renews
 * nothing, so the kernel removes the address before another node may add it.
 *
 * <p>A lease lasts {@link SelfFencing#addressLeaseTime} from when the last acknowledged heartbeat
 * was <em>sent</em>, because the controller may have seen nothing newer.
 *
 * <p>Addresses are permanent if the timeout is too short for a lease, self-fencing is ignored, the
 * node no longer belongs to a cluster, or the group is unmanaged or needs no fencing.
 */
public final class AddressLeases {

  private record LeasedAddress(Group group, ServiceMachine machine) {

    String name() {
      return machine.spec().name();
    }
  }

  private List<LeasedAddress> addresses = List.of();

  /**
   * The expiry time that was last set for each address, or {@link Nanos#NEVER} for a permanent
   * address.
   */
  private final Map<String, Long> expiries = new HashMap<>();

  /**
   * The length of a lease, counted from a heartbeat's send time, or {@link Nanos#NEVER} if the
   * heartbeat timeout is too short for a lease.
   */
  private long leaseLengthNanos = Nanos.NEVER;

  /** The smallest extension of an address's lease that is worth a call to the kernel. */
  private long minExtensionNanos;

  /**
   * The send time of the last acknowledged heartbeat, or {@link Nanos#NEVER} if none has been
   * acknowledged.
   */
  private long lastAckedSentAtNanos = Nanos.NEVER;

  /**
   * Collects the interface addresses of a new plan's groups, and computes the length of their
   * leases.
   */
  public void configure(List<Group> groups, SelfFencing selfFencing, Duration timeout) {
    List<LeasedAddress> found = new ArrayList<>();
    for (Group group : groups) {
      for (ServiceMachine machine : group.members()) {
        if (machine.spec().kind() instanceof ServiceType.InterfaceAddress kind
            && !kind.loopback()) {
          found.add(new LeasedAddress(group, machine));
        }
      }
    }
    addresses = found;
    leaseLengthNanos = selfFencing.addressLeaseTime(timeout).map(Nanos::of).orElse(Nanos.NEVER);
    long shortestNanos = Nanos.of(selfFencing.after().plus(SelfFencing.KERNEL_EXPIRY_MARGIN));
    // Renew an address's lease only after half of its spare time has passed. The spare time is the
    // lease's length beyond the required minimum. Waiting saves kernel calls, and the other half
    // leaves time to restart a dead beacon before the address expires.
    minExtensionNanos = Math.max(0, leaseLengthNanos - shortestNanos) / 2;
  }

  /** Records the send time of an acknowledged heartbeat, from which the next lease is counted. */
  public void onBeatAcknowledged(long sentAtNanos) {
    lastAckedSentAtNanos =
        lastAckedSentAtNanos == Nanos.NEVER
            ? sentAtNanos
            : Math.max(lastAckedSentAtNanos, sentAtNanos);
  }

  /** Sends changed leases to the kernel. */
  public void advance(SelfFencingGuard selfFencing, Outbox out) {
    for (LeasedAddress address : addresses) {
      if (!address.machine().isRunning()) {
        expiries.remove(address.name());
      } else if (!selfFencing.protects(address.group().spec().name())
          || leaseLengthNanos == Nanos.NEVER
          || !isManaged(address)) {
        setExpiry(address, Nanos.NEVER, out);
      } else if (lastAckedSentAtNanos != Nanos.NEVER
          && !selfFencing.mustKeepStopped(address.group().spec().name())) {
        renewLeaseIfDue(address, Nanos.after(lastAckedSentAtNanos, leaseLengthNanos), out);
      }
    }
  }

  private void renewLeaseIfDue(LeasedAddress address, long untilNanos, Outbox out) {
    long previousExpiryNanos = expiries.getOrDefault(address.name(), Nanos.NEVER);
    if (previousExpiryNanos == Nanos.NEVER
        || untilNanos - previousExpiryNanos >= minExtensionNanos) {
      setExpiry(address, untilNanos, out);
    }
  }

  private void setExpiry(LeasedAddress address, long untilNanos, Outbox out) {
    Long before = expiries.put(address.name(), untilNanos);
    if (before == null || before != untilNanos) {
      out.add(new Action.RenewLease(address.machine().spec(), untilNanos));
    }
  }

  private static boolean isManaged(LeasedAddress address) {
    return address.group().spec().isManaged()
        && address.group().spec().options(address.name()).managed();
  }
}
