package dev.handoff.controller.port;

import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Carries heartbeats from the beacons to the controller, and orders and plans back. */
public interface NodeChannel {

  /**
   * Reads the newest heartbeat and the current orders of all nodes, with strong consistency. A
   * heartbeat counts as malformed if its node or cluster does not match the key under which it is
   * stored.
   *
   * @return one reading for every node of the spec, by name
   */
  Map<String, NodeReading> read(ClusterSpec spec);

  /**
   * Stores a node's orders, if they {@linkplain Stamp#mayReplace may replace} the stored ones.
   *
   * @param expectedStamp the stamp of the orders that the caller has read, or null if they were
   *     absent or malformed
   */
  Sent send(ClusterSpec spec, NodeSpec node, Orders orders, @Nullable Stamp expectedStamp);

  /**
   * Stores the orders of several nodes like {@link #send}, in parallel if possible, and returns the
   * result for each node.
   */
  default Map<NodeSpec, Sent> sendAll(ClusterSpec spec, Map<NodeSpec, Write> writes) {
    Map<NodeSpec, Sent> results = new LinkedHashMap<>();
    writes.forEach((node, write) ->
        results.put(node, send(spec, node, write.orders(), write.expectedStamp())));
    return results;
  }

  /**
   * The orders to store for one node, with the stamp of the orders that they replace; see {@link
   * #send}.
   */
  record Write(Orders orders, @Nullable Stamp expectedStamp) {}

  /**
   * Replaces a node's stored plan. Call this method before sending orders that refer to the plan's
   * version.
   */
  Sent publish(ClusterSpec spec, NodeSpec node, Plan plan);

  /**
   * Returns the key under which a node's heartbeats are stored. The peers that watch the node need
   * this key to read them.
   */
  String key(ClusterSpec spec, NodeSpec node);

  /** Deletes all stored data of a node whose machine is terminated. */
  Sent forget(ClusterSpec spec, NodeSpec node);

  /** The result of reading a node's heartbeat and orders from the store. */
  sealed interface NodeReading {

    /** Returns the node's stored orders, or null if there are none or they could not be read. */
    default @Nullable Orders orders() {
      return null;
    }

    /**
     * Parses a node's stored heartbeat and orders.
     *
     * @param beatJson the JSON text of the heartbeat, or null if none is stored
     * @param ordersJson the JSON text of the orders, or null if none are stored. Malformed orders
     *     are treated as absent, so that the next evaluation rewrites them
     */
    static NodeReading of(
        ClusterSpec spec, NodeSpec node, @Nullable String beatJson, @Nullable String ordersJson) {
      if (beatJson == null) {
        return new NotHeard(parseOrders(ordersJson));
      }
      String where = "node " + node.name() + " of cluster " + spec.cluster();
      try {
        Beat parsedBeat = Json.read(beatJson, Beat.class);
        if (!parsedBeat.cluster().equals(spec.cluster())
            || !parsedBeat.node().equals(node.name())) {
          // If the stored orders belong to another cluster, report them as absent. We replace only
          // orders that we have read, so the other cluster keeps its orders. This case arises if a
          // spec names another cluster's machine by mistake.
          Orders stored = parseOrders(ordersJson);
          boolean belongToOtherCluster = stored != null && !spec.cluster().equals(stored.cluster());
          return new Malformed(
              beatJson,
              where
                  + ": its heartbeat claims to be from "
                  + parsedBeat.node()
                  + " of "
                  + parsedBeat.cluster(),
              belongToOtherCluster ? null : stored,
              null);
        }
        return new Heard(parsedBeat, parseOrders(ordersJson));
      } catch (MalformedMessageException e) {
        return new Malformed(
            beatJson, where + ": " + e.getMessage(), parseOrders(ordersJson), null);
      }
    }

    /** Parses stored orders, and returns null if they are absent or malformed. */
    static @Nullable Orders parseOrders(@Nullable String json) {
      try {
        return json == null ? null : Json.read(json, Orders.class);
      } catch (MalformedMessageException e) {
        return null;
      }
    }

    /**
     * The store has a valid heartbeat from the node.
     *
     * @param orders the node's stored orders, or null if they are absent or malformed
     */
    record Heard(Beat beat, @Nullable Orders orders) implements NodeReading {}

    /**
     * The store has no heartbeat from the node.
     *
     * @param orders the node's stored orders, or null if they are absent or malformed
     */
    record NotHeard(@Nullable Orders orders) implements NodeReading {}

    /**
     * The stored text is not a valid heartbeat of the node, so the node's current boot is unknown.
     *
     * @param text the raw text. The controller draws conclusions about the node only if this text
     *     stays unchanged
     * @param detail a description of the error
     * @param orders the node's stored orders, or null if they are absent, are malformed, or belong
     *     to another cluster
     * @param beatOfEndedBoot the parsed heartbeat if it was rejected for coming from an earlier
     *     boot, or otherwise null
     */
    record Malformed(
        String text, String detail, @Nullable Orders orders, @Nullable Beat beatOfEndedBoot)
        implements NodeReading {}

    /** The store did not answer. */
    record Unreadable(String detail) implements NodeReading {}
  }

  /** The result of writing or deleting a node's data in the store. */
  sealed interface Sent {

    record Done() implements Sent {}

    /**
     * The orders were not stored, because another evaluation has stored newer orders, or orders
     * from another incarnation of the cluster record.
     */
    record Superseded() implements Sent {}

    /** The call was refused, or its result is unknown. The caller must retry. */
    record Failed(String detail) implements Sent {}
  }
}
