package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;

/** Sends TCP segments that belong to no socket (raw(7)). Needs {@code CAP_NET_RAW}. */
public final class SegmentSender {

  private static final int IPPROTO_RAW = 255;

  /**
   * The size of {@code sockaddr_in6} in bytes. The kernel also accepts this size for the shorter
   * {@code sockaddr_in}.
   */
  private static final int SOCKADDR_BYTES = 28;

  private SegmentSender() {}

  /**
   * Sends TCP segments from an address of this machine, using the routes that apply to that source
   * address.
   *
   * @param segments the segments, whose destinations must have the same IP family as the source
   * @return the number of segments that the kernel accepted. A local firewall may reject segments
   * @throws IOException if this machine does not have the source address, or the process lacks
   *     {@code CAP_NET_RAW}
   */
  public static int send(InetAddress source, List<TcpSegment> segments) throws IOException {
    int socket = CLibrary.socket(CLibrary.addressFamily(source), CLibrary.SOCK_RAW, IPPROTO_RAW);
    try (Arena arena = Arena.ofConfined()) {
      CLibrary.bind(socket, allocateSocketAddress(arena, source));
      int sent = 0;
      for (TcpSegment segment : segments) {
        MemorySegment packet =
            arena.allocateFrom(ValueLayout.JAVA_BYTE, segment.toIpPacket(source));
        MemorySegment to = allocateSocketAddress(arena, segment.destination().getAddress());
        sent += CLibrary.sendTo(socket, packet, to, SOCKADDR_BYTES) > 0 ? 1 : 0;
      }
      return sent;
    } finally {
      CLibrary.close(socket);
    }
  }

  private static MemorySegment allocateSocketAddress(Arena arena, InetAddress address) {
    MemorySegment bytes = arena.allocate(SOCKADDR_BYTES, Integer.BYTES);
    bytes.set(ValueLayout.JAVA_SHORT, 0, CLibrary.addressFamily(address));
    bytes.asByteBuffer().put(address instanceof Inet6Address ? 8 : 4, address.getAddress());
    return bytes;
  }
}
