package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.events.ClusterEvent.MemberChanged;
import dev.handoff.events.Orders;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Members of a pool that a restored record does not know, but the stored orders name.
 *
 * <p>A new instance becomes the owner, and the record is restored seconds later. The cloud's
 * listing may not show that instance yet, so the group would start beside it. Only the controller
 * writes orders, so a listing has admitted each member that they name.
 */
final class ForgottenMembers {
  private ForgottenMembers() {}

  /** Returns the record with these members. It loses them again once they are terminated. */
  static ClusterRecord add(ClusterRecord read, Map<String, NodeReading> readings, Instant now) {
    ClusterRecord record = read;
    for (NodeReading reading : readings.values()) {
      Orders orders = reading.orders();
      // Orders of an earlier spec name the members that an apply has removed on purpose.
      if (orders != null
          && orders.nodes() != null
          && PlanVersions.specNumber(orders.planVersion()) >= read.specNumber()) {
        for (NodeSpec node : orders.nodes()) {
          record = node.isMember() ? add(record, node, now) : record;
        }
      }
    }
    return record;
  }

  private static ClusterRecord add(ClusterRecord record, NodeSpec node, Instant now) {
    ClusterSpec spec = record.spec();
    if (record.members().containsKey(node.name())
        || spec.hasMachine(node.name())
        || spec.nodes().size() >= LinkSpec.MAX_NODES) {
      return record;
    }
    return spec.poolOf(node)
        .map(PoolSpec::name)
        .map(pool ->
            record
                .withSpec(
                    spec.with(
                        Stream.concat(spec.nodes().stream(), Stream.of(node)).toList(),
                        spec.groups()))
                .withMember(node.name(), PoolMember.joining(pool, now, true))
                .withEvent(
                    now, new MemberChanged(pool, node.name(), MemberChanged.Change.ADDED, null)))
        .orElse(record);
  }
}
