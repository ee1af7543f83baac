package dev.handoff.testbed;

import java.util.List;

/**
 * A machine's place in the {@link Vpc}.
 *
 * @param name also the name of the router's interface that leads to it
 * @param addresses its own, in one /24 whose first address is the router; the primary one is first
 */
public record Host(String name, List<String> addresses) {

  public static final Host NODE_A = new Host("node-a", List.of("10.0.1.10", "10.0.1.11"));

  /** The second node, in another zone. */
  public static final Host NODE_B = new Host("node-b", List.of("10.0.2.10", "10.0.2.11"));

  /** The second node in the subnet of the first, as a floating private IP needs it. */
  public static final Host NODE_B_BESIDE_A = new Host("node-b", List.of("10.0.1.20", "10.0.1.21"));

  /** The backends of a proxy. */
  public static final Host SERVERS = new Host("servers", List.of("10.0.8.10", "10.0.8.11"));

  /** A private subnet. Its route table is the one that a route resource changes. */
  public static final Host CLIENTS = new Host("clients", List.of("10.0.9.10", "10.0.9.11"));

  /** The world outside. It reaches only Elastic IPs, and has {@link #SITE} behind it. */
  public static final Host INTERNET = new Host("internet", List.of("198.51.100.7", "198.51.100.8"));

  /** A host at the far end of a tunnel. */
  public static final String SITE = "192.168.50.1";

  public Host {
    addresses = List.copyOf(addresses);
  }

  public String primary() {
    return addresses.getFirst();
  }

  /** Returns the subnet's block, such as {@code 10.0.1.0/24}. */
  public String subnet() {
    return network() + ".0/24";
  }

  /** Returns the address of its default gateway. */
  public String router() {
    return network() + ".1";
  }

  /** Returns the MAC address of its interface {@code eth0}. */
  String mac() {
    StringBuilder mac = new StringBuilder("02:00");
    for (String part : primary().split("\\.", -1)) {
      mac.append(":%02x".formatted(Integer.parseInt(part)));
    }
    return mac.toString();
  }

  private String network() {
    return primary().substring(0, primary().lastIndexOf('.'));
  }
}
