package dev.handoff.beacon.host.address;

import dev.handoff.beacon.linux.Rtnetlink;
import dev.handoff.beacon.linux.Rtnetlink.Lifetime;
import dev.handoff.beacon.loop.service.MovedAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of an address that has moved, and stays on the interface for packets that lag. It is
 * deprecated and about to expire. So the kernel removes it if the beacon dies, and the next beacon
 * knows what it finds.
 */
final class Lingering {

  /** The beacon removes the address before that, once it has taken the resets of its sockets. */
  private static final Lifetime LIFETIME =
      new Lifetime(0, MovedAddresses.PACKET_LAG.toSeconds() + 2);

  private Lingering() {}

  /** Returns whether the machine has the address, and it lingers. */
  static boolean isLingering(InetAddress address) throws IOException {
    return kernelEntriesFor(address).stream().anyMatch(Lingering::isLingering);
  }

  static boolean isLingering(Rtnetlink.Entry entry) {
    // A lease in its last second has no time left either. That address still counts as running.
    Lifetime remaining = entry.lifetime();
    return remaining.preferredSeconds() == 0
        && remaining.validSeconds() > 0
        && remaining.validSeconds() <= LIFETIME.validSeconds();
  }

  /** Lets an address linger. The caller holds {@link Nic#ADDRESS_CHANGE_LOCK}. */
  static void startLingering(InetAddress address) throws IOException {
    for (Rtnetlink.Entry entry : kernelEntriesFor(address)) {
      Rtnetlink.setLifetime(entry, LIFETIME);
    }
  }

  /** Keeps an address for good if it lingers. */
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

  /** A tool of the machine may have added the address a second time, with another prefix. */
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
