package dev.handoff.beacon.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Lists and destroys this machine's TCP sockets, like {@code ss -K} (sock_diag(7), {@code
 * linux/inet_diag.h}). Only the thread that opens it may use it.
 */
public final class TcpSockets implements AutoCloseable {

  private static final int SOCK_DIAG_BY_FAMILY = 20;
  private static final int SOCK_DESTROY = 21;
  private static final int ENOENT = 2;
  private static final int EOPNOTSUPP = 95;
  private static final int ESTALE = 116;

  private static final int TCP_LISTEN = 10;

  /**
   * The bit mask of the TCP states that are treated as connected: ESTABLISHED, SYN_SENT, FIN_WAIT1,
   * FIN_WAIT2, CLOSE_WAIT, LAST_ACK and CLOSING.
   */
  private static final int CONNECTED_STATES =
      1 << 1 | 1 << 2 | 1 << 4 | 1 << 5 | 1 << 8 | 1 << 9 | 1 << 11;

  private static final long NO_COOKIE = -1;

  /**
   * The byte offset of the TCP state in {@code inet_diag_msg}. The following offsets refer to the
   * same struct.
   */
  private static final int STATE_OFFSET = 1;

  private static final int LOCAL_PORT_OFFSET = 4;
  private static final int REMOTE_PORT_OFFSET = 6;
  private static final int LOCAL_ADDRESS_OFFSET = 8;
  private static final int REMOTE_ADDRESS_OFFSET = 24;
  private static final int NIC_OFFSET = 40;
  private static final int COOKIE_OFFSET = 44;
  private static final int INODE_OFFSET = 68;

  /** The size of an address field in bytes. An IPv4 address uses only the first four bytes. */
  private static final int ADDRESS_BYTES = 16;

  private final Netlink kernel;

  /**
   * A TCP socket of this machine. An IPv4 connection of a dual-stack listener has IPv4 addresses
   * here.
   *
   * @param nicIndex the index of the interface to which the socket is bound, or zero if it is not
   *     bound to an interface
   * @param cookie the kernel's id of the socket, which distinguishes it from a later socket with
   *     the same addresses
   * @param inode the inode that identifies the socket in {@code /proc}, or zero if no process has
   *     the socket open
   */
  public record Socket(
      InetSocketAddress local, InetSocketAddress remote, int nicIndex, long cookie, long inode) {}

  private TcpSockets(Netlink kernel) {
    this.kernel = kernel;
  }

  /**
   * Opens a netlink socket to the kernel's socket diagnostics interface ({@code sock_diag}).
   *
   * @throws IOException if the kernel refuses
   */
  public static TcpSockets open() throws IOException {
    return new TcpSockets(Netlink.open(Netlink.NETLINK_SOCK_DIAG));
  }

  /**
   * Returns the listening sockets that meet a condition.
   *
   * @throws IOException if the kernel refuses
   */
  public List<Socket> listeners(Predicate<Socket> filter) throws IOException {
    return listSockets(1 << TCP_LISTEN, filter, Integer.MAX_VALUE);
  }

  /**
   * Returns up to {@code maxCount} connected sockets that match the filter.
   *
   * @throws IOException if the kernel refuses
   */
  public List<Socket> connections(Predicate<Socket> filter, int maxCount) throws IOException {
    return listSockets(CONNECTED_STATES, filter, maxCount);
  }

  private List<Socket> listSockets(int stateMask, Predicate<Socket> filter, int maxCount)
      throws IOException {
    List<Socket> found = new ArrayList<>();
    for (byte family : new byte[] {CLibrary.AF_INET, CLibrary.AF_INET6}) {
      ByteBuffer request =
          newRequestHeader(family, stateMask)
              .put(new byte[COOKIE_OFFSET + Long.BYTES - LOCAL_PORT_OFFSET]);
      kernel.dump(
          SOCK_DIAG_BY_FAMILY,
          request,
          reply -> {
            Socket socket = parseSocket(reply);
            if (found.size() < maxCount && filter.test(socket)) {
              found.add(socket);
            }
          });
    }
    return found;
  }

  /**
   * Returns whether this machine has a TCP connection between the given local and remote endpoints.
   *
   * @throws IOException if the kernel does not answer
   */
  public boolean isConnected(InetSocketAddress local, InetSocketAddress remote) throws IOException {
    List<Byte> states = new ArrayList<>();
    ByteBuffer request = buildRequestForSocket(new Socket(local, remote, 0, NO_COOKIE, 0));
    requireSuccessOrSocketGone(
        kernel.request(
            SOCK_DIAG_BY_FAMILY, 0, request, reply -> states.add(reply.get(STATE_OFFSET))));
    // Ignore a listening socket, because if no connection exists, the kernel replies with the
    // listener that would accept the connection.
    return states.stream().anyMatch(state -> state != TCP_LISTEN);
  }

  /**
   * Aborts a connection. Its process gets an error, and the kernel sends a reset if it still has
   * the local address. Needs {@code CAP_NET_ADMIN}.
   *
   * @throws IOException if the kernel refuses, or lacks {@code CONFIG_INET_DIAG_DESTROY}
   */
  public void destroy(Socket socket) throws IOException {
    int errno = kernel.request(SOCK_DESTROY, 0, buildRequestForSocket(socket), _ -> {});
    if (errno == EOPNOTSUPP) {
      throw new IOException(
          "this kernel cannot destroy sockets, so they stay until their servers time out");
    }
    requireSuccessOrSocketGone(errno);
  }

  /**
   * Throws if the errno reports a failure. Tolerates ENOENT and ESTALE, which only mean that the
   * socket does not exist, for example because it has just been closed.
   */
  private static void requireSuccessOrSocketGone(int errno) throws IOException {
    if (errno != 0 && errno != ENOENT && errno != ESTALE) {
      throw new IOException("the kernel has refused a request about a socket: errno " + errno);
    }
  }

  private static ByteBuffer newRequestHeader(byte family, int stateMask) {
    return Netlink.newPayload()
        .put(family)
        .put(CLibrary.IPPROTO_TCP)
        .putShort((short) 0)
        .putInt(stateMask);
  }

  private static ByteBuffer buildRequestForSocket(Socket socket) {
    ByteBuffer request = newRequestHeader(CLibrary.addressFamily(socket.local().getAddress()), -1);
    request.order(ByteOrder.BIG_ENDIAN);
    request.putShort((short) socket.local().getPort()).putShort((short) socket.remote().getPort());
    for (InetSocketAddress endpoint : List.of(socket.local(), socket.remote())) {
      int offset = request.position();
      request.put(endpoint.getAddress().getAddress()).position(offset + ADDRESS_BYTES);
    }
    return request
        .order(ByteOrder.nativeOrder())
        .putInt(socket.nicIndex())
        .putLong(socket.cookie());
  }

  private static Socket parseSocket(ByteBuffer reply) throws IOException {
    return new Socket(
        parseEndpoint(reply, LOCAL_ADDRESS_OFFSET, LOCAL_PORT_OFFSET),
        parseEndpoint(reply, REMOTE_ADDRESS_OFFSET, REMOTE_PORT_OFFSET),
        reply.getInt(NIC_OFFSET),
        reply.getLong(COOKIE_OFFSET),
        Integer.toUnsignedLong(reply.getInt(INODE_OFFSET)));
  }

  private static InetSocketAddress parseEndpoint(
      ByteBuffer reply, int addressOffset, int portOffset) throws IOException {
    int length = reply.get(0) == CLibrary.AF_INET ? Integer.BYTES : ADDRESS_BYTES;
    return new InetSocketAddress(
        InetAddress.getByAddress(Netlink.copyBytes(reply, addressOffset, length)),
        Short.toUnsignedInt(reply.duplicate().order(ByteOrder.BIG_ENDIAN).getShort(portOffset)));
  }

  @Override
  public void close() throws IOException {
    kernel.close();
  }
}
