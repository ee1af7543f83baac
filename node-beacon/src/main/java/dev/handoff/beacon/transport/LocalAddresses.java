package dev.handoff.beacon.transport;

import java.io.IOException;
import java.util.List;

/** The addresses that the cloud assigns to this machine. */
@FunctionalInterface
public interface LocalAddresses {

  /**
   * Returns the private IPv4 or IPv6 addresses that the cloud assigns to an interface, or an empty
   * list if there are none or the cloud does not know the interface.
   *
   * @param mac the interface's MAC address, as six hexadecimal bytes with colons
   * @param ipv6 true for the IPv6 addresses, false for the IPv4 addresses
   * @throws IOException if the lookup fails
   */
  List<String> assignedTo(String mac, boolean ipv6) throws IOException;
}
