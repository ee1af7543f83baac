package dev.handoff.beacon.linux;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads addresses and sets their lifetimes, like {@code ip addr} (rtnetlink(7), {@code
 * linux/if_addr.h}). It calls the kernel directly, because it runs every second or two and must
 * work when no process can be started.
 */
public final class Rtnetlink {

  /** An unlimited lifetime: {@code INFINITY_LIFE_TIME}. */
  public static final long FOREVER = 0xFFFF_FFFFL;

  private static final int RTM_NEWADDR = 20;
  private static final int RTM_GETADDR = 22;

  private static final int IFA_ADDRESS = 1;
  private static final int IFA_LOCAL = 2;
  private static final int IFA_CACHEINFO = 6;
  private static final int IFA_FLAGS = 8;
  private static final int IFA_F_NODAD = 0x2;
  private static final int IFA_F_NOPREFIXROUTE = 0x200;

  /** The size of {@code ifaddrmsg} in bytes. */
  private static final int IFADDRMSG_BYTES = 8;

  private Rtnetlink() {}

  /**
   * The remaining lifetime of an address. Each value is in seconds, or is {@link #FOREVER}.
   *
   * @param preferredSeconds the time until the address is deprecated, which is at most {@code
   *     validSeconds}
   * @param validSeconds the time until the address expires. The kernel takes up to a second longer
   *     to remove it
   */
  public record Lifetime(long preferredSeconds, long validSeconds) {

    /** The lifetime of an address that never expires. */
    public static final Lifetime UNLIMITED = new Lifetime(FOREVER, FOREVER);
  }

  /**
   * An address of this machine.
   *
   * @param nicIndex the index of its interface
   * @param prefixLength the length of its network's prefix
   */
  public record Entry(int nicIndex, InetAddress address, int prefixLength, Lifetime lifetime) {}

  /**
   * Returns all IP addresses of this machine in the kernel's order, in which a primary address
   * precedes the other addresses of its subnet.
   *
   * @throws IOException if the kernel refuses
   */
  public static List<Entry> listAddresses() throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      kernel.dump(
          RTM_GETADDR,
          Netlink.newPayload().putLong(0),
          reply -> {
            if (reply.get(0) == CLibrary.AF_INET || reply.get(0) == CLibrary.AF_INET6) {
              entries.add(parseAddressEntry(reply));
            }
          });
    }
    return entries;
  }

  private static Entry parseAddressEntry(ByteBuffer reply) throws IOException {
    // Prefer IFA_LOCAL, because on a point-to-point interface IFA_ADDRESS is the peer's address.
    ByteBuffer address =
        Netlink.findAttribute(reply, IFADDRMSG_BYTES, IFA_LOCAL)
            .or(() -> Netlink.findAttribute(reply, IFADDRMSG_BYTES, IFA_ADDRESS))
            .orElseThrow(() -> new IOException("the kernel lists an address without its bytes"));
    Lifetime lifetime =
        Netlink.findAttribute(reply, IFADDRMSG_BYTES, IFA_CACHEINFO)
            .map(info ->
                new Lifetime(
                    Integer.toUnsignedLong(info.getInt()), Integer.toUnsignedLong(info.getInt())))
            .orElse(Lifetime.UNLIMITED);
    return new Entry(
        reply.getInt(Integer.BYTES),
        InetAddress.getByAddress(Netlink.copyBytes(address, 0, address.limit())),
        Byte.toUnsignedInt(reply.get(1)),
        lifetime);
  }

  /**
   * Sets the lifetime of an address, counted from now.
   *
   * @param entry the address, which the kernel adds to the interface if it is missing
   * @param lifetime the new lifetime, which must be valid for at least one second
   * @throws IOException if the kernel refuses; the address is unchanged
   */
  public static void setLifetime(Entry entry, Lifetime lifetime) throws IOException {
    InetAddress address = entry.address();
    ByteBuffer request = Netlink.newPayload();
    request.put(CLibrary.addressFamily(address)).put((byte) entry.prefixLength());
    request.putShort((short) 0).putInt(entry.nicIndex());
    if (address instanceof Inet6Address) {
      // Set IFA_F_NOPREFIXROUTE if the interface has another address in the same subnet. Otherwise
      // Linux would let the route to the IPv6 subnet expire with this address, although the node's
      // own address still needs the route.
      int flags = IFA_F_NODAD | (hasOtherAddressInSubnet(entry) ? IFA_F_NOPREFIXROUTE : 0);
      Netlink.putAttribute(request, IFA_FLAGS, Netlink.newPayload().putInt(flags).flip());
    }
    Netlink.putAttribute(request, IFA_LOCAL, ByteBuffer.wrap(address.getAddress()));
    Netlink.putAttribute(request, IFA_ADDRESS, ByteBuffer.wrap(address.getAddress()));
    ByteBuffer times = Netlink.newPayload();
    times
        .putInt((int) lifetime.preferredSeconds())
        .putInt((int) lifetime.validSeconds())
        .putLong(0);
    Netlink.putAttribute(request, IFA_CACHEINFO, times.flip());
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      int errno = kernel.request(RTM_NEWADDR, Netlink.NLM_F_REPLACE, request, _ -> {});
      if (errno != 0) {
        throw new IOException(
            "the kernel refused %s: errno %d".formatted(address.getHostAddress(), errno));
      }
    }
  }

  private static boolean hasOtherAddressInSubnet(Entry entry) throws IOException {
    return listAddresses().stream()
        .filter(other ->
            other.nicIndex() == entry.nicIndex() && other.prefixLength() == entry.prefixLength())
        .filter(other -> !other.address().equals(entry.address()))
        .anyMatch(other -> networkPrefixBits(other).equals(networkPrefixBits(entry)));
  }

  private static BigInteger networkPrefixBits(Entry entry) {
    byte[] bytes = entry.address().getAddress();
    return new BigInteger(1, bytes).shiftRight(bytes.length * Byte.SIZE - entry.prefixLength());
  }
}
