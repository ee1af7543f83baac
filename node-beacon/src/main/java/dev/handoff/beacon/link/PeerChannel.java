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
   * Opens a UDP socket that is connected to the peer.
   *
   * @throws IllegalArgumentException if the endpoint's address is malformed
   * @throws IOException if there is no route to the peer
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
    // Open an IPv4-only socket for an IPv4 address, because on a dual-stack socket the kernel would
    // look up the route again for every datagram.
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

  /**
   * Sends a message without blocking. Returns whether the peer's kernel has refused an earlier
   * datagram with ICMP "port unreachable".
   */
  boolean send(LinkMessage message) {
    buffer.clear().put(codecs.outgoing().encode(message)).flip();
    boolean refused = false;
    // Try twice. If an earlier datagram caused an ICMP error, the first write only reports that
    // error and sends nothing.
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

  /**
   * Sends TCP resets for the peer to relay, without blocking. The datagram may be lost, so the
   * caller must repeat it. Thread-safe.
   */
  void send(Resets resets) {
    try {
      socket.write(ByteBuffer.wrap(codecs.outgoing().encode(resets)));
    } catch (IOException _) {
      // Ignore the error, because the link's heartbeats detect a broken link anyway.
    }
  }

  /**
   * Decodes a datagram of TCP resets, or returns null if it is not authentic or not newer than all
   * earlier datagrams of resets.
   */
  @Nullable Resets acceptResets(byte[] datagram, int length) {
    return codecs.incoming().decodeResets(datagram, length);
  }

  /**
   * Decodes a heartbeat datagram and records it as the peer's latest message. Returns null if it is
   * not authentic or not newer than all earlier messages.
   */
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

  /**
   * Returns whether the last accepted message should wake the loop. It should if it is the peer's
   * first message, asks this node to poll for orders, or changes the peer's mode.
   */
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
      // Ignore the error, because the descriptor is released anyway and UDP has no data to flush.
    }
  }
}
