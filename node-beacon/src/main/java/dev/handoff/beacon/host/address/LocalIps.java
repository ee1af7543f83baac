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
 * Finds the IP address at which this machine gets the packets for an address of the spec.
 *
 * @param node this node's name
 * @param configuredInterface the interface for addresses; null: the only one that the cloud knows
 * @param cloud lists the addresses assigned to an interface; null: not available
 */
public record LocalIps(
    String node, @Nullable String configuredInterface, @Nullable LocalAddresses cloud) {

  /** Returns all addresses of this machine. */
  static Set<InetAddress> allLocalAddresses() throws IOException {
    return Rtnetlink.listAddresses().stream()
        .map(Rtnetlink.Entry::address)
        .collect(Collectors.toSet());
  }

  /** Returns the IP address if it is the same on each owner; empty if it belongs to the node. */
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
   * Returns the address itself, or the private IP behind a public one.
   *
   * @throws IOException for a gateway's route, and if the interface is not known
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
    // A guess could end the connections at the public IP of another interface.
    if (found.size() != 1) {
      throw new IOException("its interface is not known: name it as 'interface' in beacon.yaml");
    }
    return found.getFirst().primaryAddress();
  }

  private boolean isListedInCloudMetadata(Nic nic) throws IOException {
    return cloud != null && nic.mac() != null && !cloud.assignedTo(nic.mac(), false).isEmpty();
  }
}
