package dev.handoff.beacon.host.address;

import dev.handoff.beacon.linux.Rtnetlink;
import dev.handoff.beacon.transport.LocalAddresses;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the local IP at which this machine receives the packets for an address in the spec.
 *
 * @param node this node's name
 * @param configuredInterface the name of the interface for floating IPs, or null to use the only
 *     interface that the cloud lists (without cloud metadata, the interface of the default route)
 * @param cloud lists the addresses that the cloud has assigned to an interface, or null if that
 *     information is not available
 */
public record LocalIps(
    String node, @Nullable String configuredInterface, @Nullable LocalAddresses cloud) {

  /** Returns all addresses of this machine. */
  static Set<InetAddress> allLocalAddresses() throws IOException {
    return Rtnetlink.listAddresses().stream()
        .map(Rtnetlink.Entry::address)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the local IP for the address if that IP is the same on every owner. Returns empty if
   * each node uses its own IP, or only forwards the packets.
   */
  static Optional<InetAddress> findFloatingLocalIp(Address address) {
    Optional<String> literal =
        switch (address) {
          case Address.PrivateIp ip -> Optional.of(ip.address());
          case Address.ElasticIp ip -> Optional.ofNullable(ip.privateIp());
          case Address.PublicIp ip -> Optional.ofNullable(ip.privateIp());
          case Address.Route route ->
              route
                  .interfaceService()
                  .map(onLo -> ((ServiceType.InterfaceAddress) onLo.kind()).address());
        };
    return literal.map(InetAddress::ofLiteral);
  }

  /**
   * Returns the local IP that receives the address's packets: the address itself, or the private IP
   * to which a public address points.
   *
   * @throws IOException if the address is a route whose packets this node only forwards, or if the
   *     network interface cannot be determined
   */
  InetAddress localIpFor(Address address) throws IOException {
    Optional<InetAddress> floating = findFloatingLocalIp(address);
    if (floating.isPresent()) {
      return floating.get();
    }
    if (address instanceof Address.Route) {
      throw new IOException("a gateway only forwards the packets of its route");
    }
    String configuredIp = address instanceof Address.ElasticIp ip ? ip.privateIpOn(node) : null;
    return configuredIp != null ? InetAddress.ofLiteral(configuredIp) : primaryIpOfInterface();
  }

  private InetAddress primaryIpOfInterface() throws IOException {
    String interfaceName =
        configuredInterface == null && cloud == null
            ? Nic.defaultRouteInterfaceName()
            : configuredInterface;
    List<Nic> found = new ArrayList<>();
    for (Nic nic : Nic.all()) {
      if (interfaceName == null ? isListedInCloudMetadata(nic) : nic.name().equals(interfaceName)) {
        found.add(nic);
      }
    }
    // Fail unless exactly one interface matches, because a wrong guess could close the connections
    // to another interface's public IP.
    if (found.size() != 1) {
      throw new IOException("its interface is not known: name it as 'interface' in beacon.yaml");
    }
    return found.getFirst().primaryAddress();
  }

  private boolean isListedInCloudMetadata(Nic nic) throws IOException {
    return cloud != null && nic.mac() != null && !cloud.assignedTo(nic.mac(), false).isEmpty();
  }
}
