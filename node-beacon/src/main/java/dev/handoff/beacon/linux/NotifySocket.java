package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Sends datagrams to a Unix socket, like sd_notify(3). Java has no Unix datagram sockets, so this
 * class calls the C library. Running {@code systemd-notify} instead would need a process per
 * keep-alive, and systemd would have to trust every process of the unit.
 */
public final class NotifySocket {

  private static final int AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;

  /** The size of the {@code sun_family} field in bytes. */
  private static final int FAMILY_BYTES = 2;

  /** The maximum length of {@code sun_path} in bytes. */
  private static final int MAX_PATH_BYTES = 107;

  private final String path;

  /** The socket's file descriptor, or -1 until the first message opens the socket. */
  private int socket = -1;

  /**
   * Creates an unopened socket.
   *
   * @param path the path of the socket file, or {@code @} followed by a name in the abstract
   *     namespace
   */
  public NotifySocket(String path) {
    this.path = path;
  }

  /**
   * Sends one message.
   *
   * @throws IOException if the socket's address is invalid or the message cannot be sent
   */
  public void send(String message) throws IOException {
    byte[] name = path.getBytes(StandardCharsets.UTF_8);
    if (name.length > MAX_PATH_BYTES || !(path.startsWith("/") || path.startsWith("@"))) {
      throw new IOException("NOTIFY_SOCKET is not the address of a Unix socket: " + path);
    }
    if (name[0] == '@') {
      name[0] = 0;
    }
    if (socket < 0) {
      socket = CLibrary.socket(AF_UNIX, SOCK_DGRAM, 0);
    }
    byte[] text = message.getBytes(StandardCharsets.UTF_8);
    // Count the terminating NUL byte only for a file path, because a name in the abstract namespace
    // has no terminator.
    int length = FAMILY_BYTES + name.length + (name[0] == 0 ? 0 : 1);
    ByteBuffer fields = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
    fields.putShort((short) AF_UNIX).put(name);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocateFrom(ValueLayout.JAVA_BYTE, fields.array());
      MemorySegment bytes = arena.allocateFrom(ValueLayout.JAVA_BYTE, text);
      if (CLibrary.sendTo(socket, bytes, address, length) != text.length) {
        throw new IOException("sendto " + path + " did not take the message");
      }
    }
  }
}
