package dev.handoff.controller.decision;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes each node's link endpoint to the others, and names the nodes that are lost. */
public final class LinkPeers {

  private LinkPeers() {}

  /**
   * Returns the peers for the orders of a node; empty if the cluster has no link.
   *
   * @param stored the node's stored orders. They supply the endpoint of a peer that is unreadable
   */
  public static List<LinkPeer> of(
      ClusterRecord record,
      String node,
      Map<String, NodeReading> readings,
      @Nullable Orders stored) {
    List<LinkPeer> peers = new ArrayList<>();
    boolean needed = record.spec().beat().link() != null;
    for (NodeSpec other : record.spec().nodes()) {
      String name = other.name();
      if (!name.equals(node)) {
        LinkPeer seen = published(name, readings.get(name), stored);
        NodeRecord known = record.node(name);
        LastBeat last = known.presence() == NodeRecord.Presence.SILENT ? known.lastBeat() : null;
        peers.add(
            new LinkPeer(name, seen.boot(), seen.endpoint(), last == null ? null : last.id()));
        // A lost node does not know that the spec has dropped the link. It still needs a release.
        needed |=
            last != null
                && readings.get(name) instanceof NodeReading.Heard(Beat beat, _)
                && beat.link() != null;
      }
    }
    return needed ? peers : List.of();
  }

  private static LinkPeer published(
      String node, @Nullable NodeReading reading, @Nullable Orders stored) {
    if (reading instanceof NodeReading.Heard(Beat beat, _)) {
      return new LinkPeer(
          node, beat.boot(), beat.link() == null ? null : beat.link().endpoint(), null);
    }
    List<LinkPeer> before = stored == null || stored.peers() == null ? List.of() : stored.peers();
    return before.stream()
        .filter(peer -> peer.node().equals(node))
        .findFirst()
        .orElse(new LinkPeer(node, "", null, null));
  }
}
