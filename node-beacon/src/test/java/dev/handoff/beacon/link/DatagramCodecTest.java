package dev.handoff.beacon.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.linux.TcpSegment;
import dev.handoff.events.link.LinkMessage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatagramCodecTest {

  private static final LinkMessage MESSAGE =
      new LinkMessage(1, 2, true, 3, true, 4, LinkMessage.Mode.CLOSING);

  private final byte[] key = new byte[32];
  private final DatagramCodec codec = new DatagramCodec("a", key);
  private final byte[] datagram = codec.encode(MESSAGE);

  @Test
  void wireFormatIsStable() {
    assertEquals(
        "010161 0000000000000001 0000000000000002 01 0000000000000003 01 0000000000000004 03"
            .replace(" ", ""),
        HexFormat.of().formatHex(datagram, 0, datagram.length - 32));
  }

  @Test
  void rejectsEveryChangedByte() {
    for (int i = 0; i < datagram.length; i++) {
      byte[] changed = datagram.clone();
      changed[i] ^= 1;

      assertNull(codec.decode(changed, changed.length), "byte " + i);
    }
  }

  @Test
  void rejectsEveryTruncation() {
    for (int length = 0; length < datagram.length; length++) {
      assertEquals(length < 3 ? "" : "a", DatagramCodec.claimedSender(datagram, length));
      assertNull(codec.decode(datagram, length));
    }
  }

  @Test
  void ignoresFieldsOfLaterReleases() {
    byte[] longer =
        ByteBuffer.allocate(datagram.length + 32)
            .put(datagram)
            .put(DatagramCodec.createHmac(key).doFinal(datagram))
            .array();

    assertEquals(MESSAGE, codec.decode(longer, longer.length));
  }

  private static Resets fullDatagram() {
    var v4 = new InetSocketAddress(InetAddress.ofLiteral("198.51.100.7"), 65_535);
    var v6 = new InetSocketAddress(InetAddress.ofLiteral("2001:db8::7"), 1);
    List<TcpSegment> segments = new ArrayList<>(List.of(TcpSegment.tickleAck(40_000, v4)));
    segments.addAll(
        Collections.nCopies(Resets.MAX_SEGMENTS - 1, new TcpSegment(80, v6, -1, 2, true)));
    return new Resets("r".repeat(63), segments);
  }

  @Test
  void resetsFitBesideTheLongestNames() {
    String node = "n".repeat(63);

    byte[] full = new DatagramCodec(node, key).encode(fullDatagram());

    assertTrue(full.length <= DatagramCodec.MAX_SIZE);
    assertEquals(fullDatagram(), new DatagramCodec(node, key).decodeResets(full, full.length));
  }

  @Test
  void rejectsResetsWithAnyChangedByte() {
    byte[] full = codec.encode(fullDatagram());
    for (int i = 0; i < full.length; i++) {
      byte[] changed = full.clone();
      changed[i] ^= 1;
      assertNull(new DatagramCodec("a", key).decodeResets(changed, full.length), "byte " + i);
    }
  }

  @Test
  void resetsAreNoHeartbeat() {
    byte[] full = codec.encode(fullDatagram());

    assertNull(codec.decode(full, full.length));
  }
}
