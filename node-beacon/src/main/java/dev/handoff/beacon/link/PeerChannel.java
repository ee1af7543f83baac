package dev.handoff.beacon.link;

import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/**
 * The keys and the sending socket for one peer process. The socket is connected, because only then
 * does the kernel report ICMP errors. One thread may send while another one receives.
 */
final class PeerChannel {

  private final LinkEndpoint endpoint;
  private final LinkKeys.Codecs codecs;
  private final DatagramChannel socket;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(DatagramCodec.MAX_SIZE);
  private @Nullable LinkMessage lastMessage;
  private boolean lastMessageIsUrgent;

  /**
   * Opens the socket.
   *
   * @throws IllegalArgumentException if the endpoint's address is malformed
   * @throws IOException if there is no route to it
   */
  PeerChannel(InetAddress source, LinkEndpoint endpoint, LinkKeys.Codecs codecs)
      throws IOException {
    this.endpoint = endpoint;
    this.codecs = codecs;
    InetSocketAddress target = LinkConfig.parse(endpoint.address());
    if (target.getPort() == 0) {
      throw new IllegalArgumentException("the address has no port");
    }
    socket = bind(new InetSocketAddress(source, 0));
    try {
      socket.connect(target).configureBlocking(false);
    } catch (IOException | UnsupportedAddressTypeException e) {
      socket.close();
      throw new IOException(e);
    }
  }

  static DatagramChannel bind(InetSocketAddress address) throws IOException {
    // For IPv4 on a dual-stack socket, the kernel looks up the route of every datagram.
    DatagramChannel channel =
        address.getAddress() instanceof Inet4Address
            ? DatagramChannel.open(StandardProtocolFamily.INET)
            : DatagramChannel.open();
    try {
      return channel.bind(address);
    } catch (IOException | UnsupportedAddressTypeException e) {
      channel.close();
      throw new IOException("UDP " + LinkConfig.format(address) + ": " + e, e);
    }
  }

  LinkEndpoint endpoint() {
    return endpoint;
  }

  /** Sends without blocking. Returns whether the peer's kernel has refused an earlier datagram. */
  boolean send(LinkMessage message) {
    buffer.clear().put(codecs.outgoing().encode(message)).flip();
    boolean refused = false;
    // A write that reports the error of an earlier datagram sends nothing.
    for (int attempt = 0; attempt < 2; attempt++) {
      try {
        socket.write(buffer);
        break;
      } catch (IOException e) {
        refused |= e instanceof PortUnreachableException;
      }
    }
    return refused;
  }

  /** Sends without blocking, from any thread. A datagram may be lost, so the caller repeats it. */
  void send(Resets resets) {
    try {
      socket.write(ByteBuffer.wrap(codecs.outgoing().encode(resets)));
    } catch (IOException _) {
      // The heartbeats find out what is wrong with the link.
    }
  }

  /** Returns the resets; null unless they are authentic and newer than all earlier ones. */
  @Nullable Resets acceptResets(byte[] datagram, int length) {
    return codecs.incoming().decodeResets(datagram, length);
  }

  /** Returns the message; null unless it is authentic and newer than all earlier ones. */
  @Nullable LinkMessage acceptMessage(byte[] datagram, int length) {
    LinkMessage message = codecs.incoming().decode(datagram, length);
    if (message == null || (lastMessage != null && message.sentAt() <= lastMessage.sentAt())) {
      return null;
    }
    lastMessageIsUrgent =
        lastMessage == null
            || message.nudges() != lastMessage.nudges()
            || message.mode() != lastMessage.mode();
    lastMessage = message;
    return message;
  }

  /** Whether the message that was accepted last is the first, a nudge, or a change of mode. */
  boolean isLastMessageUrgent() {
    return lastMessageIsUrgent;
  }

  void close() {
    closeQuietly(socket);
  }

  static void closeQuietly(DatagramChannel channel) {
    try {
      channel.close();
    } catch (IOException _) {
      // The descriptor is released anyway, and UDP has nothing to flush.
    }
  }
}
