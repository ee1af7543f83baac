package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.transport.LocalAddresses;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the interface on which a floating address belongs. Where the cloud's metadata answers, it
 * is the one that lists the address, however long that takes. Elsewhere it is a guess by subnet.
 *
 * @param configuredInterface the only interface to consider; null: all
 * @param cloud lists the addresses assigned to an interface; null: not available
 */
record NicChoice(@Nullable String configuredInterface, @Nullable LocalAddresses cloud) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** The guess counts after the metadata has said nothing this many times. */
  private static final int MAX_METADATA_FAILURES = 3;

  /** Lists the interfaces of a machine. */
  interface NicLister {
    List<Nic> list() throws IOException;
  }

  /**
   * Waits for the interface.
   *
   * @param dhcpTimeout how long to wait for an interface that has an address of its own
   * @return empty if there is none, or the task was killed
   */
  Optional<Nic> awaitInterface(
      InetAddress address, NicLister nicLister, Duration dhcpTimeout, Task task)
      throws IOException, InterruptedException {
    long deadlineNanos = System.nanoTime() + dhcpTimeout.toNanos();
    int failures = cloud == null ? MAX_METADATA_FAILURES : 0;
    while (!task.isKilled()) {
      List<Nic> nics = candidateInterfaces(address, nicLister.list());
      Optional<Nic> found = Optional.empty();
      if (cloud != null && failures < MAX_METADATA_FAILURES && !nics.isEmpty()) {
        try {
          found = findInterfaceInCloudMetadata(cloud, address, nics);
        } catch (IOException _) {
          failures++; // The call has its own timeout. Beats reveal missing credentials.
        }
      } else {
        found = guessInterfaceBySubnet(address, nics);
        if (found.isEmpty() && System.nanoTime() >= deadlineNanos) {
          break;
        }
      }
      // The start may have been cancelled during a request.
      if (found.isPresent() && !task.isKilled()) {
        return found;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return Optional.empty();
  }

  /**
   * Returns the interfaces that can take the address, the likeliest first. One has lost its DHCP
   * lease for a moment. If an IPv4 address were added then, Linux would make it the primary one,
   * and all connections of the node would leave from it.
   */
  private List<Nic> candidateInterfaces(InetAddress address, List<Nic> allNics) {
    return allNics.stream()
        .filter(nic ->
            configuredInterface == null ? !nic.loopback() : nic.name().equals(configuredInterface))
        .filter(nic -> nic.hasOwnAddress(address))
        .sorted(Comparator.comparingInt(nic -> -nic.longestMatchingPrefix(address)))
        .toList();
  }

  private static Optional<Nic> findInterfaceInCloudMetadata(
      LocalAddresses cloud, InetAddress address, List<Nic> nics) throws IOException {
    boolean cloudKnowsAnyNic = false;
    for (Nic nic : nics) {
      List<String> listed =
          nic.mac() == null
              ? List.of()
              : cloud.assignedTo(nic.mac(), address instanceof Inet6Address);
      if (listed.stream().anyMatch(each -> Nic.isSameAddress(each, address))) {
        return Optional.of(nic);
      }
      // A node often has no IPv6 address until the metadata shows the floating one.
      cloudKnowsAnyNic |=
          !listed.isEmpty() || (nic.mac() != null && !cloud.assignedTo(nic.mac(), false).isEmpty());
    }
    if (!cloudKnowsAnyNic) {
      throw new IOException("the metadata lists no address of these interfaces");
    }
    return Optional.empty();
  }

  private Optional<Nic> guessInterfaceBySubnet(InetAddress address, List<Nic> nics)
      throws IOException {
    // A second interface has lost its lease, and with it the address and its network. On the
    // interface of the default route the address would pass its monitor, and get no traffic.
    String preferredName =
        configuredInterface == null ? Holders.recordedInterfaceName(address) : configuredInterface;
    return Nic.findBestForAddress(
        address, nics, preferredName == null ? Nic.defaultRouteInterfaceName() : preferredName);
  }
}
