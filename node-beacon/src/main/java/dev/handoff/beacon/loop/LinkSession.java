package dev.handoff.beacon.loop;

import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkMessage;
import dev.handoff.events.link.LinkMessage.Mode;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.link.LinkReport.State;
import java.util.Objects;

/** The link to one peer. All times are this node's own. */
final class LinkSession {

  private static final LinkMessage NOTHING = new LinkMessage(0, 0, false, 0, 0, Mode.NORMAL);

  private LinkPeer peer;
  private LinkMessage newest = NOTHING;
  private long receivedAt;
  private State state = State.DOWN;

  /** The send time of the newest datagram that the peer has answered with a promise. */
  private long promiseReceived;

  /** When the newest promise to the peer began. An earlier beacon may have made one just now. */
  private long promiseGiven;

  /** The longest beat timeout since the peer was last quiet. It may not know of a shorter one. */
  private long promiseLength;

  /** Since when the lost peer's last beat is known to exist. */
  private long lostBeatKnown;

  /** When the link went down without an explanation; never: it has not. */
  private long downAt = Nanos.NEVER;

  /**
   * When the store accepted this node's report of that. The peer's time to write runs from then.
   */
  private long downReported = Nanos.NEVER;

  /** The peer's beacon has exited, or this one was paused. So silence proves nothing. */
  private boolean silenceExplained;

  LinkSession(LinkPeer peer, long now) {
    this.peer = peer;
    promiseGiven = now;
    lostBeatKnown = now;
  }

  LinkPeer peer() {
    return peer;
  }

  /** Adopts what the orders say about the peer. */
  void follow(LinkPeer next, PeerWatch watch, long now) {
    if (!Objects.equals(next.endpoint(), peer.endpoint())) {
      newest = NOTHING;
      explainSilence();
    }
    BeatId lost = next.lost();
    if (lost != null && !lost.equals(peer.lost())) {
      lostBeatKnown =
          Math.min(lost.equals(announced()) ? receivedAt : now, watch.firstSeen(next.node(), lost));
    }
    peer = next;
  }

  /** Accepts a datagram unless it is a replay or out of order. Returns whether it is a nudge. */
  boolean receive(LinkMessage message, long now) {
    if (message.sentAt() <= newest.sentAt() || message.echo() < 0 || message.echo() > now) {
      return false;
    }
    boolean nudge = message.nudges() > newest.nudges();
    newest = message;
    receivedAt = now;
    silenceExplained = message.mode() == Mode.CLOSING;
    if (message.promise()) {
      promiseReceived = Math.max(promiseReceived, message.echo());
    }
    return nudge;
  }

  /** Returns the next datagram. It carries a promise unless the peer was declared lost. */
  LinkMessage send(long beat, long nudges, Mode mode, long now) {
    boolean promise = peer.lost() == null;
    if (promise) {
      promiseGiven = Math.max(promiseGiven, receivedAt);
    }
    return new LinkMessage(now, newest.sentAt(), promise, beat, nudges, mode);
  }

  void explainSilence() {
    silenceExplained = true;
  }

  void beatAcknowledged(long sentAt, long now) {
    if (sentAt >= downAt) {
      downReported = Math.min(downReported, now);
    }
  }

  /** Updates the state, and returns when it changes next if no datagram arrives. */
  long advance(long linkTimeout, long beatTimeout, long now) {
    long upUntil = newest.echo() == 0 ? 0 : Nanos.after(newest.echo(), linkTimeout);
    if (now < upUntil) {
      downAt = Nanos.NEVER;
      downReported = Nanos.NEVER;
    } else if (state.isUp()) {
      downAt = now;
    }
    long lostAt =
        silenceExplained
            ? Nanos.NEVER
            : Nanos.after(
                Math.max(downReported, Nanos.after(receivedAt, linkTimeout)), linkTimeout);
    promiseLength = isQuiet() ? beatTimeout : Math.max(promiseLength, beatTimeout);
    long releasedAt =
        peer.lost() == null
            ? Nanos.NEVER
            : Nanos.after(Math.max(promiseGiven, lostBeatKnown), promiseLength);
    if (now >= releasedAt) {
      state = State.RELEASED;
      return Nanos.NEVER;
    }
    if (now < upUntil) {
      state = newest.mode() == Mode.FAILSAFE ? State.FAILSAFE : State.UP;
      return Math.min(releasedAt, upUntil);
    }
    state = now < lostAt ? State.DOWN : State.LOST;
    return now < lostAt ? Math.min(releasedAt, lostAt) : releasedAt;
  }

  State state() {
    return state;
  }

  long promiseReceived() {
    return promiseReceived;
  }

  /** Whether the link is up, and the peer's newest datagram carried a promise. */
  boolean isPromising() {
    return state.isUp() && newest.promise();
  }

  /** Whether the peer writes rarely on purpose. */
  boolean isQuiet() {
    return state.isUp() && newest.mode() == Mode.QUIET;
  }

  LinkReport.Peer report() {
    BeatId beat =
        switch (state) {
          case LOST -> announced();
          case RELEASED -> peer.lost();
          case DOWN, UP, FAILSAFE -> null;
        };
    return new LinkReport.Peer(peer.node(), state, beat);
  }

  private BeatId announced() {
    return new BeatId(peer.boot(), newest.beat());
  }
}
