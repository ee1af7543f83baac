package dev.handoff.events.link;

import dev.handoff.events.text.PlainText;

/**
 * Where one beacon process receives datagrams. A node can publish any value, so both texts are
 * clipped to 100 characters.
 *
 * @param address an IP address and a port, such as {@code 10.0.0.5:7447}
 * @param key the X25519 public key of the process, in Base64
 */
public record LinkEndpoint(String address, String key) {
  public LinkEndpoint {
    address = PlainText.line(address, 100);
    key = PlainText.line(key, 100);
  }
}
