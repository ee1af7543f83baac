package dev.handoff.beacon.host.address;

import dev.handoff.beacon.transport.FloatingAddresses;
import inet.ipaddr.IPAddressNetwork.IPAddressGenerator;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a local network interface.
 *
 * @param mac the MAC address in the format of the cloud's metadata, or null if the interface has
 *     none
 */
record Nic(
    String name, boolean loopback, boolean up, @Nullable String mac, List<Network> addresses) {

  /**
   * The lock that serializes address removals and lifetime updates, because setting the lifetime of
   * an address that was just removed would add the address again.
   */
  static final Lock ADDRESS_CHANGE_LOCK = new ReentrantLock();

  private static final Path ROUTES_FILE = Path.of("/proc/net/route");

  /**
   * The index of the destination column in {@link #ROUTES_FILE}. The default route has a zero
   * destination and a zero mask.
   */
  private static final int DESTINATION_COLUMN = 1;

  private static final int MASK_COLUMN = 7;

  Nic {
    addresses = List.copyOf(addresses);
  }

  /** Loads the library that compares networks, which takes about 80 ms the first time. */
  static void preloadAddressLibrary() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    var _ = new Network(loopback, 8).contains(loopback);
  }

  /** An address with the length of its network's prefix. */
  record Network(InetAddress address, int prefix) {

    /** Returns whether {@code other} is in this subnet. */
    boolean contains(InetAddress other) {
      var addresses = new IPAddressGenerator();
      return addresses
          .from(address.getAddress())
          .toPrefixBlock(prefix)
          .contains(addresses.from(other.getAddress()));
    }
  }

  /** Returns snapshots of all network interfaces of this machine. */
  static List<Nic> all() throws IOException {
    return snapshotsOf(Collections.list(NetworkInterface.getNetworkInterfaces()));
  }

  /**
   * Returns snapshots of the given interfaces. Skips interfaces that no longer exist, because a
   * container's interface can disappear at any time.
   */
  static List<Nic> snapshotsOf(List<NetworkInterface> interfaces) throws IOException {
    List<Nic> nics = new ArrayList<>();
    for (NetworkInterface nic : interfaces) {
      try {
        nics.add(snapshotOf(nic));
      } catch (SocketException e) {
        if (NetworkInterface.getByName(nic.getName()) != null) {
          throw e;
        }
      }
    }
    return nics;
  }

  private static Nic snapshotOf(NetworkInterface nic) throws SocketException {
    byte[] mac = nic.getHardwareAddress();
    return new Nic(
        nic.getName(),
        nic.isLoopback(),
        nic.isUp(),
        mac == null ? null : HexFormat.ofDelimiter(":").formatHex(mac),
        nic.getInterfaceAddresses().stream().map(Nic::toNetwork).toList());
  }

  private static Network toNetwork(InterfaceAddress address) {
    return new Network(address.getAddress(), address.getNetworkPrefixLength());
  }

  /**
   * Returns the name of the IPv4 default route's interface, or null if there is no default route.
   */
  static @Nullable String defaultRouteInterfaceName() throws IOException {
    try {
      return Files.readAllLines(ROUTES_FILE).stream()
          .map(line -> line.split("\\s+"))
          .filter(line ->
              line.length > MASK_COLUMN
                  && isZero(line[DESTINATION_COLUMN])
                  && isZero(line[MASK_COLUMN]))
          .map(line -> line[0])
          .findFirst()
          .orElse(null);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  private static boolean isZero(String hex) {
    return !hex.isEmpty() && hex.chars().allMatch(digit -> digit == '0');
  }

  /** Returns whether the interface has this address. */
  boolean hasAddress(InetAddress address) {
    return addresses.stream().anyMatch(network -> network.address().equals(address));
  }

  /**
   * Returns the prefix length of an address that the interface {@linkplain #hasAddress has}. If the
   * address exists with two prefixes, Java reports the first for both.
   */
  int prefixLengthOf(InetAddress address) {
    return addresses.stream()
        .filter(network -> network.address().equals(address))
        .mapToInt(Network::prefix)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the interface's addresses of the same IP family as {@code address}, excluding {@code
   * address} itself and link-local addresses.
   */
  List<Network> otherAddresses(InetAddress address) {
    return addresses.stream()
        .filter(network -> !network.address().equals(address))
        .filter(network -> !network.address().isLinkLocalAddress())
        .filter(network -> isV6(network.address()) == isV6(address))
        .toList();
  }

  private static boolean isV6(InetAddress address) {
    return address instanceof Inet6Address;
  }

  /**
   * Returns the interface with the smallest subnet that contains the address, or empty if no
   * interface qualifies.
   *
   * @param preferredName the name of the interface that wins a tie and is used if no subnet
   *     contains the address, or null if there is no preference
   */
  static Optional<Nic> findBestForAddress(
      InetAddress address, List<Nic> nics, @Nullable String preferredName) {
    return nics.stream()
        .filter(nic ->
            nic.name().equals(preferredName)
                || (!nic.loopback() && nic.longestMatchingPrefix(address) > 0))
        .max(
            Comparator.<Nic>comparingInt(nic -> nic.longestMatchingPrefix(address))
                .thenComparing(nic -> nic.name().equals(preferredName)));
  }

  /**
   * Returns the interface's permanent (non-floating) addresses of the same IP family as the given
   * floating IP.
   */
  List<InetAddress> ownAddresses(InetAddress floatingIp) {
    return otherAddresses(floatingIp).stream()
        .map(Network::address)
        .filter(address -> !FloatingAddresses.contains(address))
        .toList();
  }

  /** Returns the primary IPv4 address. */
  InetAddress primaryAddress() throws IOException {
    return FloatingAddresses.primaryAddressOf(lookUpNetworkInterface(), Inet4Address.class);
  }

  /** Returns the kernel's index of the interface. */
  int index() throws IOException {
    return lookUpNetworkInterface().getIndex();
  }

  private NetworkInterface lookUpNetworkInterface() throws SocketException {
    NetworkInterface nic = NetworkInterface.getByName(name);
    if (nic == null) {
      throw new SocketException(name + " is gone");
    }
    return nic;
  }

  /**
   * Returns whether the interface has a permanent address besides the floating IP. For a floating
   * IPv6 address, a permanent IPv4 address is enough, because the floating IP is often the node's
   * only IPv6 address.
   */
  boolean hasOwnAddress(InetAddress floatingIp) {
    return !ownAddresses(floatingIp).isEmpty()
        || (isV6(floatingIp) && !ownAddresses(InetAddress.ofLiteral("0.0.0.0")).isEmpty());
  }

  /** Returns whether the text is an IP literal for the address, in any valid notation. */
  static boolean isSameAddress(String text, InetAddress address) {
    try {
      return InetAddress.ofLiteral(text).equals(address);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /**
   * Returns the prefix length of the smallest subnet that contains the address, among the subnets
   * of this interface's other addresses, or 0 if none contains it.
   */
  int longestMatchingPrefix(InetAddress address) {
    return otherAddresses(address).stream()
        .filter(network -> network.contains(address))
        .mapToInt(Network::prefix)
        .max()
        .orElse(0);
  }
}
