package dev.handoff.oci.streaming;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Parallel.Both;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.RetryingCaller;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import dev.handoff.oci.objectstorage.NodeObjects;
import dev.handoff.oci.objectstorage.NodeObjects.Kind;
import dev.handoff.oci.objectstorage.NodeObjects.ObjectKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Communicates with the nodes on OCI: reads heartbeats from one stream per node, and writes orders
 * and plans to Object Storage. An IAM policy lets a node write only its own stream and read only
 * its own objects. See internals/decisions/0013.
 */
public final class StreamingNodeChannel implements NodeChannel {

  /**
   * The number of write conflicts after which sending a node's orders fails. The limit is rarely
   * reached, because each competing write raises the stored revision, and retries stop once the
   * stored orders are newer.
   */
  private static final int MAX_CONFLICTS = 32;

  private final Streams streams;
  private final NewestBeats beats;
  private final NodeObjects objects;

  /**
   * Creates the channel. The clock {@code time} determines which heartbeats are recent, and when
   * stream cursors expire.
   */
  public StreamingNodeChannel(
      OciClients clients, RetryingCaller calls, NodeObjects objects, Time time) {
    this.streams = new Streams(clients, calls);
    this.beats = new NewestBeats(streams, objects, time);
    this.objects = objects;
  }

  @Override
  public Map<String, NodeReading> read(ClusterSpec spec) {
    List<NodeReading> read = Parallel.map(spec.nodes(), node -> readBeatAndOrders(spec, node));
    Map<String, NodeReading> readings = new LinkedHashMap<>();
    for (int i = 0; i < read.size(); i++) {
      readings.put(spec.nodes().get(i).name(), read.get(i));
    }
    return readings;
  }

  private NodeReading readBeatAndOrders(ClusterSpec spec, NodeSpec node) {
    try {
      Both<Optional<StoredObject>, Optional<Message>> both =
          Parallel.both(
              () -> objects.get(objectKey(spec, node, Kind.ORDERS)),
              () -> beats.read(spec.cluster(), node.name()));
      return NodeReading.of(
          spec,
          node,
          both.second().map(Message::text).orElse(null),
          both.first().map(StoredObject::text).orElse(null));
    } catch (CloudUnavailableException e) {
      return new NodeReading.Unreadable(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Writes a node's orders by compare-and-swap against the cached object, and reads the object
   * again after a conflict. If the stored orders then equal the new orders, for example because a
   * response was lost, the write has succeeded. If the stored orders are newer, the write is
   * superseded. If they are older, the write is retried.
   */
  @Override
  public Sent send(ClusterSpec spec, NodeSpec node, Orders orders, @Nullable Stamp seen) {
    ObjectKey key = objectKey(spec, node, Kind.ORDERS);
    String json = Json.write(orders);
    try {
      Optional<StoredObject> current =
          objects
              .getCached(key)
              .filter(cached -> orders.stamp().mayReplace(parseOrdersStamp(cached), seen))
              .or(() -> objects.get(key));
      for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
        if (!orders
            .stamp()
            .mayReplace(current.map(StreamingNodeChannel::parseOrdersStamp).orElse(null), seen)) {
          return current.map(StoredObject::text).equals(Optional.of(json))
              ? new Sent.Done()
              : new Sent.Superseded();
        }
        if (objects.compareAndSwap(key, current, json)) {
          return new Sent.Done();
        }
        current = objects.get(key);
      }
      return new Sent.Failed(
          "orders for node %s: gave up after %d write conflicts"
              .formatted(node.name(), MAX_CONFLICTS));
    } catch (CloudUnavailableException e) {
      return new Sent.Failed("orders for node " + node.name() + ": " + e.getMessage());
    }
  }

  private static @Nullable Stamp parseOrdersStamp(StoredObject stored) {
    Orders orders = NodeReading.parseOrders(stored.text());
    return orders == null ? null : orders.stamp();
  }

  @Override
  public Map<NodeSpec, Sent> sendAll(ClusterSpec spec, Map<NodeSpec, Write> writes) {
    return Parallel.mapValues(
        writes, (node, write) -> send(spec, node, write.orders(), write.expectedStamp()));
  }

  @Override
  public Sent publish(ClusterSpec spec, NodeSpec node, Plan plan) {
    String json = Json.write(plan);
    if (json.length() > Json.MAX_CHARS) {
      return new Sent.Failed(
          "the plan of node %s has %d characters; no more than %d can be read"
              .formatted(node.name(), json.length(), Json.MAX_CHARS));
    }
    try {
      objects.put(objectKey(spec, node, Kind.PLAN), json);
      return new Sent.Done();
    } catch (CloudUnavailableException e) {
      return new Sent.Failed("the plan of node " + node.name() + ": " + e.getMessage());
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Returns the OCID of the node's stream, or the stream's name if the stream cannot be found.
   * Other nodes cannot read a stream by name, so in that case they report this node as unreadable.
   * The first evaluation that finds the stream gives them a new plan with the OCID.
   */
  @Override
  public String key(ClusterSpec spec, NodeSpec node) {
    String name = streams.streamName(spec.cluster(), node.name());
    try {
      return streams.findPartition(name).map(Partition::streamId).orElse(name);
    } catch (CloudUnavailableException e) {
      return name;
    }
  }

  @Override
  public Sent forget(ClusterSpec spec, NodeSpec node) {
    try {
      beats.forget(spec.cluster(), node.name());
      objects.delete(objectKey(spec, node, Kind.ORDERS));
      objects.delete(objectKey(spec, node, Kind.PLAN));
      return new Sent.Done();
    } catch (CloudUnavailableException e) {
      return new Sent.Failed("forgetting node " + node.name() + ": " + e.getMessage());
    }
  }

  private static ObjectKey objectKey(ClusterSpec spec, NodeSpec node, Kind kind) {
    return new ObjectKey(spec.cluster(), node.name(), kind);
  }
}
