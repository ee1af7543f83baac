package dev.handoff.beacon.transport;

import java.io.IOException;
import java.util.List;

/** The addresses that the cloud assigns to this machine. */
@FunctionalInterface
public interface LocalAddresses {

  /**
   * Returns the private IPv4 addresses of an interface.
   *
   * @param mac six bytes in hexadecimal, with colons
   * @throws IOException if the lookup fails
   */
  List<String> of(String mac) throws IOException;
}
