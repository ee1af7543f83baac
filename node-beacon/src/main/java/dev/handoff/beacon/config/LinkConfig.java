package dev.handoff.beacon.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * This machine's addresses for the peer link. Port zero selects the default port.
 *
 * @param listen the address to bind, or null for the machine's primary address. The port defaults
 *     to the port in the spec
 * @param advertise the address that peers send to, or null to use {@code listen}. The port defaults
 *     to the listening port
 */
public record LinkConfig(
    @Nullable InetSocketAddress listen, @Nullable InetSocketAddress advertise) {

  public static final LinkConfig DEFAULT = new LinkConfig(null, null);

  /**
   * Parses {@code 10.0.0.5} or {@code [fd00::5]}, with an optional {@code :PORT}. Never uses DNS.
   *
   * @throws IllegalArgumentException if the text is not the IP address of one machine
   */
  public static InetSocketAddress parse(String text) {
    int colon = text.indexOf(':', text.indexOf(']') + 1);
    InetAddress address = InetAddress.ofLiteral(colon < 0 ? text : text.substring(0, colon));
    // Require the full form of an IPv4 address, because Java also accepts short forms. For example,
    // it would read the bare port "7447" as 0.0.29.23.
    boolean isFullForm = text.startsWith("[") || text.startsWith(address.getHostAddress());
    if (!isFullForm || address.isAnyLocalAddress() || address.isMulticastAddress()) {
      throw new IllegalArgumentException(text + " is not the IP address of one machine");
    }
    return new InetSocketAddress(
        address, colon < 0 ? 0 : Integer.parseInt(text.substring(colon + 1)));
  }

  /** Formats an address as {@code IP:PORT}, in the form that {@link #parse} accepts. */
  public static String format(InetSocketAddress address) {
    String host = address.getAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }
}
