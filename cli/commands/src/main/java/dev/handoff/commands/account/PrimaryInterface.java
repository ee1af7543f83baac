package dev.handoff.commands.account;

import dev.handoff.dispatch.preflight.CloudNetwork;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import inet.ipaddr.ipv4.IPv4Address;
import java.net.Inet4Address;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The network interface that an instance was launched with.
 *
 * @param address its primary private IP
 * @param cidrBlocks the IPv4 CIDR blocks of its subnet
 * @param networkId the ID of its VPC or VCN
 * @param sourceCheck whether the cloud drops packets for addresses that the interface does not have
 */
public record PrimaryInterface(
    String id,
    String address,
    String subnetId,
    List<String> cidrBlocks,
    String networkId,
    boolean sourceCheck) {

  /** Returns the prefix length of the subnet, or empty if the text is no IPv4 address in it. */
  public Optional<Integer> findPrefixLength(String ip) {
    IPAddress parsedIp;
    try {
      // The library's parser also takes ranges, and reads a leading zero as octal.
      parsedIp = new IPv4Address(Inet4Address.ofLiteral(ip));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    return parseCidrBlocks()
        .filter(block -> block.contains(parsedIp))
        .map(IPAddress::getPrefixLength)
        .findFirst();
  }

  /**
   * Returns the highest address of the subnet that is not in use. Clouds reserve the last address
   * of a block, and at most its first four.
   */
  Optional<String> lastFreeIp(List<String> usedIps) {
    return parseCidrBlocks()
        .flatMap(PrimaryInterface::assignableIpsDescending)
        .filter(ip -> !usedIps.contains(ip))
        .findFirst();
  }

  private static Stream<String> assignableIpsDescending(IPAddress block) {
    IPAddress first = block.getLower().withoutPrefixLength();
    return LongStream.iterate(block.getCount().longValue() - 2, host -> host >= 4, host -> host - 1)
        .mapToObj(host -> first.increment(host).toCanonicalString());
  }

  private Stream<IPAddress> parseCidrBlocks() {
    return cidrBlocks.stream()
        .map(IPAddressString::new)
        .filter(IPAddressString::isPrefixed)
        .map(block -> block.getAddress().toPrefixBlock());
  }

  /** Returns the interface as the preflight judges it. */
  public CloudNetwork.Nic toNic() {
    return new CloudNetwork.Nic(id, null, List.of(address), subnetId, cidrBlocks, sourceCheck);
  }
}
