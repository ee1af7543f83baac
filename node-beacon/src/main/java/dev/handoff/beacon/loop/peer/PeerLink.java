package dev.handoff.beacon.loop.peer;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Orders;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage.Mode;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.text.Kebab;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Manages the direct UDP link to all other nodes, with one {@link LinkSession} for each peer. The
 * protocol is described in internals/peer-link-protocol.md.
 */
public final class PeerLink {

  private final Map<String, LinkSession> sessions = new LinkedHashMap<>();
  private List<LinkPeer> configuredPeers = List.of();
  private @Nullable LinkSpec spec;
  private long beatTimeoutNanos = Nanos.of(BeatSpec.DEFAULT.timeout());
  private Action.ConfigureLink socketConfig = new Action.ConfigureLink(0, Map.of());
  private @Nullable LinkEndpoint endpoint;

  private long lastBeatSequence;
  private boolean isLastBeatStored;
  private long nudgeCount;
  private Mode mode = Mode.NORMAL;

  private long nextSendNanos;
  private long nextChangeNanos = Nanos.NEVER;

  /**
   * Whether a datagram since the last {@link #advance} has requested a poll for orders, or changed
   * a peer's state in a way that the loop must react to.
   */
  private boolean changed;

  public void configure(BeatSpec timing, Outbox out) {
    spec = timing.link();
    beatTimeoutNanos = Nanos.of(timing.timeout());
    reconfigureSocketIfChanged(out);
  }

  /**
   * Updates the set of peers from the controller's orders.
   *
   * @param orders the orders for the current boot, or null if the controller no longer manages this
   *     node
   */
  public void updatePeers(@Nullable Orders orders, PeerWatch watch, long nowNanos, Outbox out) {
    List<LinkPeer> peers = orders == null || orders.peers() == null ? List.of() : orders.peers();
    if (peers.equals(configuredPeers)) {
      return;
    }
    configuredPeers = peers;
    sessions.keySet().retainAll(peers.stream().map(LinkPeer::node).toList());
    for (LinkPeer peer : peers) {
      sessions
          .computeIfAbsent(peer.node(), _ -> new LinkSession(peer, nowNanos))
          .configure(peer, watch, nowNanos);
    }
    reconfigureSocketIfChanged(out);
  }

  private void reconfigureSocketIfChanged(Outbox out) {
    Map<String, LinkEndpoint> peers = new HashMap<>();
    sessions.forEach((node, session) -> {
      LinkEndpoint peerEndpoint = session.peer().endpoint();
      if (spec != null && peerEndpoint != null) {
        peers.put(node, peerEndpoint);
      }
    });
    var newConfig = new Action.ConfigureLink(spec == null ? 0 : spec.port(), peers);
    if (newConfig.port() != socketConfig.port()) {
      endpoint = null;
    }
    if (!newConfig.equals(socketConfig)) {
      socketConfig = newConfig;
      nextSendNanos = 0;
      out.add(newConfig);
    }
  }

  public void onSocketOpened(LinkEndpoint localEndpoint) {
    endpoint = spec == null ? null : localEndpoint;
  }

  /**
   * Passes a datagram to the session of the peer that sent it.
   *
   * @return whether the datagram asks this node to poll for new orders
   */
  public boolean receive(Event.PeerMessage event, long nowNanos) {
    LinkSession session = sessions.get(event.node());
    if (endpoint == null || session == null || !event.from().equals(session.peer().endpoint())) {
      return false;
    }
    boolean wasQuiet = session.isQuiet();
    boolean wasPromising = session.isPromising();
    boolean nudge = session.receive(event.message(), nowNanos);
    changed |= nudge || wasQuiet != session.isQuiet() || wasPromising != session.isPromising();
    return nudge;
  }

  public void onDatagramRefused(String node) {
    LinkSession session = sessions.get(node);
    if (session != null) {
      session.suspendLossDetection();
    }
  }

  /**
   * Suspends the detection of lost peers until their next datagrams arrive, because this beacon was
   * paused and could not receive any.
   */
  public void resetAfterPause() {
    sessions.values().forEach(LinkSession::suspendLossDetection);
  }

  /**
   * Announces a heartbeat's sequence number to the peers immediately, so that they know this node's
   * last heartbeat if it dies.
   */
  public void onBeatSent(long sequence) {
    lastBeatSequence = sequence;
    isLastBeatStored = false;
    nextSendNanos = 0;
  }

  public void onBeatAcknowledged(long sequence, long sentAtNanos, long nowNanos) {
    isLastBeatStored |= sequence == lastBeatSequence;
    sessions.values().forEach(session -> session.onBeatAcknowledged(sentAtNanos, nowNanos));
  }

  /** Asks the peers to read their orders. Returns whether there are any peers. */
  public boolean askPeersToPollOrders() {
    nudgeCount++;
    nextSendNanos = 0;
    return !sessions.isEmpty();
  }

  public void setMode(Mode newMode) {
    if (newMode != mode) {
      mode = newMode;
      nextSendNanos = 0;
    }
  }

  /** Updates the state of each peer. Returns whether anything has changed since the last call. */
  public boolean advance(long nowNanos, Outbox out) {
    boolean anyChanged = changed;
    changed = false;
    nextChangeNanos = Nanos.NEVER;
    long timeoutNanos = spec == null ? 0 : Nanos.of(spec.timeout());
    for (LinkSession session : sessions.values()) {
      LinkReport.State previousState = session.state();
      if (spec == null) {
        session.suspendLossDetection();
      }
      nextChangeNanos =
          Math.min(nextChangeNanos, session.advance(timeoutNanos, beatTimeoutNanos, nowNanos));
      if (session.state() != previousState) {
        anyChanged = true;
        out.log("link to " + session.peer().node() + ": " + Kebab.of(session.state()));
      }
    }
    return anyChanged;
  }

  /** Sends a datagram to each peer if one is due. */
  public void sendDatagramsIfDue(long nowNanos, Outbox out) {
    if (spec == null || nowNanos < nextSendNanos()) {
      return;
    }
    nextSendNanos = Nanos.after(nowNanos, spec.interval());
    for (LinkSession session : sessions.values()) {
      LinkPeer peer = session.peer();
      if (peer.endpoint() != null) {
        out.add(
            new Action.SendToPeer(
                peer.node(),
                session.prepareNextMessage(
                    lastBeatSequence, isLastBeatStored, nudgeCount, mode, nowNanos)));
      }
    }
  }

  /**
   * Returns the time from which the peers allow this node to renew its lease, or zero if they do
   * not. This is the send time of the newest datagram that every peer has answered with a promise
   * not to let this node's services start elsewhere.
   *
   * @param storedReport this node's link report as the store has it. The result is zero unless
   *     every peer in that report has a session here, because any of them could let the services
   *     start elsewhere
   */
  public long promisedByAllPeersNanos(@Nullable LinkReport storedReport) {
    if (storedReport == null || storedReport.peers().isEmpty()) {
      return 0;
    }
    for (LinkReport.Peer peer : storedReport.peers()) {
      if (!sessions.containsKey(peer.node())) {
        return 0;
      }
    }
    long oldestNanos = Nanos.NEVER;
    for (LinkSession session : sessions.values()) {
      oldestNanos = Math.min(oldestNanos, session.promiseReceivedNanos());
    }
    return oldestNanos;
  }

  /**
   * Returns whether this node has peers, and each peer is reachable and keeps renewing this node's
   * lease.
   */
  public boolean isHealthy() {
    for (LinkSession session : sessions.values()) {
      if (!session.isPromising()) {
        return false;
      }
    }
    return !sessions.isEmpty();
  }

  /**
   * Returns whether a peer is in quiet mode, in which it deliberately writes fewer heartbeats to
   * the store.
   */
  boolean isQuiet(String node) {
    LinkSession session = sessions.get(node);
    return session != null && session.isQuiet();
  }

  public @Nullable LinkReport report() {
    if (endpoint == null && sessions.isEmpty()) {
      return null;
    }
    List<LinkReport.Peer> peers = new ArrayList<>(sessions.size());
    for (LinkSession session : sessions.values()) {
      peers.add(session.report());
    }
    return new LinkReport(endpoint, peers);
  }

  public long nextWakeNanos() {
    return Math.min(nextSendNanos(), nextChangeNanos);
  }

  private long nextSendNanos() {
    return endpoint == null || socketConfig.peers().isEmpty() ? Nanos.NEVER : nextSendNanos;
  }

  /** Returns the peers that are listed in the controller's orders. */
  public List<LinkPeer> peers() {
    return configuredPeers;
  }
}
