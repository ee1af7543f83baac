package dev.handoff.controller.memory;

import dev.handoff.controller.port.NodeChannel;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Stores beats, orders and plans as JSON text under the key {@code cluster.node}. */
public class MemoryNodeChannel implements NodeChannel {

  private final Map<String, String> beats = new HashMap<>();
  final Map<String, String> orders = new HashMap<>();
  private final Map<String, Long> revisions = new HashMap<>();
  private final Map<String, String> plans = new HashMap<>();

  @Override
  public synchronized Map<String, NodeReading> read(ClusterSpec spec) {
    Map<String, NodeReading> readings = new LinkedHashMap<>();
    spec.nodes().forEach(node -> readings.put(node.name(), read(spec, node)));
    return readings;
  }

  NodeReading read(ClusterSpec spec, NodeSpec node) {

    String key = key(spec, node);
    String beatText = beats.get(key);
    if (beatText == null) {
      return new NodeReading.NotHeard();
    }
    return NodeReading.of(spec, node, beatText, orders.get(key));
  }

  @Override
  public synchronized Sent send(ClusterSpec spec, NodeSpec node, Orders wanted) {
    String key = key(spec, node);

    String text = Json.write(wanted);
    if (revisions.getOrDefault(key, Long.MIN_VALUE) >= wanted.revision()) {
      return text.equals(orders.get(key)) ? new Sent.Done() : new Sent.Superseded();
    }
    orders.put(key, text);
    revisions.put(key, wanted.revision());
    return new Sent.Done();
  }

  @Override
  public synchronized Sent replace(ClusterSpec spec, NodeSpec node, Orders wanted) {
    return orders.containsKey(key(spec, node)) ? send(spec, node, wanted) : new Sent.Superseded();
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
    revisions.remove(key);
    plans.remove(key);
    return new Sent.Done();
  }

  /** Stores a node's beat without checking it, and returns the node's orders, if any. */
  public synchronized Optional<String> beat(String key, String json) {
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
