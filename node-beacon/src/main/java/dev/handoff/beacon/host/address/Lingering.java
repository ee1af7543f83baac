package dev.handoff.beacon.host.address;

import dev.handoff.beacon.linux.Rtnetlink;
import dev.handoff.beacon.linux.Rtnetlink.Lifetime;
import dev.handoff.beacon.loop.service.MovedAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Manages lingering addresses. An address lingers when it has moved to another node, but stays on
 * the interface for a few seconds to receive late packets.
 *
 * <p>In the kernel, a lingering address is deprecated and has a short lifetime. The kernel
 * therefore removes the address even if the beacon dies, and a restarted beacon can recognize it as
 * lingering.
 */
final class Lingering {

  /**
   * The kernel lifetime of a moved address that stays on the interface for late packets. The beacon
   * normally removes the address sooner, once it has captured the TCP resets of the address's
   * sockets.
   */
  private static final Lifetime LIFETIME =
      new Lifetime(0, MovedAddresses.PACKET_LAG.toSeconds() + 2);

  private Lingering() {}

  /**
   * Returns whether the address is still on this machine only to receive late packets after a move.
   */
  static boolean isLingering(InetAddress address) throws IOException {
    return kernelEntriesFor(address).stream().anyMatch(Lingering::isLingering);
  }

  static boolean isLingering(Rtnetlink.Entry entry) {
    // Require a valid lifetime above zero, to exclude an address that is still in use. In the last
    // second of its lease, both lifetimes of that address are zero.
    Lifetime remaining = entry.lifetime();
    return remaining.preferredSeconds() == 0
        && remaining.validSeconds() > 0
        && remaining.validSeconds() <= LIFETIME.validSeconds();
  }

  /**
   * Deprecates the address and makes it expire in a few seconds. The caller must hold {@link
   * Nic#ADDRESS_CHANGE_LOCK}.
   */
  static void startLingering(InetAddress address) throws IOException {
    for (Rtnetlink.Entry entry : kernelEntriesFor(address)) {
      Rtnetlink.setLifetime(entry, LIFETIME);
    }
  }

  /**
   * Cancels the pending expiry of a lingering address by making its lifetime unlimited. Does
   * nothing if the address is not lingering.
   */
  static void cancelLingering(InetAddress address) throws IOException {
    Nic.ADDRESS_CHANGE_LOCK.lock();
    try {
      for (Rtnetlink.Entry entry : kernelEntriesFor(address)) {
        if (isLingering(entry)) {
          Rtnetlink.setLifetime(entry, Lifetime.UNLIMITED);
        }
      }
    } finally {
      Nic.ADDRESS_CHANGE_LOCK.unlock();
    }
  }

  /**
   * Returns the kernel's entries for the address. There can be several, because another network
   * tool may have added the address again with a different prefix length.
   */
  static List<Rtnetlink.Entry> kernelEntriesFor(InetAddress address) throws IOException {
    List<Integer> interfaceIndexes = new ArrayList<>();
    for (Nic nic : Holders.interfacesWithAddress(address, Nic.all())) {
      interfaceIndexes.add(nic.index());
    }
    return Rtnetlink.listAddresses().stream()
        .filter(
            entry -> entry.address().equals(address) && interfaceIndexes.contains(entry.nicIndex()))
        .toList();
  }
}
