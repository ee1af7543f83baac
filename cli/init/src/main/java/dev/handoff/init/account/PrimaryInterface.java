package dev.handoff.init.account;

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

  private static int bits(String ip) {
    return ByteBuffer.wrap(Inet4Address.ofLiteral(ip).getAddress()).getInt();
  }
}
