package dev.handoff.importer.draft;

import static dev.handoff.config.Networks.IPV4;

import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Parses the private IP addresses of an imported configuration, and checks whether a cloud can
 * assign them to a node.
 */
public final class ImportedPrivateIps {
  /**
   * The explanation shown to the operator for an address on a device that is not a network card,
   * such as a tunnel.
   */
  public static final String UNSUPPORTED_DEVICE_REASON =
      "a cloud assigns addresses only to its own interfaces: unless this is one, replace the"
          + " private-ip with a service of type command";

  /** The explanation shown to the operator for an address that {@link #parse} rejects. */
  public static final String UNSUPPORTED_ADDRESS_REASON =
      "a cloud assigns only IPv4 addresses, and IPv6 addresses that are not link-local";

  /**
   * Matches the notations that a cloud accepts for an address or a network. The IP library would
   * also read ranges, wildcards and plain numbers.
   */
  private static final Pattern NOTATION =
      Pattern.compile("(" + IPV4.pattern() + "|[0-9a-fA-F]*:[0-9a-fA-F:]+)(/[0-9]{1,3})?");

  /** The IPv4 networks that are not routed on the internet, by RFC 1918 and RFC 6598. */
  private static final List<String> PRIVATE_NETWORKS =
      List.of("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16");

  private ImportedPrivateIps() {}

  private static Optional<IPAddress> toAddress(String text) {
    return Optional.of(text)
        .filter(NOTATION.asMatchPredicate())
        .map(valid -> new IPAddressString(valid).getAddress());
  }

  /**
   * Returns the canonical form of an address or a network, which is the same for all of its
   * spellings. Returns any other text unchanged.
   */
  public static String normalize(String text) {
    return toAddress(text).map(IPAddress::toCanonicalString).orElse(text);
  }

  /** Returns whether the text is a network with a prefix length, such as {@code 10.0.0.0/8}. */
  public static boolean isNetwork(String text) {
    return toAddress(text).filter(IPAddress::isPrefixed).isPresent();
  }

  /** Returns whether a route's destination consists of exactly this address. */
  public static boolean isHostRoute(String destination, String ip) {
    return toAddress(destination)
        .map(IPAddress::toPrefixBlock)
        .flatMap(network -> toAddress(ip).filter(network::equals))
        .isPresent();
  }

  /**
   * Returns the canonical form of an IP address that is given without a prefix length. Returns
   * empty if the text is not an IP address, or is a link-local IPv6 address.
   */
  public static Optional<String> parse(String text) {
    return toAddress(text)
        .filter(address -> !address.isPrefixed() && !(address.isIPv6() && address.isLinkLocal()))
        .map(IPAddress::toCanonicalString);
  }

  /**
   * Returns an address as a YAML scalar. IPv6 addresses are quoted, because YAML would read an
   * address that ends with a colon as a key.
   */
  public static String toYaml(String ip) {
    return ip.contains(":") ? '"' + ip + '"' : ip;
  }

  /** Returns the number of bits of an address: 32 or 128. */
  public static int bitLength(String ip) {
    return ip.contains(":") ? 128 : 32;
  }

  /**
   * Returns whether a device name looks like a network card rather than, for example, a tunnel or a
   * bridge. Also returns true if the name is empty or contains an unresolved variable.
   */
  public static boolean isNetworkCard(String device) {
    return device.isEmpty()
        || device.contains("$")
        || device.matches("((eth|em|bond|team)[0-9]+|en\\w+)(:.*)?");
  }

  /**
   * Reports each address of a group that the cloud may be unable to assign to the nodes.
   *
   * @param prefixes the prefix length of each address, or an empty string where the length is
   *     unknown
   * @param devices for each address, the network devices on which any node configures it
   */
  public static void reportUnassignableAddresses(
      Map<String, String> prefixes,
      Map<String, Set<String>> devices,
      Predicate<String> outsideSubnet,
      NodeInterface nodeInterface,
      Remarks remarks) {
    Map<Integer, String> firstOfFamily = new HashMap<>();
    for (Map.Entry<String, String> entry : prefixes.entrySet()) {
      String ip = entry.getKey();
      Set<String> deviceNames = devices.getOrDefault(ip, Set.of());
      List<String> unsupportedDevices =
          deviceNames.stream().filter(name -> !isNetworkCard(name)).toList();
      if (unsupportedDevices.isEmpty()
          && deviceNames.stream().allMatch(name -> name.matches("\\w+"))) {
        nodeInterface.checkSameInterface("device", ip, deviceNames, 0, remarks);
      }
      if (!unsupportedDevices.isEmpty()) {
        remarks.reportLeftOut(
            0, ip + " on " + unsupportedDevices.getFirst(), UNSUPPORTED_DEVICE_REASON);
      } else if (bitLength(ip) == 32
          && PRIVATE_NETWORKS.stream().noneMatch(network -> networkContains(network, ip))) {
        remarks.reportLeftOut(
            0,
            ip,
            "it looks like a public address: unless it is in the nodes' subnet, use an elastic-ip"
                + " or a public-ip");
      } else if (bitLength(ip) == 32 && outsideSubnet.test(ip)) {
        remarks.reportLeftOut(
            0,
            ip,
            "it seems to be outside the nodes' subnet, so the cloud cannot assign it: delete the"
                + " private-ip, or replace it with a route that has 'loopback: true'");
      } else if (!entry.getValue().matches("|" + bitLength(ip))) {
        String first = firstOfFamily.computeIfAbsent(bitLength(ip), _ -> ip);
        if (!networkContains(first + "/" + entry.getValue(), ip)) {
          remarks.reportLeftOut(
              0, ip, "it is in another subnet than " + first + ": one interface cannot have both");
        }
      }
    }
  }

  /**
   * Returns whether an IP address appears to be outside the nodes' subnet, which is at most a /16.
   *
   * <p>This is assumed if the address is outside the /16 of a node, or if a route narrower than /16
   * covers the address. Wider routes are ignored, because they may include the subnet itself.
   */
  public static boolean isOutsideNodeSubnet(
      String ip, Set<String> nodeIps, Set<String> routeDestinations) {
    return nodeIps.stream()
            .anyMatch(node -> IPV4.matcher(node).matches() && !networkContains(node + "/16", ip))
        || routeDestinations.stream()
            .flatMap(route -> toAddress(route).stream())
            .anyMatch(route ->
                route.isPrefixed()
                    && route.getPrefixLength() > 16
                    && toAddress(ip).filter(route.toPrefixBlock()::contains).isPresent());
  }

  private static boolean networkContains(String network, String ip) {
    return new IPAddressString(network).prefixContains(new IPAddressString(ip));
  }
}
