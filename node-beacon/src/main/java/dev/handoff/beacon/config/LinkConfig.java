package dev.handoff.beacon.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * This machine's addresses for the peer link. Port zero stands for the default port.
 *
 * @param listen null: the machine's primary address. The default port is the spec's
 * @param advertise where peers send to; null: as {@code listen}, which also gives the default port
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
    // Java also accepts short forms: it would read the port in "7447" as 0.0.29.23.
    boolean isFullForm = text.startsWith("[") || text.startsWith(address.getHostAddress());
    if (!isFullForm || address.isAnyLocalAddress() || address.isMulticastAddress()) {
      throw new IllegalArgumentException(text + " is not the IP address of one machine");
    }
    return new InetSocketAddress(
        address, colon < 0 ? 0 : Integer.parseInt(text.substring(colon + 1)));
  }

  /** Returns the text that {@link #parse} reads. */
  public static String format(InetSocketAddress address) {
    String host = address.getAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }
}
