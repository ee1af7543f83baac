package dev.handoff.events.link;

import dev.handoff.events.text.PlainText;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The UDP address and public key of one beacon process on the peer link. Both strings are truncated
 * to 100 characters, because a node can publish any value.
 *
 * @param address an IP address and a port, such as {@code 10.0.0.5:7447}
 * @param key the X25519 public key of the process, in Base64
 */
public record LinkEndpoint(String address, String key) {
  private static final Pattern IP_AND_PORT =
      Pattern.compile("(?:([0-9.]+)|\\[([0-9a-fA-F:]+)]):[0-9]+");

  public LinkEndpoint {
    address = PlainText.line(address, 100);
    key = PlainText.line(key, 100);
  }

  /**
   * Returns the IP address without the port, or empty if the node has not published an IP literal
   * and a port, for example if it published a host name.
   */
  public Optional<String> ip() {
    Matcher parts = IP_AND_PORT.matcher(address);
    return parts.matches()
        ? Optional.of(Objects.requireNonNullElse(parts.group(1), parts.group(2)))
        : Optional.empty();
  }
}
