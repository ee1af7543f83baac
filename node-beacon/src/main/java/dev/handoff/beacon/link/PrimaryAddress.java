package dev.handoff.beacon.link;

import dev.handoff.beacon.transport.FloatingAddresses;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds this machine's primary IPv4 address, which is never a floating IP. */
final class PrimaryAddress {

  /**
   * The destination that is used to look up the default route. It is reserved for documentation
   * (RFC 5737), so no other route matches. No packet is sent to it.
   */
  private static final InetAddress DEFAULT_ROUTE_PROBE = InetAddress.ofLiteral("203.0.113.1");

  private PrimaryAddress() {}

  /**
   * Returns the non-floating source address of the default route. Without a default route, returns
   * the machine's only non-floating address.
   */
  static InetAddress find() throws IOException {
    List<InetAddress> localAddresses =
        NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
    return choose(
        FloatingAddresses.fixedSourceFor(DEFAULT_ROUTE_PROBE).orElse(null),
        localAddresses,
        FloatingAddresses::contains);
  }

  static InetAddress choose(
      @Nullable InetAddress defaultRouteSource,
      List<InetAddress> localAddresses,
      Predicate<InetAddress> isFloating)
      throws IOException {
    if (defaultRouteSource != null) {
      return defaultRouteSource;
    }
    List<InetAddress> fixed =
        localAddresses.stream()
            .filter(address -> address instanceof Inet4Address && !isFloating.test(address))
            .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
            .toList();
    if (fixed.size() != 1) {
      throw new IOException("the primary address is unknown; set link.listen in beacon.yaml");
    }
    return fixed.getFirst();
  }
}
