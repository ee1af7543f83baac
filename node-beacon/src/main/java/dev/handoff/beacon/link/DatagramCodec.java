package dev.handoff.beacon.link;

import dev.handoff.beacon.linux.TcpSegment;
import dev.handoff.events.link.LinkMessage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and authenticates the datagrams from one process to one other. Thread-safe.
 *
 * <pre>
 * kind (1 byte), length of the sender's name (1), name, fields, HMAC-SHA256 of all that (32)
 *
 * kind 1, a heartbeat: sentAt (8), echo (8), promise (1), beat (8), stored (1), nudges (8),
 *   mode (1), fields of later releases (ignored)
 * kind 2, resets: a number that grows (8), length of the address's name (1), name, and for each
 *   segment: the client as IPv6 (16), its port (2), the server's port (2), sequence (4),
 *   acknowledgment (4), whether it is a reset (1)
 * </pre>
 */
public final class DatagramCodec {

  /** The maximum size of a datagram, in bytes. It is small enough to avoid IP fragmentation. */
  public static final int MAX_SIZE = 508;

  private static final byte KIND_HEARTBEAT = 1;
  private static final byte KIND_RESETS = 2;
  private static final int SEGMENT_BYTES = 29;
  private static final int IPV6_BYTES = 16;
  private static final int HEADER_BYTES = 2;
  private static final int HEARTBEAT_FIELDS_BYTES = 35;
  private static final int HMAC_BYTES = 32;
  private static final List<LinkMessage.Mode> MODES = List.of(LinkMessage.Mode.values());

  private final byte[] sender;
  private final Mac mac;

  /**
   * The sequence number of the latest datagram of TCP resets that was encoded or decoded. One
   * counter is enough, because a codec is used for only one direction.
   */
  private long lastResetsSequence;

  /** Creates the codec for one direction between two nodes. Each direction has its own key. */
  public DatagramCodec(String sender, byte[] key) {
    this.sender = sender.getBytes(StandardCharsets.US_ASCII);
    this.mac = createHmac(key);
  }

  static Mac createHmac(byte[] key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HmacSHA256", e);
    }
  }

  /**
   * Returns the sender's name in a datagram, without authenticating it, or an empty string if the
   * datagram is malformed.
   */
  public static String claimedSender(byte[] datagram, int length) {
    if (length < HEADER_BYTES || (datagram[0] != KIND_HEARTBEAT && !hasResets(datagram))) {
      return "";
    }
    int nameLength = Byte.toUnsignedInt(datagram[1]);
    return length < HEADER_BYTES + nameLength
        ? ""
        : new String(datagram, HEADER_BYTES, nameLength, StandardCharsets.US_ASCII);
  }

  /**
   * Returns whether a datagram's header marks it as TCP resets rather than a heartbeat. Does not
   * authenticate the datagram.
   */
  static boolean hasResets(byte[] datagram) {
    return datagram[0] == KIND_RESETS;
  }

  /** Encodes a heartbeat message as a signed datagram. */
  public synchronized byte[] encode(LinkMessage message) {
    ByteBuffer out = allocateWithHeader(KIND_HEARTBEAT, HEARTBEAT_FIELDS_BYTES);
    out.putLong(message.sentAt()).putLong(message.echo()).put((byte) (message.promise() ? 1 : 0));
    out.putLong(message.beat()).put((byte) (message.stored() ? 1 : 0));
    out.putLong(message.nudges()).put((byte) MODES.indexOf(message.mode()));
    return signDatagram(out);
  }

  /** Encodes TCP resets as a signed datagram with the next sequence number. */
  synchronized byte[] encode(Resets resets) {
    byte[] name = resets.address().getBytes(StandardCharsets.US_ASCII);
    ByteBuffer out =
        allocateWithHeader(
            KIND_RESETS, Long.BYTES + 1 + name.length + SEGMENT_BYTES * resets.segments().size());
    out.putLong(++lastResetsSequence).put((byte) name.length).put(name);
    for (TcpSegment segment : resets.segments()) {
      byte[] client = segment.destination().getAddress().getAddress();
      if (client.length < IPV6_BYTES) {
        // Write the prefix of an IPv4-mapped IPv6 address (RFC 4291, 2.5.5.2).
        out.putLong(0).putInt(0xFFFF);
      }
      out.put(client)
          .putChar((char) segment.destination().getPort())
          .putChar((char) segment.sourcePort());
      out.putInt(segment.sequence()).putInt(segment.acknowledgment());
      out.put((byte) (segment.isReset() ? 1 : 0));
    }
    return signDatagram(out);
  }

  private ByteBuffer allocateWithHeader(byte kind, int payloadBytes) {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + sender.length + payloadBytes + HMAC_BYTES);
    return out.put(kind).put((byte) sender.length).put(sender);
  }

  private byte[] signDatagram(ByteBuffer out) {
    mac.update(out.duplicate().flip());
    return readBytes(out.put(mac.doFinal()).flip(), out.limit());
  }

  /**
   * Verifies the datagram in the first {@code length} bytes and returns its payload. Returns an
   * empty buffer if the datagram has another kind or is not authentic.
   */
  private ByteBuffer verifiedPayload(byte expectedKind, byte[] datagram, int length) {
    int start = HEADER_BYTES + sender.length;
    if (length < start + HMAC_BYTES || datagram[0] != expectedKind) {
      return ByteBuffer.allocate(0);
    }
    mac.update(datagram, 0, length - HMAC_BYTES);
    return MessageDigest.isEqual(
            mac.doFinal(), Arrays.copyOfRange(datagram, length - HMAC_BYTES, length))
        ? ByteBuffer.wrap(datagram, start, length - HMAC_BYTES - start)
        : ByteBuffer.allocate(0);
  }

  /**
   * Decodes a datagram of TCP resets. Returns null if the datagram is not authentic, is truncated,
   * or is not newer than all earlier datagrams of resets.
   */
  synchronized @Nullable Resets decodeResets(byte[] datagram, int length) {
    ByteBuffer in = verifiedPayload(KIND_RESETS, datagram, length);
    try {
      long number = in.getLong();
      if (number <= lastResetsSequence) {
        return null;
      }
      lastResetsSequence = number;
      String name =
          new String(readBytes(in, Byte.toUnsignedInt(in.get())), StandardCharsets.US_ASCII);
      List<TcpSegment> segments = new ArrayList<>();
      while (in.hasRemaining() && segments.size() < Resets.MAX_SEGMENTS) {
        var client =
            new InetSocketAddress(
                InetAddress.getByAddress(readBytes(in, IPV6_BYTES)), in.getChar());
        segments.add(new TcpSegment(in.getChar(), client, in.getInt(), in.getInt(), in.get() == 1));
      }
      return new Resets(name, segments);
    } catch (BufferUnderflowException | UnknownHostException _) {
      return null;
    }
  }

  private static byte[] readBytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  /**
   * Decodes the heartbeat message in the first {@code length} bytes, or returns null if they are
   * not an authentic heartbeat.
   */
  public synchronized @Nullable LinkMessage decode(byte[] datagram, int length) {
    ByteBuffer in = verifiedPayload(KIND_HEARTBEAT, datagram, length);
    if (in.remaining() < HEARTBEAT_FIELDS_BYTES) {
      return null;
    }
    return new LinkMessage(
        in.getLong(),
        in.getLong(),
        in.get() == 1,
        in.getLong(),
        in.get() == 1,
        in.getLong(),
        decodeMode(in.get()));
  }

  private static LinkMessage.Mode decodeMode(int code) {
    return code >= 0 && code < MODES.size() ? MODES.get(code) : LinkMessage.Mode.NORMAL;
  }
}
