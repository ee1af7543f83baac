package dev.handoff.lab;

import dev.handoff.controller.port.NodeChannel;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.lab.node.LabPlans;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node channel that rewrites each published plan so that it can run on the local machine. The
 * controller does not notice the rewriting.
 */
final class LabChannel implements NodeChannel {

  private final NodeChannel channel;
  private final LabPlans plans;

  LabChannel(NodeChannel channel, LabPlans plans) {
    this.channel = channel;
    this.plans = plans;
  }

  @Override
  public Map<String, NodeReading> read(ClusterSpec spec) {
    return channel.read(spec);
  }

  @Override
  public Sent send(ClusterSpec spec, NodeSpec node, Orders orders, @Nullable Stamp seen) {
    return channel.send(spec, node, orders, seen);
  }

  @Override
  public Sent publish(ClusterSpec spec, NodeSpec node, Plan plan) {
    return channel.publish(spec, node, plans.adapt(plan));
  }

  @Override
  public String key(ClusterSpec spec, NodeSpec node) {
    return channel.key(spec, node);
  }

  @Override
  public Sent forget(ClusterSpec spec, NodeSpec node) {
    return channel.forget(spec, node);
  }
}
