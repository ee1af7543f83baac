package dev.handoff.pacemaker.importer;

import java.util.Map;

/** Tells which private addresses a cloud can assign to a node. */
final class PrivateIps {
  static final String OTHER_DEVICE =
      "a cloud assigns addresses only to its own interfaces: unless this is one, replace the"
          + " private-ip with a service of type command";

  private PrivateIps() {}

  /** Returns false for tunnels, bridges and the like. A missing or unknown name passes. */
  static boolean isNetworkCard(String device) {
    return device.isEmpty()
        || device.contains("$")
        || device.matches("((eth|em|bond|team)[0-9]+|en\\w+)(:.*)?");
  }

  /**
   * Reports the addresses of one group that its nodes may be unable to get.
   *
   * @param prefixes the prefix of each address; empty if it is not known
   * @param otherDevices the device of each address that is not on a network card
   */
  static void report(
      Map<String, String> prefixes, Map<String, String> otherDevices, Remarks remarks) {
    String first = "";
    for (Map.Entry<String, String> entry : prefixes.entrySet()) {
      String ip = entry.getKey();
      if (otherDevices.containsKey(ip)) {
        remarks.leftOut(0, ip + " on " + otherDevices.get(ip), OTHER_DEVICE);
      } else if (!ip.matches("(10|100|172\\.(1[6-9]|2[0-9]|3[01])|192\\.168)\\..*")) {
        remarks.leftOut(
            0,
            ip,
            "it looks like a public address: unless it is in the nodes' subnet, use an elastic-ip"
                + " or a public-ip");
      } else if (!entry.getValue().matches("|32")) {
        first = first.isEmpty() ? ip : first;
        if (((bits(first) ^ bits(ip)) >> (32 - Integer.parseInt(entry.getValue()))) != 0) {
          remarks.leftOut(
              0, ip, "it is in another subnet than " + first + ": one interface cannot have both");
        }
      }
    }
  }

  static long bits(String address) {
    long bits = 0;
    for (String octet : address.split("\\.", -1)) {
      bits = (bits << 8) | Integer.parseInt(octet);
    }
    return bits;
  }
}
