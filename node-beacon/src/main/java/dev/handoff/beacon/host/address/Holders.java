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
 * Finds the interfaces that hold a floating address. <em>A copy on another interface that is down
 * does not count.</em> For example, kube-proxy adds each external IP to {@code kube-ipvs0} on every
 * node. That copy is neither a running address nor a failure, and is not ours to remove.
 *
 * <p>The choices are process-wide, like the interfaces.
 */
final class Holders {

  /** The interface on which this beacon has put or found each address. */
  private static final Map<InetAddress, String> RECORDED_INTERFACES = new ConcurrentHashMap<>();

  private Holders() {}

  /** Notes the interface of an address, which counts from now on even if it goes down. */
  static void recordInterface(InetAddress address, Nic nic) {
    RECORDED_INTERFACES.put(address, nic.name());
  }

  /** Returns the name of the interface that an address was last on; null: none yet. */
  static @Nullable String recordedInterfaceName(InetAddress address) {
    return RECORDED_INTERFACES.get(address);
  }

  /** Returns the interface that holds an address, the chosen one if it does. */
  static Optional<Nic> findInterface(InetAddress address) throws IOException {
    return interfacesWithAddress(address, Nic.all()).stream().findFirst();
  }

  /** Returns those of these interfaces that hold an address, the chosen one first. */
  static List<Nic> interfacesWithAddress(InetAddress address, List<Nic> nics) {
    String recordedName = RECORDED_INTERFACES.get(address);
    return nics.stream()
        .filter(nic -> nic.hasAddress(address))
        // A restarted beacon knows no choice, but the interface has its own address in that
        // network.
        .filter(nic ->
            nic.up() || nic.name().equals(recordedName) || nic.longestMatchingPrefix(address) > 0)
        .sorted(Comparator.comparing(nic -> !nic.name().equals(recordedName)))
        .toList();
  }
}
