package dev.handoff.beacon.linux;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A TCP reset or an empty ACK (RFC 9293). The source address is supplied when the segment is sent.
 *
 * @param sourcePort the sender's TCP port
 * @param isReset true for a reset, or false for an empty ACK
 */
public record TcpSegment(
    int sourcePort,
    InetSocketAddress destination,
    int sequence,
    int acknowledgment,
    boolean isReset) {

  static final int IPV4_HEADER = 20;
  static final int IPV6_HEADER = 40;
  static final int TCP_HEADER = 20;
  static final byte RST = 0x04;

  /** The first byte of an IPv4 header without options. */
  static final byte IPV4_FIRST_BYTE = 0x45;

  private static final int IPV6_FIRST_WORD = 0x6000_0000;
  private static final byte ACK = 0x10;
  private static final byte HOP_LIMIT = 64;
  private static final short WINDOW = 1024;

  /** The upper bound of a TCP window, in bytes (RFC 7323). */
  private static final int MAX_WINDOW = 1 << 30;

  /**
   * Returns an empty ACK that provokes a reset of a connection whose sequence numbers are unknown.
   * The client answers with the correct sequence numbers, and a kernel that does not have the
   * connection replies with a reset. Pacemaker's {@code portblock} agent calls this a tickle ACK.
   */
  public static TcpSegment tickleAck(int port, InetSocketAddress to) {
    return new TcpSegment(port, to, 0, 0, false);
  }

  /**
   * Returns this reset converted to an empty ACK whose sequence number lies before the receiver's
   * window, which forces the receiver to answer. Returns this segment if it already is an ACK.
   */
  public TcpSegment withoutReset() {
    return isReset
        ? new TcpSegment(sourcePort, destination, sequence - MAX_WINDOW, acknowledgment, false)
        : this;
  }

  /**
   * Returns this segment encoded as an IP packet with the given source address. The kernel fills in
   * the checksum of an IPv4 header.
   */
  byte[] toIpPacket(InetAddress source) {
    ByteBuffer packet = ByteBuffer.allocate(IPV6_HEADER + TCP_HEADER);
    if (source instanceof Inet6Address) {
      packet
          .putInt(IPV6_FIRST_WORD)
          .putShort((short) TCP_HEADER)
          .put(CLibrary.IPPROTO_TCP)
          .put(HOP_LIMIT);
    } else {
      packet
          .put(IPV4_FIRST_BYTE)
          .put((byte) 0)
          .putShort((short) (IPV4_HEADER + TCP_HEADER))
          .putInt(0);
      packet.put(HOP_LIMIT).put(CLibrary.IPPROTO_TCP).putShort((short) 0);
    }
    int addressesOffset = packet.position();
    packet.put(source.getAddress()).put(destination.getAddress().getAddress());
    packet.putShort((short) sourcePort).putShort((short) destination.getPort());
    packet.putInt(sequence).putInt(acknowledgment);
    packet.put((byte) (TCP_HEADER << 2)).put(isReset ? RST | ACK : ACK).putShort(WINDOW);
    int sum = CLibrary.IPPROTO_TCP + TCP_HEADER;
    for (int offset = addressesOffset; offset < packet.position(); offset += Short.BYTES) {
      sum += Short.toUnsignedInt(packet.getShort(offset));
    }
    packet.putShort((short) Math.floorMod(-sum, 0xFFFF)).putShort((short) 0);
    return Netlink.copyBytes(packet, 0, packet.position());
  }
}
