package dev.handoff.beacon.host.address;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the network interfaces that have a floating IP. <em>A copy of the address on an unrelated
 * interface that is down is ignored.</em> For example, kube-proxy adds each external IP to {@code
 * kube-ipvs0} on every node. The beacon must not report that copy as running or as failed, and must
 * not remove it.
 *
 * <p>The interface recorded for each address is static state, because the whole process shares the
 * same interfaces.
 */
final class Holders {

  /** The name of the interface on which this beacon added or found each floating IP. */
  private static final Map<InetAddress, String> RECORDED_INTERFACES = new ConcurrentHashMap<>();

  private Holders() {}

  /**
   * Records the interface on which an address was added or found, so that lookups still find the
   * address there if the interface goes down.
   */
  static void recordInterface(InetAddress address, Nic nic) {
    RECORDED_INTERFACES.put(address, nic.name());
  }

  /**
   * Returns the name of the interface on which the address was last added or found, or null if none
   * has been recorded.
   */
  static @Nullable String recordedInterfaceName(InetAddress address) {
    return RECORDED_INTERFACES.get(address);
  }

  /**
   * Returns the interface that has the address, or empty if there is none. If several interfaces
   * have the address, prefers the interface that was passed to {@link #recordInterface}.
   */
  static Optional<Nic> findInterface(InetAddress address) throws IOException {
    return interfacesWithAddress(address, Nic.all()).stream().findFirst();
  }

  /**
   * Returns the interfaces in {@code nics} that have the address. The interface that was passed to
   * {@link #recordInterface} comes first.
   */
  static List<Nic> interfacesWithAddress(InetAddress address, List<Nic> nics) {
    String recordedName = RECORDED_INTERFACES.get(address);
    return nics.stream()
        .filter(nic -> nic.hasAddress(address))
        // Ignore an interface that is down, unless the address belongs there. The address belongs
        // there if this beacon has recorded that interface for it. A restarted beacon has no
        // records, so a matching subnet is also enough.
        .filter(nic ->
            nic.up() || nic.name().equals(recordedName) || nic.longestMatchingPrefix(address) > 0)
        .sorted(Comparator.comparing(nic -> !nic.name().equals(recordedName)))
        .toList();
  }
}
