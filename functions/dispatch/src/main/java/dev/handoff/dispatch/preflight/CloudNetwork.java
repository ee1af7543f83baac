package dev.handoff.dispatch.preflight;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the cloud resources that a spec names. A resource that could not be read is in
 * neither {@code interfaces} nor {@code missingIds}, so the preflight check draws no conclusion
 * about it.
 *
 * @param interfaces the nodes' network interfaces, by ID
 * @param missingIds the IDs that the cloud does not know
 * @param primaryIps the IDs of interfaces, by their primary IP. It shows which of the spec's
 *     private IPs are primary IPs in the nodes' subnet, and so cannot move
 * @param installationTags maps the ID of each resource that needs the tag {@code handoff} to the
 *     tag's value, or to an empty string if the tag is missing
 * @param heldByServices maps the ID of each public IP that belongs to a managed service, such as a
 *     NAT gateway, to a description of that service
 * @param publicRoutes the default routes that must keep pointing to an internet gateway, because a
 *     node's own or floating public IP needs them. Each route maps to the name of that node
 * @param cloudSpecificFindings the findings of this cloud's specific rules about the addresses, and
 *     about resources that could not be read
 * @param storeAccessFindings the findings about nodes that may lose their connection to the store
 * @param credentialFindings the findings about nodes whose credentials are needlessly easy to steal
 */
public record CloudNetwork(
    Map<String, Nic> interfaces,
    Set<String> missingIds,
    Map<String, String> primaryIps,
    Map<String, String> installationTags,
    Map<String, String> heldByServices,
    Map<DefaultRoute, String> publicRoutes,
    List<NetworkFinding> cloudSpecificFindings,
    List<NetworkFinding> storeAccessFindings,
    List<NetworkFinding> credentialFindings) {

  public CloudNetwork {
    interfaces = Map.copyOf(interfaces);
    missingIds = Set.copyOf(missingIds);
    primaryIps = Map.copyOf(primaryIps);
    installationTags = Map.copyOf(installationTags);
    heldByServices = Map.copyOf(heldByServices);
    publicRoutes = Map.copyOf(publicRoutes);
    cloudSpecificFindings = List.copyOf(cloudSpecificFindings);
    storeAccessFindings = List.copyOf(storeAccessFindings);
    credentialFindings = List.copyOf(credentialFindings);
  }

  public CloudNetwork withStoreAccessFindings(List<NetworkFinding> found) {
    return new CloudNetwork(
        interfaces,
        missingIds,
        primaryIps,
        installationTags,
        heldByServices,
        publicRoutes,
        cloudSpecificFindings,
        found,
        credentialFindings);
  }

  /** The default route of IPv4 or IPv6 in one route table. */
  public record DefaultRoute(String table, String destination) {
    public boolean isIpv6() {
      return destination.equals(Preflight.IPV6_DEFAULT_ROUTE);
    }
  }

  /**
   * A network interface.
   *
   * @param instance the ID of the attached instance, an empty string if the interface is detached,
   *     or null if the attachment is unknown
   * @param addresses the interface's private IPs with the primary IP first, or empty if they are
   *     unknown
   * @param cidrBlocks the IPv4 CIDR blocks of the interface's subnet, or empty if they are unknown
   * @param sourceCheck whether the cloud drops packets for addresses that are not assigned to the
   *     interface
   */
  public record Nic(
      String id,
      @Nullable String instance,
      List<String> addresses,
      String subnet,
      List<String> cidrBlocks,
      boolean sourceCheck) {

    public Nic {
      addresses = List.copyOf(addresses);
      cidrBlocks = List.copyOf(cidrBlocks);
    }

    boolean hasPrimaryIp(String ip) {
      return addresses.indexOf(ip) == 0;
    }
  }
}
