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

/** Carries beats from the beacons to the controller, and orders and plans back. */
public interface NodeChannel {

  /**
   * Reads the newest beat and the current orders of all nodes at once, strongly consistently. A
   * beat that names another node or cluster than its key is malformed.
   *
   * @return one reading for every node of the spec, by name
   */
  Map<String, NodeReading> read(ClusterSpec spec);

  /**
   * Stores a node's orders, if they {@linkplain Stamp#mayReplace may replace} the stored ones.
   *
   * @param expectedStamp the stamp of the orders that were read; null: there were none, or
   *     malformed ones
   */
  Sent send(ClusterSpec spec, NodeSpec node, Orders orders, @Nullable Stamp expectedStamp);

  /** Like {@link #send} for several nodes, in parallel if possible. Returns each result. */
  default Map<NodeSpec, Sent> sendAll(ClusterSpec spec, Map<NodeSpec, Write> writes) {
    Map<NodeSpec, Sent> results = new LinkedHashMap<>();
    writes.forEach((node, write) ->
        results.put(node, send(spec, node, write.orders(), write.expectedStamp())));
    return results;
  }

  /** The arguments of one {@link #send}. */
  record Write(Orders orders, @Nullable Stamp expectedStamp) {}

  /** Replaces a node's plan. Published before the orders that name its version. */
  Sent publish(ClusterSpec spec, NodeSpec node, Plan plan);

  /** The key under which this node's beats are kept, as its watchers need it. */
  String key(ClusterSpec spec, NodeSpec node);

  /** Removes all that is kept of a node whose machine is terminated. */
  Sent forget(ClusterSpec spec, NodeSpec node);

  /** The result of reading a node. */
  sealed interface NodeReading {

    /** Returns the node's stored orders; null: there are none, or they could not be read. */
    default @Nullable Orders orders() {
      return null;
    }

    /**
     * Parses what is stored for a node.
     *
     * @param beatJson the stored text of its beat; null: none
     * @param ordersJson the stored text of its orders; null: none. Malformed orders count as none,
     *     so that the next evaluation rewrites them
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
          // A spec names a machine of another cluster by mistake. That cluster keeps its orders.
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

    /** Parses stored orders; null: there are none, or they are malformed. */
    static @Nullable Orders parseOrders(@Nullable String json) {
      try {
        return json == null ? null : Json.read(json, Orders.class);
      } catch (MalformedMessageException e) {
        return null;
      }
    }

    /**
     * The newest beat.
     *
     * @param orders the node's stored orders; null if there are none yet, or if they are malformed
     */
    record Heard(Beat beat, @Nullable Orders orders) implements NodeReading {}

    /**
     * The store has no beat of this node.
     *
     * @param orders as {@link Heard#orders}
     */
    record NotHeard(@Nullable Orders orders) implements NodeReading {}

    /**
     * The stored text is not a valid beat of this node.
     *
     * @param text the raw text. It is evidence about the node only if it stays unchanged
     * @param detail what is wrong with it
     * @param orders as {@link Heard#orders}; the node's current boot is unknown
     * @param beatOfEndedBoot the stored beat, if it is from a boot that has ended; otherwise null
     */
    record Malformed(
        String text, String detail, @Nullable Orders orders, @Nullable Beat beatOfEndedBoot)
        implements NodeReading {}

    /** The store did not answer. */
    record Unreadable(String detail) implements NodeReading {}
  }

  /** The result of sending. */
  sealed interface Sent {

    record Done() implements Sent {}

    /** Another evaluation has stored newer orders, or those of another record. */
    record Superseded() implements Sent {}

    /** The call was refused, or its result is unknown. The caller must retry. */
    record Failed(String detail) implements Sent {}
  }
}
