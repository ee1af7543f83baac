package dev.handoff.lab.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.beacon.link.DatagramCodec;
import dev.handoff.events.link.LinkMessage;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LinkRelaysTest {

  private final LinkRelays relays = new LinkRelays();
  private final LinkRelays.Route route;
  private final DatagramSocket beacon;

  LinkRelaysTest() throws IOException {
    route = relays.attachBeacon("a");
    beacon = new DatagramSocket(route.listen());
    beacon.setSoTimeout(60_000);
  }

  @AfterEach
  void close() {
    beacon.close();
    relays.close();
  }

  @Test
  void cutDropsOnlyTheDatagramsOfThatNode() throws IOException {
    relays.cut("b");
    send("b");

    assertEquals(send("c"), receive());
  }

  @Test
  void delayedDatagramIsOvertaken() throws IOException {
    relays.delay("b", Duration.ofHours(1));
    send("b");

    assertEquals(send("c"), receive());
  }

  @Test
  void jamDamagesDatagrams() throws IOException {
    relays.jam("a");

    assertNotEquals(send("b"), receive());
  }

  @Test
  void restoreEndsEveryFault() throws IOException {
    relays.cut("a");
    relays.jam("a");
    relays.delay("a", Duration.ofHours(1));

    relays.restore("a");

    assertEquals(send("b"), receive());
  }

  private String send(String from) throws IOException {
    byte[] datagram =
        new DatagramCodec(from, new byte[32])
            .encode(new LinkMessage(1, 0, true, 1, true, 0, LinkMessage.Mode.NORMAL));
    beacon.send(new DatagramPacket(datagram, datagram.length, route.advertise()));
    return HexFormat.of().formatHex(datagram);
  }

  private String receive() throws IOException {
    var packet = new DatagramPacket(new byte[DatagramCodec.MAX_SIZE], DatagramCodec.MAX_SIZE);
    beacon.receive(packet);
    return HexFormat.of().formatHex(packet.getData(), 0, packet.getLength());
  }
}
