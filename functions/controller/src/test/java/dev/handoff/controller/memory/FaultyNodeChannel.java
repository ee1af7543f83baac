package dev.handoff.controller.memory;

import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The in-memory channel, with faults that a test can script. */
public final class FaultyNodeChannel extends MemoryNodeChannel {

  private final Set<String> throttled = new HashSet<>();
  private final Set<String> deaf = new HashSet<>();
  private @Nullable String outage;

  @Override
  NodeReading read(ClusterSpec spec, NodeSpec node) {
    if (outage != null) {
      return new NodeReading.Unreadable(outage);
    }
    return throttled.contains(node.name())
        ? new NodeReading.Unreadable("scripted: throttled")
        : super.read(spec, node);
  }

  @Override
  public synchronized Sent send(
      ClusterSpec spec, NodeSpec node, Orders wanted, @Nullable Stamp seen) {
    return refuses(node) ? failed(spec, node) : super.send(spec, node, wanted, seen);
  }

  @Override
  public synchronized Sent publish(ClusterSpec spec, NodeSpec node, Plan plan) {
    return refuses(node) ? failed(spec, node) : super.publish(spec, node, plan);
  }

  @Override
  public synchronized Sent forget(ClusterSpec spec, NodeSpec node) {
    return refuses(node) ? failed(spec, node) : super.forget(spec, node);
  }

  private Sent failed(ClusterSpec spec, NodeSpec node) {
    return new Sent.Failed("scripted: no way to " + key(spec, node));
  }

  private boolean refuses(NodeSpec node) {
    return outage != null || deaf.contains(node.name());
  }

  /** Publishes a beat, as the beacon of the node that it names would. */
  public synchronized void beat(Beat beat) {
    storeBeat(key(beat.cluster(), beat.node()), Json.write(beat));
  }

  /** Puts any text in place of a node's beat. */
  public synchronized void poisonBeat(ClusterSpec spec, NodeSpec node, String text) {
    storeBeat(key(spec, node), text);
  }

  /** Puts any text in place of a node's orders. */
  public synchronized void poisonOrders(ClusterSpec spec, NodeSpec node, String text) {
    orders.put(key(spec, node), text);
  }

  /** Makes all calls fail with this reason; null ends the outage. */
  public synchronized void outage(@Nullable String reason) {
    outage = reason;
  }

  /** Whether the node of this name is left out of every answer. */
  public synchronized void throttled(String node, boolean on) {
    if (on) {
      throttled.add(node);
    } else {
      throttled.remove(node);
    }
  }

  /** Whether writes for the node of this name fail. */
  public synchronized void deaf(String node, boolean on) {
    if (on) {
      deaf.add(node);
    } else {
      deaf.remove(node);
    }
  }

  /** Returns the node's orders, as its beacon would read them. */
  public synchronized Optional<Orders> orders(ClusterSpec spec, NodeSpec node) {
    return parsed(orders.get(key(spec, node)), Orders.class);
  }

  /** The node's plan, as its beacon would fetch it. */
  public synchronized Optional<Plan> plan(ClusterSpec spec, NodeSpec node) {
    return parsed(planOf(key(spec, node)).orElse(null), Plan.class);
  }

  private static <T> Optional<T> parsed(@Nullable String text, Class<T> type) {
    try {
      return text == null ? Optional.empty() : Optional.of(Json.read(text, type));
    } catch (MalformedMessageException e) {
      throw new IllegalStateException(e);
    }
  }
}
