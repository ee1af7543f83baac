package dev.handoff.events.link;

import dev.handoff.events.text.PlainText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The link as one node sees it.
 *
 * @param endpoint null: the node does not listen
 * @param peers one entry for each peer in these orders
 */
public record LinkReport(@Nullable LinkEndpoint endpoint, List<Peer> peers) {
  public LinkReport {
    peers = List.copyOf(peers);
  }

  /**
   * The link to one peer.
   *
   * @param beat the peer's beat that {@link State#LOST} and {@link State#RELEASED} refer to
   */
  public record Peer(String node, State state, @Nullable BeatId beat) {
    public Peer {
      node = PlainText.line(node, BeatId.MAX_LENGTH);
    }
  }

  /** What a node knows about a peer. */
  public enum State {
    /** Datagrams do not arrive, in one direction or in both. */
    DOWN,
    /** Datagrams arrive in both directions. */
    UP,
    /** The link is up. The peer cannot reach the store, and needs no decision of the controller. */
    FAILSAFE,
    /** The link went down, and a live peer would have replaced that beat by now. */
    LOST,
    /** After that beat, the peer got no promise from this node for a whole beat timeout. */
    RELEASED;

    /** Whether datagrams arrive in both directions. */
    public boolean isUp() {
      return this == UP || this == FAILSAFE;
    }
  }

  /** Returns the state of the link to a node; {@link State#DOWN} if the node is not listed. */
  public State state(String node) {
    for (Peer peer : peers) {
      if (peer.node().equals(node)) {
        return peer.state();
      }
    }
    return State.DOWN;
  }

  /** Whether the node has peers, and the link to each is up. Only then may its beats be rare. */
  public boolean isHealthy() {
    for (Peer peer : peers) {
      if (!peer.state().isUp()) {
        return false;
      }
    }
    return !peers.isEmpty();
  }
}
