package dev.handoff.controller.memory;

import dev.handoff.controller.port.NodeChannel;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores heartbeats, orders and plans as JSON text under the key {@code cluster.node}. */
public class MemoryNodeChannel implements NodeChannel {

  private final Map<String, String> beats = new HashMap<>();
  final Map<String, String> orders = new HashMap<>();

  private final Map<String, String> plans = new HashMap<>();

  @Override
  public synchronized Map<String, NodeReading> read(ClusterSpec spec) {
    Map<String, NodeReading> readings = new LinkedHashMap<>();
    spec.nodes().forEach(node -> readings.put(node.name(), read(spec, node)));
    return readings;
  }

  NodeReading read(ClusterSpec spec, NodeSpec node) {

    String key = key(spec, node);
    return NodeReading.of(spec, node, beats.get(key), orders.get(key));
  }

  @Override
  public synchronized Sent send(
      ClusterSpec spec, NodeSpec node, Orders newOrders, @Nullable Stamp expectedStamp) {
    String key = key(spec, node);
    Orders stored = NodeReading.parseOrders(orders.get(key));
    if (!newOrders.stamp().mayReplace(stored == null ? null : stored.stamp(), expectedStamp)) {
      return newOrders.equals(stored) ? new Sent.Done() : new Sent.Superseded();
    }
    orders.put(key, Json.write(newOrders));
    return new Sent.Done();
  }

  @Override
  public synchronized Sent publish(ClusterSpec spec, NodeSpec node, Plan plan) {

    plans.put(key(spec, node), Json.write(plan));
    return new Sent.Done();
  }

  @Override
  public String key(ClusterSpec spec, NodeSpec node) {
    return key(spec.cluster(), node.name());
  }

  public static String key(String cluster, String node) {
    return cluster + "." + node;
  }

  @Override
  public synchronized Sent forget(ClusterSpec spec, NodeSpec node) {
    String key = key(spec, node);

    beats.remove(key);
    orders.remove(key);

    plans.remove(key);
    return new Sent.Done();
  }

  /** Stores a node's heartbeat without validating it, and returns the node's orders, if any. */
  public synchronized Optional<String> storeBeat(String key, String json) {
    beats.put(key, json);
    return ordersOf(key);
  }

  public synchronized Optional<String> ordersOf(String key) {
    return Optional.ofNullable(orders.get(key));
  }

  public synchronized Optional<String> beatOf(String key) {
    return Optional.ofNullable(beats.get(key));
  }

  public synchronized Optional<String> planOf(String key) {
    return Optional.ofNullable(plans.get(key));
  }
}
