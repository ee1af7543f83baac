package dev.handoff.beacon.linux;

import static dev.handoff.beacon.linux.TcpSegment.IPV4_HEADER;
import static dev.handoff.beacon.linux.TcpSegment.IPV6_HEADER;
import static dev.handoff.beacon.linux.TcpSegment.TCP_HEADER;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Captures the TCP resets on all interfaces, like tcpdump (packet(7)). This is the only way to
 * learn the sequence numbers of another process's connection. Needs {@code CAP_NET_RAW}. Only the
 * thread that opens a capture may use it.
 */
public final class ResetCapture implements AutoCloseable {

  private static final int AF_PACKET = 17;
  private static final int SOCK_DGRAM = 2;
  private static final short ETH_P_ALL = 3;
  private static final int SO_ATTACH_FILTER = 26;

  /** The offset of the flags in a TCP header. */
  private static final int TCP_FLAGS_OFFSET = 13;

  /**
   * The classic BPF opcode that loads one byte of the packet. This and the following opcodes are
   * from {@code linux/filter.h}.
   */
  private static final int LOAD_BYTE = 0x30;

  private static final int IF_EQUAL = 0x15;
  private static final int IF_SET = 0x45;
  private static final int JUMP = 0x05;
  private static final int RETURN = 0x06;

  /**
   * A BPF program that accepts only TCP resets, so that the traffic of a busy node does not fill
   * the socket's buffer. Each row holds an opcode, the number of rows to skip if the condition is
   * true, the number to skip if it is false, and the operand.
   */
  private static final int[][] RESET_FILTER = {
    {LOAD_BYTE, 0, 0, 0},
    {IF_EQUAL, 0, 4, TcpSegment.IPV4_FIRST_BYTE},
    {LOAD_BYTE, 0, 0, 9}, // Load the protocol field of the IPv4 header.
    {IF_EQUAL, 0, 7, CLibrary.IPPROTO_TCP},
    {LOAD_BYTE, 0, 0, IPV4_HEADER + TCP_FLAGS_OFFSET},
    {JUMP, 0, 0, 3},
    {LOAD_BYTE, 0, 0, 6}, // Load the next-header field of the IPv6 header.
    {IF_EQUAL, 0, 3, CLibrary.IPPROTO_TCP},
    {LOAD_BYTE, 0, 0, IPV6_HEADER + TCP_FLAGS_OFFSET},
    {IF_SET, 0, 1, TcpSegment.RST},
    {RETURN, 0, 0, IPV6_HEADER + TCP_HEADER},
    {RETURN, 0, 0, 0}
  };

  private final int socket;
  private final Arena arena = Arena.ofConfined();
  private final MemorySegment packet = arena.allocate(IPV6_HEADER + TCP_HEADER);

  private ResetCapture(int socket) {
    this.socket = socket;
  }

  /**
   * Opens a packet socket and starts capturing TCP resets.
   *
   * @throws IOException if the kernel refuses
   */
  public static ResetCapture open() throws IOException {
    int allProtocols =
        Netlink.newPayload().putShort(ETH_P_ALL).order(ByteOrder.BIG_ENDIAN).getShort(0);
    ResetCapture capture = new ResetCapture(CLibrary.socket(AF_PACKET, SOCK_DGRAM, allProtocols));
    try {
      capture.attachResetPacketFilter();
    } catch (IOException e) {
      capture.close();
      throw e;
    }
    return capture;
  }

  private void attachResetPacketFilter() throws IOException {
    MemorySegment instructions =
        arena.allocate((long) RESET_FILTER.length * Long.BYTES, Long.BYTES);
    ByteBuffer code = instructions.asByteBuffer().order(ByteOrder.nativeOrder());
    for (int[] instruction : RESET_FILTER) {
      code.putShort((short) instruction[0])
          .put((byte) instruction[1])
          .put((byte) instruction[2])
          .putInt(instruction[3]);
    }
    MemorySegment program = arena.allocate(ValueLayout.ADDRESS, 2);
    program.set(ValueLayout.JAVA_SHORT, 0, (short) RESET_FILTER.length);
    program.setAtIndex(ValueLayout.ADDRESS, 1, instructions);
    CLibrary.setSocketOption(socket, SO_ATTACH_FILTER, program);
  }

  /**
   * Returns the TCP resets with the given source address that were captured since the last call.
   * The socket's buffer holds about 200 resets.
   *
   * @throws IOException if the C library cannot be called
   */
  public List<TcpSegment> drainResetsFrom(InetAddress source) throws IOException {
    ByteBuffer bytes = packet.asByteBuffer();
    ByteBuffer sourceBytes = ByteBuffer.wrap(source.getAddress());
    int addressBytes = sourceBytes.limit();
    int tcpOffset = addressBytes == Integer.BYTES ? IPV4_HEADER : IPV6_HEADER;
    List<TcpSegment> resets = new ArrayList<>();
    for (long length; (length = CLibrary.receive(socket, packet)) > 0; ) {
      // Read the addresses just before the TCP header, because both the IPv4 and the IPv6 header
      // end with the source address and the destination address.
      if (length >= tcpOffset + TCP_HEADER
          && bytes.slice(tcpOffset - 2 * addressBytes, addressBytes).equals(sourceBytes)
          && (bytes.get(tcpOffset + TCP_FLAGS_OFFSET) & TcpSegment.RST) != 0) {
        InetAddress to =
            InetAddress.getByAddress(
                Netlink.copyBytes(bytes, tcpOffset - addressBytes, addressBytes));
        bytes.position(tcpOffset);
        resets.add(
            new TcpSegment(
                bytes.getChar(),
                new InetSocketAddress(to, bytes.getChar()),
                bytes.getInt(),
                bytes.getInt(),
                true));
      }
    }
    return resets;
  }

  @Override
  public void close() throws IOException {
    arena.close();
    CLibrary.close(socket);
  }
}
