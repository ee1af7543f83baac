package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.peer.PeerLink;
import dev.handoff.beacon.loop.peer.PeerWatch;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.LinkSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A datagram says whether its beat is stored, because a peer counts its release from then. */
class BeatAnnouncementTest {

  private final PeerLink link = new PeerLink();
  private final Outbox out = new Outbox();

  @BeforeEach
  void sendsBeat7() {
    Duration second = Duration.ofSeconds(1);
    var endpoint = new LinkEndpoint("192.0.2.2:7447", "key");
    var peer = new LinkPeer("b", "boot", endpoint, null, null);
    link.configure(new BeatSpec(second, second, new LinkSpec(7447, second, second)), out);
    link.updatePeers(
        Plans.orders("boot", 1, "1", List.of(), List.of(peer)), new PeerWatch(), 0, out);
    link.onSocketOpened(endpoint);
    link.onBeatSent(7);
  }

  @Test
  void acknowledgedBeatIsStored() {
    link.onBeatAcknowledged(7, 1, 2);

    assertTrue(nextDatagram().stored());
  }

  @Test
  void beatInFlightIsNotStored() {
    link.onBeatAcknowledged(7, 1, 2);
    link.onBeatSent(8);

    assertFalse(nextDatagram().stored());
  }

  @Test
  void lateReplyToAnEarlierBeatDoesNotCount() {
    link.onBeatSent(8);
    link.onBeatAcknowledged(7, 1, 2);

    assertFalse(nextDatagram().stored());
  }

  private LinkMessage nextDatagram() {
    link.sendDatagramsIfDue(3, out);
    return ((Action.SendToPeer) out.drainActions().getLast()).message();
  }
}
