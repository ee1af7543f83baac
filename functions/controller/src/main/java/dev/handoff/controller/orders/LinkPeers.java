package dev.handoff.controller.orders;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.Beat;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes each node's link endpoint to the others, and names the nodes that are lost. */
public final class LinkPeers {
  private LinkPeers() {}

  /** Returns the peers for the orders of a node; empty if the cluster has no link. */
  static List<LinkPeer> of(ClusterRecord record, String node) {
    return record.peers().stream().filter(peer -> !peer.node().equals(node)).toList();
  }

  /** Returns the record with the endpoints that the beats show, and with the nodes it has lost. */
  public static ClusterRecord update(ClusterRecord record, Map<String, NodeReading> readings) {
    List<LinkPeer> peers = new ArrayList<>();
    boolean arePeersNeeded = record.spec().beat().link() != null;
    for (NodeSpec node : record.spec().nodes()) {
      String name = node.name();
      // An owner without the store needs the promise of each peer. A node that has said goodbye
      // would never give one, and so stop the owner. Nor would a member of a pool that still boots.
      Presence presence = record.node(name).presence();
      boolean isBootingMember =
          node.isPoolMember()
              && presence == Presence.NEVER_SEEN
              && readings.get(name) instanceof NodeReading.NotHeard;
      if (presence == Presence.SHUT_DOWN || isBootingMember) {
        continue;
      }
      LinkPeer recordedPeer = recordedPeerOrBlank(record, name);
      BeatId lost = lastBeatIdIfLost(record, recordedPeer);
      Duration timeout = lost == null ? null : record.beatTimingOf(name).timeout();
      if (readings.get(name) instanceof NodeReading.Heard(Beat beat, _)) {
        LinkReport link = beat.link();
        peers.add(
            new LinkPeer(name, beat.boot(), link == null ? null : link.endpoint(), lost, timeout));
        // A lost node does not know that the spec has dropped the link. It still needs a release.
        arePeersNeeded |= lost != null && link != null;
      } else {
        peers.add(new LinkPeer(name, recordedPeer.boot(), recordedPeer.endpoint(), lost, timeout));
      }
      arePeersNeeded |= lost != null && record.beatTimingOf(name).link() != null;
    }
    return record.withPeers(arePeersNeeded ? peers : List.of());
  }

  /**
   * Returns the last beat of a node that its peers are to treat as lost; null: they are not. A node
   * that returns stays lost for its peers while it holds a group that it does not own. It may be
   * able to write but not to read, and promises would let it serve under its old orders.
   */
  private static @Nullable BeatId lastBeatIdIfLost(ClusterRecord record, LinkPeer recordedPeer) {
    NodeRecord nodeRecord = record.node(recordedPeer.node());
    LastBeat last = nodeRecord.lastBeat();
    if (nodeRecord.presence() == Presence.UNREACHABLE && last != null) {
      return last.id();
    }
    boolean stillLost =
        recordedPeer.lost() != null
            && record.groups().values().stream()
                .anyMatch(group -> group.otherHolders().contains(recordedPeer.node()));
    return stillLost ? recordedPeer.lost() : null;
  }

  private static LinkPeer recordedPeerOrBlank(ClusterRecord record, String node) {
    return record.peers().stream()
        .filter(peer -> peer.node().equals(node))
        .findFirst()
        .orElse(new LinkPeer(node, "", null, null, null));
  }
}
