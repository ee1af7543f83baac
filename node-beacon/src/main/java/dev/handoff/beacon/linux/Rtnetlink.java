package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.Inet6Address;
import java.net.InetAddress;

/**
 * Sets the lifetime of an address, like {@code ip addr change ... valid_lft} (rtnetlink(7), {@code
 * linux/if_addr.h}). It calls the kernel directly, because it runs every second or two and must
 * work when no process can be started.
 */
public final class Rtnetlink {

  /** An unlimited lifetime: {@code INFINITY_LIFE_TIME}. */
  public static final long FOREVER = 0xFFFF_FFFFL;

  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  static final int AF_NETLINK = 16;
  static final int SOCK_RAW = 3;
  static final int NETLINK_ROUTE = 0;

  private static final short RTM_NEWADDR = 20;
  private static final short NLMSG_ERROR = 2;
  private static final short NLM_F_REQUEST = 0x1;
  private static final short NLM_F_ACK = 0x4;
  private static final short NLM_F_REPLACE = 0x100;

  private static final short IFA_ADDRESS = 1;
  private static final short IFA_LOCAL = 2;
  private static final short IFA_CACHEINFO = 6;
  private static final byte IFA_F_NODAD = 0x2;

  /** Bytes of {@code nlmsghdr}, {@code ifaddrmsg}, {@code rtattr} and {@code ifa_cacheinfo}. */
  private static final int HEADER = 16;

  private static final int ADDRESS_HEADER = 8;
  private static final int ATTRIBUTE_HEADER = 4;
  private static final int CACHE_INFO = 16;

  /** Size of {@code sockaddr_nl}. With only the family set, it addresses the kernel. */
  private static final int KERNEL_ADDRESS = 12;

  private static final int ANSWER = 512;

  private int socket = -1;
  private int sequence;

  /**
   * Sets the lifetime of an address, counted from now. The kernel removes the address within a
   * second after it expires.
   *
   * @param nic the interface's index
   * @param address added to the interface if missing
   * @param prefix the prefix length it was added with
   * @param seconds 1 or more, or {@link #FOREVER}
   * @throws IOException if the kernel refuses; the address is unchanged
   */
  public synchronized void setLifetime(int nic, InetAddress address, int prefix, long seconds)
      throws IOException {
    if (socket < 0) {
      socket = CLibrary.socket(AF_NETLINK, SOCK_RAW, NETLINK_ROUTE);
    }
    sequence++;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment kernel = arena.allocate(KERNEL_ADDRESS, Integer.BYTES);
      kernel.set(ValueLayout.JAVA_SHORT, 0, (short) AF_NETLINK);
      MemorySegment message = message(arena, nic, address, prefix, seconds);
      if (CLibrary.sendTo(socket, message, kernel, KERNEL_ADDRESS) != message.byteSize()) {
        throw new IOException("the kernel did not take a message about " + text(address));
      }
      int error = error(arena.allocate(ANSWER, Integer.BYTES));
      if (error != 0) {
        throw new IOException("the kernel refused %s: errno %d".formatted(text(address), -error));
      }
    }
  }

  private MemorySegment message(
      Arena arena, int nic, InetAddress address, int prefix, long seconds) {
    byte[] bytes = address.getAddress();
    boolean ipv6 = address instanceof Inet6Address;
    int length = HEADER + ADDRESS_HEADER + 3 * ATTRIBUTE_HEADER + 2 * bytes.length + CACHE_INFO;
    MemorySegment to = arena.allocate(length, Integer.BYTES);
    to.set(ValueLayout.JAVA_INT, 0, length);
    to.set(ValueLayout.JAVA_SHORT, 4, RTM_NEWADDR);
    to.set(ValueLayout.JAVA_SHORT, 6, (short) (NLM_F_REQUEST | NLM_F_ACK | NLM_F_REPLACE));
    to.set(ValueLayout.JAVA_INT, 8, sequence);
    to.set(ValueLayout.JAVA_BYTE, HEADER, (byte) (ipv6 ? AF_INET6 : AF_INET));
    to.set(ValueLayout.JAVA_BYTE, HEADER + 1, (byte) prefix);
    to.set(ValueLayout.JAVA_BYTE, HEADER + 2, ipv6 ? IFA_F_NODAD : 0);
    to.set(ValueLayout.JAVA_INT, HEADER + 4, nic);
    int at = HEADER + ADDRESS_HEADER;
    for (short type : new short[] {IFA_LOCAL, IFA_ADDRESS}) {
      attribute(to, at, type, bytes.length);
      MemorySegment.copy(bytes, 0, to, ValueLayout.JAVA_BYTE, at + ATTRIBUTE_HEADER, bytes.length);
      at += ATTRIBUTE_HEADER + bytes.length;
    }
    attribute(to, at, IFA_CACHEINFO, CACHE_INFO);
    // The kernel does not expire an address whose preferred lifetime is unlimited.
    to.set(ValueLayout.JAVA_INT, at + ATTRIBUTE_HEADER, (int) seconds);
    to.set(ValueLayout.JAVA_INT, at + ATTRIBUTE_HEADER + Integer.BYTES, (int) seconds);
    return to;
  }

  private static void attribute(MemorySegment to, int at, short type, int length) {
    to.set(ValueLayout.JAVA_SHORT, at, (short) (ATTRIBUTE_HEADER + length));
    to.set(ValueLayout.JAVA_SHORT, at + Short.BYTES, type);
  }

  /** Returns zero on success, else a negative errno. The kernel replies before the send returns. */
  private int error(MemorySegment answer) throws IOException {
    while (CLibrary.receive(socket, answer) >= HEADER + Integer.BYTES) {
      if (answer.get(ValueLayout.JAVA_SHORT, 4) == NLMSG_ERROR
          && answer.get(ValueLayout.JAVA_INT, 8) == sequence) {
        return answer.get(ValueLayout.JAVA_INT, HEADER);
      }
    }
    throw new IOException("the kernel did not answer");
  }

  private static String text(InetAddress address) {
    return address.getHostAddress();
  }
}
