package dev.handoff.beacon.transport;

import java.io.IOException;
import java.util.List;

/** The addresses that the cloud assigns to this machine. */
@FunctionalInterface
public interface LocalAddresses {

  /**
   * Returns the private addresses of an interface, of one family; empty if it has none, or the
   * cloud does not know it.
   *
   * @param mac six bytes in hexadecimal, with colons
   * @param ipv6 whether the IPv6 addresses are wanted
   * @throws IOException if the lookup fails
   */
  List<String> assignedTo(String mac, boolean ipv6) throws IOException;
}
