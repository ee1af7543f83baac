package dev.handoff.beacon.loop.peer;

import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkMessage.Mode;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.link.LinkReport.State;
import java.time.Duration;
import java.util.Objects;

/** The link to one peer. All times are this node's own. */
final class LinkSession {

  private static final LinkMessage NO_MESSAGE =
      new LinkMessage(0, 0, false, 0, false, 0, Mode.NORMAL);

  private LinkPeer peer;
  private LinkMessage lastReceived = NO_MESSAGE;
  private long receivedAtNanos;
  private State state = State.DOWN;

  /** The send time of the newest datagram that the peer has answered with a promise. */
  private long promiseReceivedNanos;

  /** When the newest promise to the peer began. An earlier beacon may have made one just now. */
  private long promiseGivenNanos;

  /** Since when the lost peer's last beat is known to have been stored. */
  private long lostBeatKnownNanos;

  /** When the link went down without an explanation; never: it has not. */
  private long downAtNanos = Nanos.NEVER;

  /**
   * When the store accepted this node's report of that. The peer's time to write runs from then.
   */
  private long downReportedNanos = Nanos.NEVER;

  /** The peer's beacon has exited, or this one was paused. So silence proves nothing. */
  private boolean lossDetectionSuspended;

  LinkSession(LinkPeer peer, long nowNanos) {
    this.peer = peer;
    promiseGivenNanos = nowNanos;
    lostBeatKnownNanos = nowNanos;
  }

  LinkPeer peer() {
    return peer;
  }

  /** Adopts what the orders say about the peer. */
  void configure(LinkPeer updatedPeer, PeerWatch watch, long nowNanos) {
    if (!Objects.equals(updatedPeer.endpoint(), peer.endpoint())) {
      lastReceived = NO_MESSAGE;
      suspendLossDetection();
    }
    BeatId lostBeat = updatedPeer.lost();
    if (lostBeat != null && !lostBeat.equals(peer.lost())) {
      // The write of an announced beat hangs, a newer beat renews the peer's lease, and then the
      // old write lands. So a beat counts only from when it is known to have been in the store.
      lostBeatKnownNanos =
          Math.min(
              lostBeat.equals(lastAnnouncedBeat()) && lastReceived.stored()
                  ? receivedAtNanos
                  : nowNanos,
              watch.firstSeenNanos(updatedPeer.node(), lostBeat));
    }
    peer = updatedPeer;
  }

  /** Accepts a datagram unless it is a replay or out of order. Returns whether it is a nudge. */
  boolean receive(LinkMessage message, long nowNanos) {
    if (message.sentAt() <= lastReceived.sentAt()
        || message.echo() < 0
        || message.echo() > nowNanos) {
      return false;
    }
    boolean nudge = message.nudges() > lastReceived.nudges();
    lastReceived = message;
    receivedAtNanos = nowNanos;
    lossDetectionSuspended = message.mode() == Mode.CLOSING;
    if (message.promise()) {
      promiseReceivedNanos = Math.max(promiseReceivedNanos, message.echo());
    }
    return nudge;
  }

  /** Returns the next datagram. It carries a promise unless the peer was declared lost. */
  LinkMessage prepareNextMessage(
      long beatSequence, boolean isBeatStored, long nudgeCount, Mode mode, long nowNanos) {
    boolean promise = peer.lost() == null;
    if (promise) {
      promiseGivenNanos = Math.max(promiseGivenNanos, receivedAtNanos);
    }
    return new LinkMessage(
        nowNanos, lastReceived.sentAt(), promise, beatSequence, isBeatStored, nudgeCount, mode);
  }

  void suspendLossDetection() {
    lossDetectionSuspended = true;
  }

  void onBeatAcknowledged(long sentAtNanos, long nowNanos) {
    if (sentAtNanos >= downAtNanos) {
      downReportedNanos = Math.min(downReportedNanos, nowNanos);
    }
  }

  /** Updates the state, and returns when it changes next if no datagram arrives. */
  long advance(long linkTimeoutNanos, long beatTimeoutNanos, long nowNanos) {
    long upUntilNanos =
        lastReceived.echo() == 0 ? 0 : Nanos.after(lastReceived.echo(), linkTimeoutNanos);
    if (nowNanos < upUntilNanos) {
      downAtNanos = Nanos.NEVER;
      downReportedNanos = Nanos.NEVER;
    } else if (state.isUp()) {
      downAtNanos = nowNanos;
    }
    long lostAtNanos =
        lossDetectionSuspended
            ? Nanos.NEVER
            : Nanos.after(
                Math.max(downReportedNanos, Nanos.after(receivedAtNanos, linkTimeoutNanos)),
                linkTimeoutNanos);
    // The lost peer may follow a former plan, and so rely on a longer promise than this node's.
    Duration peerTimeout = peer.timeout();
    long promiseLengthNanos =
        Math.max(beatTimeoutNanos, peerTimeout == null ? 0 : Nanos.of(peerTimeout));
    long releasedAtNanos =
        peer.lost() == null
            ? Nanos.NEVER
            : Nanos.after(Math.max(promiseGivenNanos, lostBeatKnownNanos), promiseLengthNanos);
    if (nowNanos >= releasedAtNanos) {
      state = State.RELEASED;
      return Nanos.NEVER;
    }
    if (nowNanos < upUntilNanos) {
      state = lastReceived.mode() == Mode.FAILSAFE ? State.FAILSAFE : State.UP;
      return Math.min(releasedAtNanos, upUntilNanos);
    }
    state = nowNanos < lostAtNanos ? State.DOWN : State.LOST;
    return nowNanos < lostAtNanos ? Math.min(releasedAtNanos, lostAtNanos) : releasedAtNanos;
  }

  State state() {
    return state;
  }

  long promiseReceivedNanos() {
    return promiseReceivedNanos;
  }

  /** Whether the link is up, and the peer's newest datagram carried a promise. */
  boolean isPromising() {
    return state.isUp() && lastReceived.promise();
  }

  /** Whether the peer writes rarely on purpose. */
  boolean isQuiet() {
    return state.isUp() && lastReceived.mode() == Mode.QUIET;
  }

  LinkReport.Peer report() {
    BeatId beat =
        switch (state) {
          case LOST -> lastAnnouncedBeat();
          case RELEASED -> peer.lost();
          case DOWN, UP, FAILSAFE -> null;
        };
    return new LinkReport.Peer(peer.node(), state, beat);
  }

  private BeatId lastAnnouncedBeat() {
    return new BeatId(peer.boot(), lastReceived.beat());
  }
}
