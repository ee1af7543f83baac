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

/**
 * The state of the peer link to one other node. All times are on this node's clock.
 *
 * <p>Each datagram echoes the newest datagram from the other side, and normally carries a
 * <em>promise</em>: for one heartbeat timeout, the sender will not <em>release</em> the recipient,
 * that is, let the controller start the recipient's services elsewhere.
 */
final class LinkSession {

  private static final LinkMessage NO_MESSAGE =
      new LinkMessage(0, 0, false, 0, false, 0, Mode.NORMAL);

  private LinkPeer peer;
  private LinkMessage lastReceived = NO_MESSAGE;
  private long receivedAtNanos;
  private State state = State.DOWN;

  /**
   * The send time of this node's newest datagram that the peer has answered with a promise. The
   * peer promises that it will not let this node's services start elsewhere for one heartbeat
   * timeout.
   */
  private long promiseReceivedNanos;

  /**
   * The start time of this node's newest promise not to let the peer's services start elsewhere. It
   * is initially the session's creation time, because a previous beacon process may just have made
   * a promise.
   */
  private long promiseGivenNanos;

  /**
   * The earliest time at which this node knew that the lost peer's last heartbeat was in the store.
   */
  private long lostBeatKnownNanos;

  /**
   * The time at which the link went down, or {@link Nanos#NEVER} if the link is up or has never
   * been up.
   */
  private long downAtNanos = Nanos.NEVER;

  /**
   * The time at which the store acknowledged this node's report that the link is down, or {@link
   * Nanos#NEVER} if it has not. From then on, the peer has one link timeout to write a heartbeat
   * before it is reported as lost.
   */
  private long downReportedNanos = Nanos.NEVER;

  /**
   * Whether missing datagrams have a known cause, for example that the peer's beacon has exited or
   * this beacon was paused. The peer is then not reported as lost.
   */
  private boolean lossDetectionSuspended;

  LinkSession(LinkPeer peer, long nowNanos) {
    this.peer = peer;
    promiseGivenNanos = nowNanos;
    lostBeatKnownNanos = nowNanos;
  }

  LinkPeer peer() {
    return peer;
  }

  /**
   * Updates the peer's endpoint, and whether the controller has declared the peer lost, from new
   * orders.
   */
  void configure(LinkPeer updatedPeer, PeerWatch watch, long nowNanos) {
    if (!Objects.equals(updatedPeer.endpoint(), peer.endpoint())) {
      lastReceived = NO_MESSAGE;
      suspendLossDetection();
    }
    BeatId lostBeat = updatedPeer.lost();
    if (lostBeat != null && !lostBeat.equals(peer.lost())) {
      // Count the lost peer's lease from when this node knew that the peer's last heartbeat was in
      // the store. The heartbeat's send time could be too early: if its write was delayed, a newer
      // heartbeat may have renewed the lease meanwhile.
      lostBeatKnownNanos =
          Math.min(
              lostBeat.equals(lastAnnouncedBeat()) && lastReceived.stored()
                  ? receivedAtNanos
                  : nowNanos,
              watch.firstSeenNanos(updatedPeer.node(), lostBeat));
    }
    peer = updatedPeer;
  }

  /**
   * Accepts a datagram unless it is a replay or out of order.
   *
   * @return whether the datagram asks this node to poll for new orders
   */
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

  /**
   * Returns the next datagram for the peer. The datagram promises not to let the peer's services
   * start elsewhere for one heartbeat timeout. It makes no promise if the controller has declared
   * the peer lost.
   */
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

  /**
   * Updates the link's state, and returns the time at which the state will change next if no
   * datagram arrives.
   */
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
    // Wait for the longer of the two nodes' heartbeat timeouts, because the lost peer may still
    // follow a previous plan that gives it a longer lease.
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

  /**
   * Returns whether the link is up, and the peer's newest datagram promised not to let this node's
   * services start elsewhere.
   */
  boolean isPromising() {
    return state.isUp() && lastReceived.promise();
  }

  /**
   * Returns whether the peer is in quiet mode, in which it deliberately writes fewer heartbeats to
   * the store.
   */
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
