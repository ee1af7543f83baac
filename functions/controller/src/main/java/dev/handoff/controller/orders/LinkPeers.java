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

/**
 * Maintains the list of peers in the nodes' orders. The list gives each node the other nodes' peer
 * link endpoints, and shows which nodes the controller has declared lost.
 */
public final class LinkPeers {
  private LinkPeers() {}

  /**
   * Returns the peers to list in a node's orders, or an empty list if the cluster has no peer link.
   */
  static List<LinkPeer> of(ClusterRecord record, String node) {
    return record.peers().stream().filter(peer -> !peer.node().equals(node)).toList();
  }

  /**
   * Returns the record with an updated list of peers, which has the link endpoints from the newest
   * heartbeats and marks the nodes that were declared lost.
   */
  public static ClusterRecord update(ClusterRecord record, Map<String, NodeReading> readings) {
    List<LinkPeer> peers = new ArrayList<>();
    boolean arePeersNeeded = record.spec().beat().link() != null;
    for (NodeSpec node : record.spec().nodes()) {
      String name = node.name();
      // Leave out nodes that have shut down and pool members that are still booting. An owner that
      // is cut off from the store keeps serving only if every listed peer extends its lease, and
      // these nodes would never do so.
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
        // Keep the list of peers while a lost node still uses the peer link, even if the spec has
        // turned the link off. A peer still has to report when the lost node's lease has expired.
        arePeersNeeded |= lost != null && link != null;
      } else {
        peers.add(new LinkPeer(name, recordedPeer.boot(), recordedPeer.endpoint(), lost, timeout));
      }
      arePeersNeeded |= lost != null && record.beatTimingOf(name).link() != null;
    }
    return record.withPeers(arePeersNeeded ? peers : List.of());
  }

  /**
   * Returns the id of a node's last heartbeat if its peers must treat the node as lost, or null
   * otherwise. A node that comes back stays lost for its peers while it may still be running a
   * group that it no longer owns. The node may be able to write heartbeats but not to read its
   * order to stop, so extending its lease would let it keep serving.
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
