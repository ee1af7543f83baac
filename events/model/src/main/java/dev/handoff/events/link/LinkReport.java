package dev.handoff.events.link;

import dev.handoff.events.text.PlainText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the peer link, as observed by one node.
 *
 * @param endpoint the node's own endpoint, or null if the node is not listening
 * @param peers one entry for each peer in the node's orders
 */
public record LinkReport(@Nullable LinkEndpoint endpoint, List<Peer> peers) {
  public LinkReport {
    peers = List.copyOf(peers);
  }

  /**
   * The state of the link to one peer.
   *
   * @param beat the peer's heartbeat to which the states {@link State#LOST} and {@link
   *     State#RELEASED} refer
   */
  public record Peer(String node, State state, @Nullable BeatId beat) {
    public Peer {
      node = PlainText.line(node, BeatId.MAX_LENGTH);
    }
  }

  /** The state of a peer, as observed over the peer link. */
  public enum State {
    /** Datagrams do not arrive, in one direction or in both. */
    DOWN,
    /** Datagrams arrive in both directions. */
    UP,
    /**
     * The link is up, but the peer cannot reach the store. The peer needs no decision from the
     * controller, so it can keep its groups.
     */
    FAILSAFE,
    /**
     * The link went down, and the peer has stored no heartbeat after {@link Peer#beat}, although a
     * live peer would have done so by now.
     */
    LOST,
    /**
     * The lease that this node granted to the peer has expired: after {@link Peer#beat}, this node
     * has not renewed the lease for a whole heartbeat timeout.
     */
    RELEASED;

    /** Returns whether datagrams arrive in both directions. */
    public boolean isUp() {
      return this == UP || this == FAILSAFE;
    }
  }

  /** Returns the state of the link to a node, or {@link State#DOWN} if the node is not listed. */
  public State state(String node) {
    for (Peer peer : peers) {
      if (peer.node().equals(node)) {
        return peer.state();
      }
    }
    return State.DOWN;
  }

  /**
   * Returns whether the node has peers, and the link to every peer is up. Only then may the node
   * write its heartbeats less often.
   */
  public boolean isHealthy() {
    for (Peer peer : peers) {
      if (!peer.state().isUp()) {
        return false;
      }
    }
    return !peers.isEmpty();
  }
}
