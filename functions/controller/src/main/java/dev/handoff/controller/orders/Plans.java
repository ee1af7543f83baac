package dev.handoff.controller.orders;

import dev.handoff.controller.record.Digest;
import dev.handoff.events.Plan;
import dev.handoff.events.Plan.Peer;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Builds the part of the spec that a node needs. */
public final class Plans {

  /**
   * The number of peers whose heartbeats each node watches, if the cluster is large enough. A
   * cluster with pool members uses more.
   */
  private static final int WATCHERS = 2;

  private Plans() {}

  /**
   * Returns a node's plan, which is its part of the spec. The plan makes the node watch the
   * heartbeats of the next nodes in the spec, wrapping around at the end of the list.
   *
   * @param heartbeatKeyOf returns the key under which the store keeps a node's heartbeats
   */
  public static Plan of(
      ClusterSpec spec, NodeSpec node, Function<NodeSpec, String> heartbeatKeyOf) {
    Plan content =
        new Plan(
            "",
            spec.cluster(),
            node.name(),
            spec.beat(),
            spec.selfFencing(),
            spec.groups(),
            spec.probes(),
            spec.options(),
            selectPeersToWatch(spec.nodes(), node, heartbeatKeyOf),
            List.of(),
            Map.of());
    return content.withVersion(Digest.of(Json.write(content)));
  }

  private static List<Peer> selectPeersToWatch(
      List<NodeSpec> ring, NodeSpec node, Function<NodeSpec, String> heartbeatKeyOf) {
    int ownIndex = ring.indexOf(node);
    // Add one watcher for every two pool members, because during a rolling replacement, half of the
    // members may be booting or terminated, and so cannot watch any heartbeats.
    long watchers = WATCHERS + ring.stream().filter(NodeSpec::isPoolMember).count() / 2;
    List<Peer> peers = new ArrayList<>();
    for (int step = 1; step <= Math.min(watchers, ring.size() - 1); step++) {
      NodeSpec peer = ring.get((ownIndex + step) % ring.size());
      peers.add(new Peer(peer.name(), heartbeatKeyOf.apply(peer)));
    }
    return peers;
  }
}
