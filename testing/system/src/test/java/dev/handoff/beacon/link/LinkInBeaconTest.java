package dev.handoff.beacon.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.BeaconProcess;
import dev.handoff.beacon.FakeCloud;
import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.host.Transports;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.metrics.MetricsSocket;
import dev.handoff.events.Beat;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.testing.FreeUdpPort;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/** Runs a whole beacon against a fake store. The test plays its peer. */
@Timeout(60)
@Slow
class LinkInBeaconTest {

  @TempDir Path folder;

  private final LinkKeys keys = new LinkKeys(new Identity("web", "b", "boot"));
  private final InetSocketAddress address = LinkConfig.parse("127.0.0.1:" + FreeUdpPort.find());
  private final ByteBuffer buffer = ByteBuffer.allocate(DatagramCodec.MAX_SIZE);
  private FakeCloud cloud;
  private StateDirectory state;
  private DatagramChannel peer;
  private BeaconProcess beacon;
  private FutureTask<Boolean> running;
  private LinkEndpoint endpoint;
  private LinkKeys.Codecs codecs;

  @BeforeEach
  void start() throws Exception {
    peer = PeerChannel.bind(address);
    cloud = new FakeCloud();
    var link = new LinkSpec(FreeUdpPort.find(), Duration.ofMillis(50), Duration.ofMinutes(1));
    var timing = new BeatSpec(Duration.ofMillis(200), Duration.ofMinutes(2), link);
    cloud.plan(Plans.of("1", timing, SelfFencing.IGNORE, List.of()));
    var own = new LinkEndpoint(LinkConfig.format(address), keys.publicKey());
    cloud.order(
        Plans.orders(
            "boot", 1, "1", List.of(), List.of(new LinkPeer("b", "boot", own, null, null))));
    var config =
        new BeaconConfig(
            "web",
            "a",
            null,
            null,
            folder.resolve("state"),
            List.of(),
            null,
            Allowed.NOTHING,
            new BeaconConfig.TransportConfig.Http(URI.create(cloud.url()), FakeCloud.TOKEN, null),
            new LinkConfig(LinkConfig.parse("127.0.0.1"), null));
    state = StateDirectory.open(config.stateDirectory());
    beacon =
        new BeaconProcess(
            config,
            "boot",
            state,
            Transports.open(config, NOPLogger.NOP_LOGGER),
            NOPLogger.NOP_LOGGER);
    running =
        new FutureTask<>(() -> {
          beacon.run();
          return true;
        });
    Thread.ofPlatform().daemon().start(running);
    Beat beat = cloud.await("an endpoint", b -> b.link() != null && b.link().endpoint() != null);
    endpoint = Optional.ofNullable(beat.link()).map(LinkReport::endpoint).orElseThrow();
    codecs = keys.deriveCodecs("a", endpoint.key());
  }

  @AfterEach
  void stop() throws Exception {
    beacon.shutdown();
    running.get();
    state.close();
    cloud.close();
    peer.close();
  }

  @Test
  void announcesItsExit() throws Exception {
    LinkMessage last = receive();

    beacon.shutdown();

    while (last.mode() != LinkMessage.Mode.CLOSING) {
      last = receive();
    }
    assertTrue(running.get());
  }

  @Test
  void metricsShowTheLink() throws Exception {
    var echo = new LinkMessage(1, receive().sentAt(), true, 1, true, 0, LinkMessage.Mode.NORMAL);
    InetSocketAddress target = LinkConfig.parse(endpoint.address());
    peer.send(ByteBuffer.allocate(1), target);
    peer.send(ByteBuffer.wrap(codecs.outgoing().encode(echo)), target);

    List<String> expected =
        List.of(
            "handoff_link_up{peer=\"b\"} 1.0",
            "handoff_link_failsafe{peer=\"b\"} 0.0",
            "handoff_link_datagrams_total{result=\"accepted\"} 1.0",
            "handoff_link_datagrams_total{result=\"rejected\"} 1.0");
    while (!metrics().containsAll(expected)) {
      receive();
    }
  }

  @Test
  void metricsShowAPeerInFailsafe() throws Exception {
    var echo = new LinkMessage(1, receive().sentAt(), true, 1, true, 0, LinkMessage.Mode.FAILSAFE);

    peer.send(
        ByteBuffer.wrap(codecs.outgoing().encode(echo)), LinkConfig.parse(endpoint.address()));

    while (!metrics().contains("handoff_link_failsafe{peer=\"b\"} 1.0")) {
      receive();
    }
  }

  private Set<String> metrics() throws IOException {
    byte[] text = MetricsSocket.fetch(MetricsSocket.pathIn(folder.resolve("state")));
    return Set.copyOf(new String(text, StandardCharsets.UTF_8).lines().toList());
  }

  private LinkMessage receive() throws IOException {
    peer.receive(buffer.clear());
    return Objects.requireNonNull(codecs.incoming().decode(buffer.array(), buffer.position()));
  }
}
