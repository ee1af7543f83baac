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

  /** Bytes of {@code sockaddr_in6}, which a {@code sockaddr_in} may have too. */
  private static final int SOCKADDR_BYTES = 28;

  private SegmentSender() {}

  /**
   * Sends segments from an address of this machine, by the routes of that address.
   *
   * @param segments to addresses of the same family
   * @return how many the kernel has taken. A firewall may refuse them
   * @throws IOException if the machine lacks the address, or the process the capability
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
