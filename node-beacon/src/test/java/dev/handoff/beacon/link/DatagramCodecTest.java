package dev.handoff.beacon.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.events.link.LinkMessage;
import java.nio.ByteBuffer;
import java.util.HexFormat;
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
      assertEquals(length < 3 ? "" : "a", DatagramCodec.sender(datagram, length));
      assertNull(codec.decode(datagram, length));
    }
  }

  @Test
  void ignoresFieldsOfLaterReleases() {
    byte[] longer =
        ByteBuffer.allocate(datagram.length + 32)
            .put(datagram)
            .put(DatagramCodec.hmac(key).doFinal(datagram))
            .array();

    assertEquals(MESSAGE, codec.decode(longer, longer.length));
  }
}
