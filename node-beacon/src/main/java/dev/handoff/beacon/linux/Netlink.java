package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A socket for requests to the kernel, in the format of netlink(7). The kernel has answered before
 * a request returns, so nothing here waits. Only the thread that opens a socket may use it.
 */
final class Netlink implements AutoCloseable {

  static final int AF_NETLINK = 16;

  static final int NETLINK_ROUTE = 0;
  static final int NETLINK_SOCK_DIAG = 4;
  static final int NETLINK_NETFILTER = 12;

  static final int NLM_F_REPLACE = 0x100;

  private static final int NLM_F_REQUEST = 0x1;
  private static final int NLM_F_ACK = 0x4;
  private static final int NLM_F_DUMP = 0x300;
  private static final int NLMSG_ERROR = 2;
  private static final int NLMSG_DONE = 3;

  /** The upper two bits of an attribute's type are flags. */
  private static final int ATTRIBUTE_TYPE_MASK = 0x3FFF;

  /** Bytes of {@code nlmsghdr}, {@code nlattr} and {@code sockaddr_nl}. */
  private static final int NLMSGHDR_BYTES = 16;

  private static final int NLATTR_BYTES = 4;
  private static final int SOCKADDR_NL_BYTES = 12;

  /** The kernel puts at most this many bytes into one datagram. */
  private static final int BUFFER_BYTES = 32_768;

  private static final int MAX_REQUEST_BYTES = 256;

  private final int socket;
  private final Arena arena = Arena.ofConfined();
  private final MemorySegment buffer = arena.allocate(BUFFER_BYTES, Integer.BYTES);
  private final MemorySegment kernelAddress = arena.allocate(SOCKADDR_NL_BYTES, Integer.BYTES);

  /** Gets the payload of each answer. It is valid only during the call. */
  interface ReplyReader {
    void read(ByteBuffer payload) throws IOException;
  }

  private Netlink(int socket) {
    this.socket = socket;
    kernelAddress.set(ValueLayout.JAVA_SHORT, 0, (short) AF_NETLINK);
  }

  static Netlink open(int protocol) throws IOException {
    return new Netlink(CLibrary.socket(AF_NETLINK, CLibrary.SOCK_RAW, protocol));
  }

  /** Returns an empty payload in the machine's byte order. It ends at its position. */
  static ByteBuffer newPayload() {
    return ByteBuffer.allocate(MAX_REQUEST_BYTES).order(ByteOrder.nativeOrder());
  }

  /** Appends an attribute. */
  static void putAttribute(ByteBuffer payload, int type, ByteBuffer value) {
    payload.putShort((short) (NLATTR_BYTES + value.remaining())).putShort((short) type);
    payload.put(value.duplicate());
    payload.position(alignToFourBytes(payload.position()));
  }

  /** Returns the value of an attribute, among those that begin at an offset. */
  static Optional<ByteBuffer> findAttribute(ByteBuffer payload, int offset, int type) {
    int position = offset;
    while (position + NLATTR_BYTES <= payload.limit()) {
      int length = Short.toUnsignedInt(payload.getShort(position));
      if ((payload.getShort(position + Short.BYTES) & ATTRIBUTE_TYPE_MASK) == type) {
        return Optional.of(
            sliceInNativeOrder(payload, position + NLATTR_BYTES, length - NLATTR_BYTES));
      }
      position += alignToFourBytes(Math.max(length, NLATTR_BYTES));
    }
    return Optional.empty();
  }

  /** Returns a copy of some bytes. */
  static byte[] copyBytes(ByteBuffer payload, int offset, int length) {
    byte[] copy = new byte[length];
    payload.get(offset, copy);
    return copy;
  }

  /** Reads all objects of a kind. */
  void dump(int type, ByteBuffer payload, ReplyReader reader) throws IOException {
    int errno = sendAndReadReplies(type, NLM_F_DUMP, payload, reader);
    if (errno != 0) {
      throw new IOException("the kernel has refused a listing: errno " + errno);
    }
  }

  /** Returns the errno of a request about one object; zero: it has succeeded. */
  int request(int type, int flags, ByteBuffer payload, ReplyReader reader) throws IOException {
    return sendAndReadReplies(type, NLM_F_ACK | flags, payload, reader);
  }

  private int sendAndReadReplies(int type, int flags, ByteBuffer payload, ReplyReader reader)
      throws IOException {
    int size = NLMSGHDR_BYTES + payload.position();
    ByteBuffer bytes = buffer.asByteBuffer().order(ByteOrder.nativeOrder());
    bytes.putInt(size).putShort((short) type).putShort((short) (NLM_F_REQUEST | flags)).putLong(0);
    bytes.put(payload.duplicate().flip());
    if (CLibrary.sendTo(socket, buffer.asSlice(0, size), kernelAddress, SOCKADDR_NL_BYTES)
        != size) {
      throw new IOException("the kernel did not take a netlink message");
    }
    while (true) {
      long received = CLibrary.receive(socket, buffer);
      if (received < NLMSGHDR_BYTES) {
        throw new IOException("the kernel did not answer a netlink message");
      }
      for (int position = 0;
          position < received;
          position += alignToFourBytes(bytes.getInt(position))) {
        int kind = bytes.getShort(position + Integer.BYTES);
        if (kind == NLMSG_ERROR || kind == NLMSG_DONE) {
          return -bytes.getInt(position + NLMSGHDR_BYTES);
        }
        reader.read(
            sliceInNativeOrder(
                bytes, position + NLMSGHDR_BYTES, bytes.getInt(position) - NLMSGHDR_BYTES));
      }
    }
  }

  private static ByteBuffer sliceInNativeOrder(ByteBuffer bytes, int offset, int length) {
    return bytes.slice(offset, length).order(ByteOrder.nativeOrder());
  }

  private static int alignToFourBytes(int length) {
    return Math.ceilDiv(length, Integer.BYTES) * Integer.BYTES;
  }

  @Override
  public void close() throws IOException {
    arena.close();
    CLibrary.close(socket);
  }
}
