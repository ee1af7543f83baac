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
  static boolean is(InetAddress address) throws IOException {
    return entries(address).stream().anyMatch(Lingering::is);
  }

  static boolean is(Rtnetlink.Entry entry) {
    // A lease in its last second has no time left either. That address still counts as running.
    Lifetime left = entry.lifetime();
    return left.preferred() == 0 && left.valid() > 0 && left.valid() <= LIFETIME.valid();
  }

  /** Lets an address linger. The caller holds {@link Nic#CHANGES}. */
  static void begin(InetAddress address) throws IOException {
    for (Rtnetlink.Entry entry : entries(address)) {
      Rtnetlink.setLifetime(entry, LIFETIME);
    }
  }

  /** Keeps an address for good if it lingers. */
  static void callOff(InetAddress address) throws IOException {
    Nic.CHANGES.lock();
    try {
      for (Rtnetlink.Entry entry : entries(address)) {
        if (is(entry)) {
          Rtnetlink.setLifetime(entry, Lifetime.UNLIMITED);
        }
      }
    } finally {
      Nic.CHANGES.unlock();
    }
  }

  /** A tool of the machine may have added the address a second time, with another prefix. */
  static List<Rtnetlink.Entry> entries(InetAddress address) throws IOException {
    List<Integer> holders = new ArrayList<>();
    for (Nic nic : Holders.of(address, Nic.all())) {
      holders.add(nic.index());
    }
    return Rtnetlink.addresses().stream()
        .filter(entry -> entry.address().equals(address) && holders.contains(entry.nic()))
        .toList();
  }
}
