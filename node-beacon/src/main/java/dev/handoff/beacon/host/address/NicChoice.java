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
 * Chooses the network interface for a floating IP. If the cloud's metadata service is available,
 * waits until the metadata lists the address on an interface, however long that takes. Otherwise
 * guesses the interface by its subnet.
 *
 * @param configuredInterface the name of the only interface to consider, or null to consider all
 *     interfaces
 * @param cloud lists the addresses that the cloud has assigned to an interface, or null if that
 *     information is not available
 */
record NicChoice(@Nullable String configuredInterface, @Nullable LocalAddresses cloud) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * The number of failed metadata lookups after which the interface is guessed by its subnet
   * instead.
   */
  private static final int MAX_METADATA_FAILURES = 3;

  /** Lists the interfaces of a machine. */
  interface NicLister {
    List<Nic> list() throws IOException;
  }

  /**
   * Waits until the interface for the floating IP is known, and returns it.
   *
   * @param dhcpTimeout how long to wait for a suitable interface to get its own address, for
   *     example from DHCP
   * @return the interface, or empty if there is no suitable interface or the task was killed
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
          // Count the failed metadata request and continue. After MAX_METADATA_FAILURES failures,
          // the loop guesses the interface by its subnet instead.
          failures++;
        }
      } else {
        found = guessInterfaceBySubnet(address, nics);
        if (found.isEmpty() && System.nanoTime() >= deadlineNanos) {
          break;
        }
      }
      // Check the task again, because the start may have been cancelled during the metadata
      // request.
      if (found.isPresent() && !task.isKilled()) {
        return found;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return Optional.empty();
  }

  /**
   * Returns whether one of the interfaces could take the floating IP. This does not ask the cloud's
   * metadata, which lists the address only after it has moved to this node.
   */
  boolean hasSuitableInterface(InetAddress address, List<Nic> allNics) throws IOException {
    List<Nic> nics = candidateInterfaces(address, allNics);
    return cloud == null ? guessInterfaceBySubnet(address, nics).isPresent() : !nics.isEmpty();
  }

  /**
   * Returns the interfaces that can take the floating IP, with the best subnet match first.
   *
   * <p>Excludes an interface without an address of its own, for example because it has briefly lost
   * its DHCP lease. Linux would make a floating IPv4 address the primary address of that interface,
   * and all of the node's connections would use it as their source.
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
      // Also look for IPv4 addresses to decide whether the metadata knows this interface, because a
      // node often has no IPv6 address until the floating IP appears.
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
    // Prefer the interface that last had the address. Use the default route's interface only as a
    // fallback. Otherwise, if a secondary interface lost its DHCP lease, the address would be added
    // to the wrong interface. There it would pass its monitor but receive no traffic.
    String preferredName =
        configuredInterface == null ? Holders.recordedInterfaceName(address) : configuredInterface;
    return Nic.findBestForAddress(
        address, nics, preferredName == null ? Nic.defaultRouteInterfaceName() : preferredName);
  }
}
