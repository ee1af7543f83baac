package dev.handoff.beacon.footprint;

import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.link.LinkSocket;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.testing.FreeUdpPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOPLogger;

/** A fake second node. It uses the real socket at the default pace, and always promises. */
public final class QuietPeer implements AutoCloseable {

  private final int port = FreeUdpPort.find();
  private final AtomicLong quietDatagrams = new AtomicLong();
  private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
  private volatile @Nullable LinkEndpoint own;
  private volatile Map<String, LinkEndpoint> beacon = Map.of();

  public void start() {
    thread.start();
  }

  /** Learns the beacon's endpoint from its beat, as the controller would. */
  public void onBeat(String json) throws IOException {
    try {
      LinkReport link = Json.read(json, Beat.class).link();
      if (link != null && link.endpoint() != null) {
        beacon = Map.of("a", link.endpoint());
      }
    } catch (MalformedMessageException e) {
      throw new IOException(e);
    }
  }

  /** Returns the peers for the beacon's orders; empty until this peer listens. */
  public List<LinkPeer> forOrders() {
    return own == null ? List.of() : List.of(new LinkPeer("b", "boot-b", own, null, null));
  }

  /** Returns how many datagrams the beacon has sent while its link was healthy. */
  public long quietDatagrams() {
    return quietDatagrams.get();
  }

  private void onEvent(Event event) {
    if (event instanceof Event.LinkOpened opened) {
      own = opened.endpoint();
    }
  }

  private void run() {
    var config = new LinkConfig(LinkConfig.parse("127.0.0.1"), null);
    try (var socket =
        new LinkSocket(
            new Identity("web", "b", "boot-b"),
            config,
            this::onEvent,
            _ -> {},
            NOPLogger.NOP_LOGGER)) {
      long echo = 0;
      for (long time = 1; !thread.isInterrupted(); time++) {
        socket.configure(new Action.ConfigureLink(port, beacon));
        List<Event> events = new ArrayList<>();
        socket.drainTo(events);
        for (Event event : events) {
          LinkMessage message = ((Event.PeerMessage) event).message();
          echo = message.sentAt();
          quietDatagrams.addAndGet(message.mode() == LinkMessage.Mode.QUIET ? 1 : 0);
        }
        socket.send(
            new Action.SendToPeer(
                "a", new LinkMessage(time, echo, true, 1, true, 0, LinkMessage.Mode.QUIET)));
        LockSupport.parkNanos(LinkSpec.DEFAULT.interval().toNanos());
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
