package dev.handoff.beacon.transport.oci;

import static dev.handoff.beacon.transport.oci.NodeOnOci.error;
import static dev.handoff.beacon.transport.oci.NodeOnOci.reply;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.Beats;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.testing.oci.OciRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerStreamTest {

  private static final String STREAM = NodeOnOci.PEER;

  private NodeOnOci oci;
  private long nanos;
  private PeerStream peer;

  @BeforeEach
  void opensTheCloud() {
    oci = new NodeOnOci();
    peer = stream();
  }

  @AfterEach
  void closesTheCloud() {
    oci.close();
  }

  @Test
  void findsLatestBeat() throws Exception {
    beats(1, 3);

    assertEquals(beat(3), peer.readLatestBeat());
  }

  @Test
  void continuesFromCursor() throws Exception {
    beats(1, 2);
    peer.readLatestBeat();
    oci.faults.heal();

    assertEquals(beat(2), peer.readLatestBeat());
    beats(3, 3);
    assertEquals(beat(3), peer.readLatestBeat());

    assertEquals(List.of(), oci.calls("POST", "/cursors"));
    assertEquals(2, oci.calls("GET", "/messages").size());
  }

  @Test
  void readsUseOneCallAndMostlyRepeatIt() throws Exception {
    peer.readLatestBeat();
    oci.faults.heal();
    for (int i = 1; i <= 12; i++) {
      beats(i, i);
      assertEquals(beat(i), peer.readLatestBeat());
    }

    assertEquals(12, oci.calls("GET", "/messages").size());
    assertEquals(12 / PeerStream.MESSAGES_BEFORE_ADVANCE, requests());
  }

  @Test
  void advancesCursorBeforeExpiry() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    oci.faults.heal();

    peer.readLatestBeat();
    nanos += PeerStream.CURSOR_REFRESH_INTERVAL.toNanos();
    peer.readLatestBeat();
    peer.readLatestBeat();

    assertEquals(2, requests());
    assertEquals(beat(1), peer.readLatestBeat());
  }

  @Test
  void searchesAgainWhenCursorExpires() throws Exception {
    beats(1, 2);
    peer.readLatestBeat();
    oci.expireCursors();
    beats(3, 3);

    assertEquals(beat(3), peer.readLatestBeat());
  }

  @Test
  void aCursorIsReplacedHoweverItIsRefused() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    for (int status : List.of(400, 404, 409, 410)) {
      oci.fault(1, call -> call.has("GET", "/messages"), error(status, "Cursor"));

      assertEquals(beat(1), peer.readLatestBeat(), () -> "after " + status);
    }
  }

  @Test
  void discardsCursorAfterPause() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    oci.faults.heal();
    nanos += PeerStream.MAX_CURSOR_AGE.toNanos() + 1;

    assertEquals(beat(1), peer.readLatestBeat());

    assertEquals(1, oci.calls("POST", "/cursors").size());
    assertEquals(1, oci.calls("GET", "/messages").size());
  }

  @Test
  void skipsTheBacklogOfHoursWithoutARead() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    beats(2, 720);
    oci.streaming.backdate(STREAM, Duration.ofHours(1));
    beats(721, 726);
    nanos += Duration.ofHours(2).toNanos();

    assertEquals(beat(726), peer.readLatestBeat());
  }

  @Test
  void findsTheLastBeatOfADeadPeerAfterTheLastMessageThatItReadHasExpired() throws Exception {
    beats(1, 2);
    peer.readLatestBeat();
    beats(3, 5);
    passTime(Duration.ofDays(2));
    beats(6, 7);

    assertEquals(beat(7), peer.readLatestBeat());
  }

  @Test
  void reportsNoOldBeatWhileItSearchesForTheLatest() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    passTime(Duration.ofHours(1));
    beats(2, 2);
    passTime(Duration.ofSeconds(100));

    assertNull(peer.readLatestBeat());
    assertEquals(beat(2), peer.readLatestBeat());
  }

  @Test
  void extendsLookbackIfNothingIsFound() throws Exception {
    oci.append(STREAM, Beats.beat(1, false));
    oci.streaming.backdate(STREAM, Duration.ofSeconds(100));

    assertNull(peer.readLatestBeat(), "nothing 15 and 30 s back");
    assertEquals(beat(1), peer.readLatestBeat(), "nothing 60, but something 120 s back");

    assertEquals(4, oci.calls("POST", "/cursors").size());
    assertEquals(4, oci.calls("GET", "/messages").size());
  }

  @Test
  void searchesEmptyStreamOnce() throws Exception {
    for (int i = 0; i < 4; i++) {
      oci.faults.heal();
      assertNull(peer.readLatestBeat());
      assertTrue(oci.calls("GET", "/messages").size() <= 2, "others read, too");
    }
    oci.faults.heal();

    assertNull(peer.readLatestBeat());
    assertEquals(List.of(), oci.calls("POST", "/cursors"));

    beats(1, 1);
    assertEquals(beat(1), peer.readLatestBeat());
  }

  @Test
  void ignoresMalformedBeat() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    oci.streaming.publish(STREAM, "", "{");

    assertNull(peer.readLatestBeat());
    beats(2, 2);
    assertEquals(beat(2), peer.readLatestBeat());
  }

  @Test
  void readsBacklogIncrementally() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    beats(2, 250);

    assertNull(peer.readLatestBeat(), "beat 200 is not the latest");
    assertEquals(beat(250), peer.readLatestBeat());
  }

  @Test
  void keepsProgressAfterFailure() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    beats(2, 250);
    int[] count = {0};
    oci.fault(
        1, call -> call.has("GET", "/messages") && ++count[0] == 2, error(429, "TooManyRequests"));
    assertThrows(StoreUnavailableException.class, peer::readLatestBeat);

    assertEquals(beat(250), peer.readLatestBeat());
  }

  @Test
  void skipsOversizedBacklog() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    publishOversizedBacklog();
    oci.streaming.backdate(STREAM, Duration.ofMinutes(1));
    beats(2, 2);

    assertEquals(beat(2), peer.readLatestBeat());
  }

  @Test
  void waitsForTheNextBeatIfEvenTheRecentMessagesAreOversized() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    publishOversizedBacklog();

    assertNull(peer.readLatestBeat());
    assertNull(peer.readLatestBeat());
    beats(2, 2);
    assertEquals(beat(2), peer.readLatestBeat());
  }

  @Test
  void throttledReadIsInconclusive() throws Exception {
    beats(1, 1);
    peer.readLatestBeat();
    oci.fault(1, call -> call.has("GET", "/messages"), error(429, "TooManyRequests"));

    StoreUnavailableException thrown =
        assertThrows(StoreUnavailableException.class, peer::readLatestBeat);

    assertEquals(
        "the heartbeats of " + STREAM + " cannot be read: 429 TooManyRequests: played",
        thrown.getMessage());
    assertEquals(beat(1), peer.readLatestBeat());
  }

  @Test
  void doesNotLoopOnRejectedNewCursor() {
    oci.fault(99, call -> call.has("GET", "/messages"), error(400, "InvalidParameter"));

    assertThrows(StoreUnavailableException.class, peer::readLatestBeat);

    assertEquals(1, oci.calls("POST", "/cursors").size());
  }

  @Test
  void malformedResponseIsInconclusive() {
    oci.fault(1, call -> call.has("GET", "/messages"), reply(200, "{}", Map.of()));

    assertThrows(StoreUnavailableException.class, peer::readLatestBeat);
  }

  private PeerStream stream() {
    return new PeerStream(
        oci.call(InstantSource.system()), oci.stream(STREAM), STREAM, () -> nanos);
  }

  /** Lets time pass for both the reader and the stream's messages. */
  private void passTime(Duration time) {
    oci.streaming.backdate(STREAM, time);
    nanos += time.toNanos();
  }

  private void publishOversizedBacklog() {
    for (int i = 0; i < 90; i++) {
      oci.streaming.publish(STREAM, "", "x".repeat(10_000));
    }
  }

  private long requests() {
    return oci.calls("GET", "/messages").stream().map(OciRequest::target).distinct().count();
  }

  private void beats(int from, int to) {
    for (int i = from; i <= to; i++) {
      oci.append(STREAM, Beats.beat(i, false));
    }
  }

  private static PeerBeat beat(long sequence) {
    return new PeerBeat(STREAM, "boot", sequence);
  }
}
