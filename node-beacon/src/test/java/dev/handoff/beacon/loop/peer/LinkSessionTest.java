package dev.handoff.beacon.loop.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Plan;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkMessage.Mode;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport.State;
import dev.handoff.events.spec.BeatSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The link timeout is 10 units of time, and the beat timeout 80. */
class LinkSessionTest {

  private static final LinkEndpoint ENDPOINT = new LinkEndpoint("192.0.2.2:7447", "key");
  private static final BeatId LAST = new BeatId("boot", 7);

  private final LinkSession session =
      new LinkSession(new LinkPeer("b", "boot", ENDPOINT, null, null), 100);

  @Test
  void linkIsDownWhileThePeerDoesNotHearThisNode() {
    session.receive(message(1, 0, true), 200);
    assertEquals(State.DOWN, stateAt(200));
  }

  @Test
  void linkIsUpForATimeoutFromTheEchoedDatagram() {
    session.receive(message(1, 195, true), 200);
    assertEquals(State.UP, stateAt(204));
    assertEquals(State.DOWN, stateAt(205));
  }

  @Test
  void promiseCountsFromTheEchoedDatagramHoweverLateItArrives() {
    session.receive(message(1, 150, true), 200);
    assertEquals(150, session.promiseReceivedNanos());
  }

  @Test
  void echoWithoutAPromiseExtendsNothing() {
    session.receive(message(1, 199, false), 200);
    assertEquals(0, session.promiseReceivedNanos());
  }

  @Test
  void echoFromTheFutureIsIgnored() {
    session.receive(message(1, 201, true), 200);
    assertEquals(0, session.promiseReceivedNanos());
  }

  @Test
  void peerIsLostATimeoutAfterTheStoreAcceptedTheReport() {
    goDown();
    assertEquals(State.DOWN, stateAt(249));
    session.onBeatAcknowledged(210, 250);
    assertEquals(State.DOWN, stateAt(259));
    assertEquals(State.LOST, stateAt(260));
    assertEquals(LAST, session.report().beat());
  }

  @Test
  void replayDoesNotDelayTheDetection() {
    goDown();
    session.onBeatAcknowledged(210, 211);
    session.receive(message(1, 199, true), 220);
    assertEquals(State.LOST, stateAt(221));
  }

  @Test
  void peerThatAnnouncedItsExitIsNotLost() {
    goDown();
    session.receive(new LinkMessage(2, 199, true, 7, true, 0, Mode.CLOSING), 210);
    session.onBeatAcknowledged(210, 211);
    assertEquals(State.DOWN, stateAt(1_000));
  }

  @Test
  void lostPeerGetsNoPromise() {
    declareLost(LAST, 200);
    assertFalse(session.prepareNextMessage(1, true, 0, Mode.NORMAL, 200).promise());
  }

  @Test
  void releaseWaitsForTheLastPromiseAlthoughTheBeatIsOld() {
    PeerWatch watch = watchThatSawTheLastBeatAt(110);
    session.receive(message(1, 299, true), 300);
    session.prepareNextMessage(1, true, 0, Mode.NORMAL, 301);
    session.configure(new LinkPeer("b", "boot", ENDPOINT, LAST, null), watch, 302);
    assertReleasedAt(380);
  }

  @Test
  void newBeaconAssumesThatItHasJustPromised() {
    session.configure(
        new LinkPeer("b", "boot", ENDPOINT, LAST, null), watchThatSawTheLastBeatAt(10), 100);
    assertReleasedAt(180);
  }

  @Test
  void releaseCountsFromTheDatagramThatAnnouncedTheLastBeat() {
    goDown();
    declareLost(LAST, 230);
    assertReleasedAt(280);
  }

  @Test
  void releaseCountsFromTheOrdersIfTheAnnouncedBeatMayHaveLandedLate() {
    session.receive(new LinkMessage(1, 199, true, 7, false, 0, Mode.NORMAL), 200);
    declareLost(LAST, 230);
    assertReleasedAt(310);
  }

  @Test
  void releaseCountsFromTheOrdersIfTheLastBeatIsNewToThisNode() {
    goDown();
    declareLost(new BeatId("boot", 8), 230);
    assertReleasedAt(310);
  }

  private static PeerWatch watchThatSawTheLastBeatAt(long time) {
    PeerWatch watch = new PeerWatch();
    watch.configure(List.of(new Plan.Peer("b", "key")), BeatSpec.DEFAULT);
    watch.advance(time, new Outbox());
    watch.onPeersRead(1, List.of(new PeerBeat("key", "boot", 7)), false, time);
    return watch;
  }

  private void goDown() {
    session.receive(message(1, 199, true), 200);
    assertEquals(State.UP, stateAt(200));
    assertEquals(State.DOWN, stateAt(210));
  }

  private void declareLost(BeatId beat, long nowNanos) {
    session.configure(new LinkPeer("b", "boot", ENDPOINT, beat, null), new PeerWatch(), nowNanos);
  }

  private void assertReleasedAt(long time) {
    assertEquals(State.DOWN, stateAt(time - 1));
    assertEquals(State.RELEASED, stateAt(time));
  }

  private State stateAt(long nowNanos) {
    session.advance(10, 80, nowNanos);
    return session.state();
  }

  private static LinkMessage message(long sentAtNanos, long echo, boolean promise) {
    return new LinkMessage(sentAtNanos, echo, promise, 7, true, 0, Mode.NORMAL);
  }
}
