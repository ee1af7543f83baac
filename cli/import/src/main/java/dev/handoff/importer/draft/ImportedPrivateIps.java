package dev.handoff.importer.draft;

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
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

  /** An IPv4 address in dotted decimal. */
  public static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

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

  private ImportedPrivateIps() {}

  /**
   * Returns the canonical form of an IP address that is given without a prefix length. Returns
   * empty if the text is not an IP address, or is a link-local IPv6 address.
   */
  public static Optional<String> parse(String text) {
    if (!text.matches("[0-9a-fA-F]*:[0-9a-fA-F:]+")) {
      return Optional.of(text).filter(IPV4.asMatchPredicate());
    }
    return Optional.ofNullable(new IPAddressString(text).getAddress())
        .filter(address -> !address.isLinkLocal())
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
          && !ip.matches("(10|100|172\\.(1[6-9]|2[0-9]|3[01])|192\\.168)\\..*")) {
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
    String ipv4Regex = IPV4.pattern();
    return nodeIps.stream()
            .anyMatch(node -> node.matches(ipv4Regex) && !networkContains(node + "/16", ip))
        || routeDestinations.stream()
            .anyMatch(route ->
                route.matches(ipv4Regex + "/(1[7-9]|2.|3[01])") && networkContains(route, ip));
  }

  private static boolean networkContains(String network, String ip) {
    return new IPAddressString(network).prefixContains(new IPAddressString(ip));
  }
}
