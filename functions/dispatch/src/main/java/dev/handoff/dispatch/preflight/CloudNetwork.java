package dev.handoff.dispatch.preflight;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a cloud has shown of the resources that a spec names. What could not be read is neither in
 * {@code interfaces} nor in {@code missingIds}, so nothing is concluded about it.
 *
 * @param interfaces those of the nodes, by ID
 * @param missingIds the IDs that the cloud does not know
 * @param primaryIps the spec's private IPs that are the primary IP of an interface in the nodes'
 *     subnet, with the ID of that interface
 * @param installationTags the value of the tag {@code handoff}, empty if there is none, by the ID
 *     of each resource that needs that tag
 * @param heldByServices what holds a public IP that a service of the cloud does not give up, by the
 *     ID of that IP
 * @param publicTables the route tables whose default route to an internet gateway carries a node's
 *     own or floating public IP, each with the name of such a node
 * @param cloudSpecificFindings what only this cloud's rules find about the addresses, and what
 *     could not be read
 * @param storeAccessFindings the nodes that may lose their way to the store
 * @param credentialFindings the nodes whose credentials are easier to steal than they need be
 */
public record CloudNetwork(
    Map<String, Nic> interfaces,
    Set<String> missingIds,
    Map<String, String> primaryIps,
    Map<String, String> installationTags,
    Map<String, String> heldByServices,
    Map<String, String> publicTables,
    List<NetworkFinding> cloudSpecificFindings,
    List<NetworkFinding> storeAccessFindings,
    List<NetworkFinding> credentialFindings) {

  public CloudNetwork {
    interfaces = Map.copyOf(interfaces);
    missingIds = Set.copyOf(missingIds);
    primaryIps = Map.copyOf(primaryIps);
    installationTags = Map.copyOf(installationTags);
    heldByServices = Map.copyOf(heldByServices);
    publicTables = Map.copyOf(publicTables);
    cloudSpecificFindings = List.copyOf(cloudSpecificFindings);
    storeAccessFindings = List.copyOf(storeAccessFindings);
    credentialFindings = List.copyOf(credentialFindings);
  }

  /**
   * A network interface.
   *
   * @param instance the one that it is attached to; empty: none; null: the cloud has not shown that
   * @param addresses its private IPs, the primary one first; empty: not known
   * @param cidrBlocks the IPv4 CIDR blocks of its subnet; empty: not known
   * @param sourceCheck whether the cloud drops packets for addresses that it does not have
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
