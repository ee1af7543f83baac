package dev.handoff.beacon.link;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.linux.TcpSegment;
import dev.handoff.beacon.log.RecordedLog;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.testing.FreeUdpPort;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a is a real socket on loopback. The test plays node b. */
@Timeout(60)
class LinkSocketTest {

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
  private final BlockingQueue<Resets> resets = new LinkedBlockingQueue<>();
  private final int port = FreeUdpPort.find();
  private final InetSocketAddress peerAddress = new InetSocketAddress(LOOPBACK, FreeUdpPort.find());
  private final LinkKeys keys = new LinkKeys(new Identity("web", "b", "boot"));
  private final LinkEndpoint peer =
      new LinkEndpoint(LinkConfig.format(peerAddress), keys.publicKey());
  private final LinkSocket socket =
      new LinkSocket(
          new Identity("web", "a", "boot"),
          new LinkConfig(LinkConfig.parse("127.0.0.1"), LinkConfig.parse("[fd00::5]")),
          events::add,
          resets::add,
          RecordedLog.into(log));

  @AfterEach
  void close() {
    socket.close();
  }

  @Test
  void publishesTheAdvertisedAddressWithTheSpecsPort() throws Exception {
    socket.configure(new Action.ConfigureLink(port, Map.of()));

    assertEquals("[fd00:0:0:0:0:0:0:5]:" + port, opened().address());
  }

  @Test
  void burstLeavesOneEventAndTheNewestMessage() throws Exception {
    DatagramCodec codec = connect().outgoing();

    for (int time = 1; time <= 50; time++) {
      inject(codec.encode(message(time)));
    }
    inject(new byte[1]);
    awaitRejected(1);

    assertEquals(List.of(new Event.Tick()), List.copyOf(events));
    assertEquals(List.of(new Event.PeerMessage("b", peer, message(50))), drain());
  }

  @Test
  void replayedAndUnauthenticDatagramsDoNotWakeTheLoop() throws Exception {
    byte[] datagram = connect().outgoing().encode(message(1));
    inject(datagram);
    events.take();
    drain();
    configure(Map.of("b", peer), "second");

    inject(datagram);
    inject(new DatagramCodec("b", new byte[32]).encode(message(2)));
    inject(new byte[0]);
    inject(new byte[2 * DatagramCodec.MAX_SIZE]);
    awaitRejected(4);

    assertNull(events.poll());
    assertEquals(List.of(), drain());
  }

  @Test
  void resetsGoToTheRelayOnceAndDoNotWakeTheLoop() throws Exception {
    Resets sent = new Resets("ip", List.of(TcpSegment.tickleAck(80, peerAddress)));
    byte[] datagram = connect().outgoing().encode(sent);

    inject(datagram);
    inject(datagram);
    awaitRejected(1);

    assertEquals(List.of(sent), List.copyOf(resets));
    assertNull(events.poll());
  }

  @Test
  void rejectsTheOldKeyOfARestartedPeer() throws Exception {
    DatagramCodec old = connect().outgoing();
    String key = new LinkKeys(new Identity("web", "b", "boot")).publicKey();
    configure(Map.of("b", new LinkEndpoint(peer.address(), key)), "second");

    inject(old.encode(message(1)));
    awaitRejected(1);

    assertEquals(List.of(), drain());
  }

  @Test
  void reportsAClosedPortAndLosesNoDatagramToThatError() throws Exception {
    DatagramCodec codec = connect().incoming();
    do {
      socket.send(new Action.SendToPeer("b", message(1)));
    } while (!new Event.PeerRefused("b").equals(events.poll(10, TimeUnit.MILLISECONDS)));
    socket.send(new Action.SendToPeer("b", message(1)));

    try (DatagramChannel restarted = PeerChannel.bind(peerAddress)) {
      socket.send(new Action.SendToPeer("b", message(2)));

      ByteBuffer buffer = ByteBuffer.allocate(DatagramCodec.MAX_SIZE);
      do {
        restarted.receive(buffer.clear());
      } while (!message(2).equals(codec.decode(buffer.array(), buffer.position())));
    }
  }

  @Test
  void retriesAPortInUse() throws Exception {
    try (DatagramSocket _ = new DatagramSocket(port, LOOPBACK)) {
      socket.configure(new Action.ConfigureLink(port, Map.of()));

      assertTrue(log.take().contains("keeps trying: UDP 127.0.0.1:" + port));
    }
    assertInstanceOf(Event.LinkOpened.class, events.take());
  }

  @Test
  void reopensWithTheSameKey() throws Exception {
    for (int wanted : List.of(port, 0, port)) {
      socket.configure(new Action.ConfigureLink(wanted, Map.of()));
    }

    assertEquals(opened(), opened());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "localhost:7447", "127.0.0.1", "127.0.0.1:70000", "0.0.0.0:7447"})
  void logsAMalformedAddressOnce(String address) throws Exception {
    var peers = Map.of("b", new LinkEndpoint(address, peer.key()));

    List<String> lines = configure(peers, "first");
    lines.addAll(configure(peers, "second"));
    lines.addAll(configure(peers, "third"));

    assertEquals(1, lines.stream().filter(line -> line.contains("endpoint of b:")).count());
  }

  @Test
  void nudgeWakesTheLoopAndARoutineMessageDoesNot() throws Exception {
    DatagramCodec codec = connect().outgoing();
    inject(codec.encode(message(1)));
    events.take();
    drain();
    inject(codec.encode(message(2)));
    inject(new byte[1]);
    awaitRejected(1);
    assertNull(events.poll());
    inject(codec.encode(new LinkMessage(3, 0, true, 1, true, 1, LinkMessage.Mode.NORMAL)));
    assertEquals(new Event.Tick(), events.take());
  }

  private LinkKeys.Codecs connect() throws InterruptedException {
    configure(Map.of("b", peer), "first");
    return keys.deriveCodecs("a", opened().key());
  }

  /** Adds a malformed peer, whose log line shows that the request is done. Returns the log. */
  private List<String> configure(Map<String, LinkEndpoint> peers, String marker)
      throws InterruptedException {
    Map<String, LinkEndpoint> all = new HashMap<>(peers);
    all.put(marker, new LinkEndpoint("", ""));
    socket.configure(new Action.ConfigureLink(port, all));
    List<String> lines = new ArrayList<>();
    do {
      lines.add(log.take());
    } while (!lines.getLast().contains(marker));
    return lines;
  }

  private LinkEndpoint opened() throws InterruptedException {
    return assertInstanceOf(Event.LinkOpened.class, events.take()).endpoint();
  }

  private void inject(byte[] datagram) throws IOException {
    try (DatagramSocket sender = new DatagramSocket(0, LOOPBACK)) {
      sender.send(new DatagramPacket(datagram, datagram.length, LOOPBACK, port));
    }
  }

  private void awaitRejected(int count) {
    await().until(() -> socket.rejectedCount() >= count);
  }

  private List<Event> drain() {
    List<Event> messages = new ArrayList<>();
    socket.drainTo(messages);
    return messages;
  }

  private static LinkMessage message(long sentAtNanos) {
    return new LinkMessage(sentAtNanos, 0, true, 1, true, 0, LinkMessage.Mode.NORMAL);
  }
}
