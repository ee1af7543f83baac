package dev.handoff.commands.account;

import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The network interface that an instance was launched with.
 *
 * @param address its primary private IP
 * @param blocks the IPv4 CIDR blocks of its subnet
 * @param network the ID of its VPC or VCN
 * @param sourceCheck whether the cloud drops packets for addresses that the interface does not have
 */
public record PrimaryInterface(
    String id,
    String address,
    String subnet,
    List<String> blocks,
    String network,
    boolean sourceCheck) {

  /** Returns the prefix length of the subnet, or empty if the text is no IPv4 address in it. */
  public Optional<Integer> prefixOf(String ip) {
    for (String block : blocks) {
      String[] parts = block.split("/", -1);
      try {
        if (parts.length == 2
            && Integer.numberOfLeadingZeros(bits(parts[0]) ^ bits(ip))
                >= Integer.parseInt(parts[1])) {
          return Optional.of(Integer.parseInt(parts[1]));
        }
      } catch (IllegalArgumentException _) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the highest address of the subnet that is not in use. Clouds reserve the last address
   * of a block, and at most its first four.
   */
  Optional<String> lastFreeIp(List<String> used) {
    for (String block : blocks) {
      String[] parts = block.split("/", -1);
      for (int host = (-1 >>> Integer.parseInt(parts[1])) - 1; host >= 4; host--) {
        int ip = bits(parts[0]) + host;
        String text =
            (ip >>> 24) + "." + (ip >> 16 & 255) + "." + (ip >> 8 & 255) + "." + (ip & 255);
        if (!used.contains(text)) {
          return Optional.of(text);
        }
      }
    }
    return Optional.empty();
  }

  private static int bits(String ip) {
    return ByteBuffer.wrap(Inet4Address.ofLiteral(ip).getAddress()).getInt();
  }
}
