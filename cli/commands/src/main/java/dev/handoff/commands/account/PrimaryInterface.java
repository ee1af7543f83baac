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
 * @param address the interface's primary private IP
 * @param cidrBlocks the IPv4 CIDR blocks of the interface's subnet
 * @param networkId the ID of the interface's VPC or VCN
 * @param sourceCheck whether the cloud drops packets for addresses that the interface does not have
 */
public record PrimaryInterface(
    String id,
    String address,
    String subnetId,
    List<String> cidrBlocks,
    String networkId,
    boolean sourceCheck) {

  /**
   * Returns the prefix length of the subnet's CIDR block that contains the IP, or empty if the text
   * is not an IPv4 address in the subnet.
   */
  public Optional<Integer> findPrefixLength(String ip) {
    IPAddress parsedIp;
    try {
      // Parse with the JDK, because the IPAddress library's parser also accepts ranges, and reads a
      // leading zero as octal.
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
   * Returns the highest free address of the subnet, or empty if the subnet is full. The first four
   * addresses and the last address of a CIDR block are skipped, because the cloud may reserve them.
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

  /** Converts this interface to the type that the preflight checks use. */
  public CloudNetwork.Nic toNic() {
    return new CloudNetwork.Nic(id, null, List.of(address), subnetId, cidrBlocks, sourceCheck);
  }
}
