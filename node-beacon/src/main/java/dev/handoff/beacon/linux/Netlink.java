package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A socket for requests to the kernel, in the format of netlink(7). The kernel queues its reply
 * before the send call returns, so no method has to wait for a reply. Only the thread that opens a
 * socket may use it.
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

  /** The mask that extracts an attribute's type. The upper two bits of the type field are flags. */
  private static final int ATTRIBUTE_TYPE_MASK = 0x3FFF;

  /** The size of {@code nlmsghdr} in bytes. */
  private static final int NLMSGHDR_BYTES = 16;

  private static final int NLATTR_BYTES = 4;
  private static final int SOCKADDR_NL_BYTES = 12;

  /**
   * The size of the message buffer in bytes, which is the most that the kernel puts into one
   * datagram.
   */
  private static final int BUFFER_BYTES = 32_768;

  private static final int MAX_REQUEST_BYTES = 256;

  private final int socket;
  private final Arena arena = Arena.ofConfined();
  private final MemorySegment buffer = arena.allocate(BUFFER_BYTES, Integer.BYTES);
  private final MemorySegment kernelAddress = arena.allocate(SOCKADDR_NL_BYTES, Integer.BYTES);

  /**
   * Receives the payload of each reply from the kernel. The buffer is valid only during the call.
   */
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

  /**
   * Returns an empty buffer for a request's payload, in the machine's byte order. When the request
   * is sent, the buffer's position marks the end of the payload.
   */
  static ByteBuffer newPayload() {
    return ByteBuffer.allocate(MAX_REQUEST_BYTES).order(ByteOrder.nativeOrder());
  }

  /** Appends a netlink attribute with the given type and value to the payload. */
  static void putAttribute(ByteBuffer payload, int type, ByteBuffer value) {
    payload.putShort((short) (NLATTR_BYTES + value.remaining())).putShort((short) type);
    payload.put(value.duplicate());
    payload.position(alignToFourBytes(payload.position()));
  }

  /**
   * Returns the value of the first attribute of the given type, or empty if there is none. The
   * payload's attributes start at {@code offset}.
   */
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

  /** Returns a copy of {@code length} bytes of the payload, starting at {@code offset}. */
  static byte[] copyBytes(ByteBuffer payload, int offset, int length) {
    byte[] copy = new byte[length];
    payload.get(offset, copy);
    return copy;
  }

  /**
   * Asks the kernel for all objects of one kind, such as all routes, and passes each object to the
   * reader.
   */
  void dump(int type, ByteBuffer payload, ReplyReader reader) throws IOException {
    int errno = sendAndReadReplies(type, NLM_F_DUMP, payload, reader);
    if (errno != 0) {
      throw new IOException("the kernel has refused a listing: errno " + errno);
    }
  }

  /**
   * Sends a request about one object, and passes any reply to the reader. Returns the kernel's
   * errno, or zero on success.
   */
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
