package dev.handoff.beacon.link;

import dev.handoff.events.link.LinkMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and authenticates the datagrams from one process to one other. Not thread-safe.
 *
 * <pre>
 * version (1 byte), length of the sender's name (1), name,
 * sentAt (8), echo (8), promise (1), beat (8), stored (1), nudges (8), mode (1),
 * fields of later releases (ignored), HMAC-SHA256 of all that (32)
 * </pre>
 */
public final class DatagramCodec {

  /** The largest datagram, in bytes. No network fragments it. */
  public static final int MAX_SIZE = 508;

  private static final byte VERSION = 1;
  private static final int HEADER = 2;
  private static final int FIELDS = 35;
  private static final int TAG = 32;
  private static final List<LinkMessage.Mode> MODES = List.of(LinkMessage.Mode.values());

  private final byte[] sender;
  private final Mac mac;

  /** Creates the codec of one direction. Each direction has a key of its own. */
  public DatagramCodec(String sender, byte[] key) {
    this.sender = sender.getBytes(StandardCharsets.US_ASCII);
    this.mac = hmac(key);
  }

  static Mac hmac(byte[] key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HmacSHA256", e);
    }
  }

  /** Returns the node that a datagram claims to be from; empty if it is malformed. */
  public static String sender(byte[] datagram, int length) {
    if (length < HEADER || datagram[0] != VERSION) {
      return "";
    }
    int size = Byte.toUnsignedInt(datagram[1]);
    return length < HEADER + size
        ? ""
        : new String(datagram, HEADER, size, StandardCharsets.US_ASCII);
  }

  /** Returns the datagram of a message. */
  public byte[] encode(LinkMessage message) {
    ByteBuffer out = ByteBuffer.allocate(HEADER + sender.length + FIELDS + TAG);
    out.put(VERSION).put((byte) sender.length).put(sender);
    out.putLong(message.sentAt()).putLong(message.echo()).put((byte) (message.promise() ? 1 : 0));
    out.putLong(message.beat()).put((byte) (message.stored() ? 1 : 0));
    out.putLong(message.nudges()).put((byte) MODES.indexOf(message.mode()));
    mac.update(out.array(), 0, out.position());
    return out.put(mac.doFinal()).array();
  }

  /** Returns the message in the first {@code length} bytes; null if they are not authentic. */
  public @Nullable LinkMessage decode(byte[] datagram, int length) {
    int start = HEADER + sender.length;
    if (length < start + FIELDS + TAG) {
      return null;
    }
    mac.update(datagram, 0, length - TAG);
    if (!MessageDigest.isEqual(mac.doFinal(), Arrays.copyOfRange(datagram, length - TAG, length))) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(datagram, start, FIELDS);
    return new LinkMessage(
        in.getLong(),
        in.getLong(),
        in.get() == 1,
        in.getLong(),
        in.get() == 1,
        in.getLong(),
        mode(in.get()));
  }

  private static LinkMessage.Mode mode(int code) {
    return code >= 0 && code < MODES.size() ? MODES.get(code) : LinkMessage.Mode.NORMAL;
  }
}
