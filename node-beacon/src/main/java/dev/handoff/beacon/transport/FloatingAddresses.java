package dev.handoff.beacon.transport;

import dev.handoff.beacon.linux.Rtnetlink;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Addresses that the cloud can move to another machine at any time. Requests to the store never use
 * them as the source, because replies would be lost. The set is process-wide, like the interfaces.
 */
public final class FloatingAddresses {

  private static final int DISCARD_PORT = 9;

  private static volatile Set<InetAddress> floatingIps = Set.of();

  /** The destinations of routes, which the owner has on its loopback interface. */
  private static volatile Set<InetAddress> routedIps = Set.of();

  private FloatingAddresses() {}

  /** Takes over the addresses of a plan, whether or not the beacon puts them on an interface. */
  public static void configure(Plan plan) {
    floatingIps =
        plan.groups().stream()
            .flatMap(group -> group.addresses().stream())
            .flatMap(FloatingAddresses::floatingPrivateIpOf)
            .map(InetAddress::ofLiteral)
            .collect(Collectors.toUnmodifiableSet());
    routedIps =
        plan.groups().stream()
            .flatMap(group -> group.services().stream())
            .flatMap(service ->
                service.kind() instanceof ServiceType.InterfaceAddress ip && ip.loopback()
                    ? Stream.of(InetAddress.ofLiteral(ip.address()))
                    : Stream.empty())
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether only the owner of a group answers at this address. */
  static boolean isFloatingOrRouted(InetAddress address) {
    return contains(address) || routedIps.contains(address);
  }

  /** Whether the newest plan can move this address. */
  public static boolean contains(InetAddress address) {
    return floatingIps.contains(address);
  }

  /**
   * Returns the address from which to reach a host: the one that the kernel would choose, unless
   * that floats, and then the own address of the same interface. Nothing is sent.
   *
   * @return empty if there is no route to the host
   * @throws SocketException if the interface has only floating addresses
   */
  public static Optional<InetAddress> fixedSourceFor(InetAddress host) throws SocketException {
    InetAddress chosen;
    try (DatagramChannel probe = DatagramChannel.open()) {
      chosen =
          ((InetSocketAddress)
                  probe.connect(new InetSocketAddress(host, DISCARD_PORT)).getLocalAddress())
              .getAddress();
    } catch (IOException _) {
      return Optional.empty();
    }
    NetworkInterface nic = contains(chosen) ? NetworkInterface.getByInetAddress(chosen) : null;
    return Optional.of(nic == null ? chosen : primaryAddressOf(nic, chosen.getClass()));
  }

  /**
   * Returns the primary address among those of an interface that do not float. Only that may have a
   * public IP. It is the first of the widest network in the kernel's list, because some tools add
   * secondary addresses as {@code /32}, and before DHCP has answered.
   *
   * @throws SocketException if there is none, or the kernel does not list them
   */
  public static InetAddress primaryAddressOf(
      NetworkInterface nic, Class<? extends InetAddress> family) throws SocketException {
    try {
      return Rtnetlink.listAddresses().stream()
          .filter(entry -> entry.nicIndex() == nic.getIndex() && family.isInstance(entry.address()))
          .sorted(Comparator.comparingInt(Rtnetlink.Entry::prefixLength))
          .map(Rtnetlink.Entry::address)
          .filter(address -> !contains(address) && !address.isLinkLocalAddress())
          .findFirst()
          .orElseThrow(() -> new SocketException(nic.getName() + " has no address of its own"));
    } catch (IOException e) {
      throw new SocketException(e.getMessage(), e);
    }
  }

  private static Stream<String> floatingPrivateIpOf(Address address) {
    return switch (address) {
      case Address.PrivateIp ip -> Stream.of(ip.address());
      // The private IPs that are named by node stay where they are.
      case Address.ElasticIp ip -> Stream.ofNullable(ip.privateIp());
      case Address.PublicIp ip -> Stream.ofNullable(ip.privateIp());
      case Address.Route _ -> Stream.empty();
    };
  }
}
