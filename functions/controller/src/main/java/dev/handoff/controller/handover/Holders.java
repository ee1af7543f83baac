package dev.handoff.controller.handover;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Holder;
import dev.handoff.events.Beat;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.spec.GroupSpec;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the holders of a group that the record does not know. The {@link Assignment} adds the
 * owner, and only {@link Clearance} removes a holder.
 */
public final class Holders {

  private Holders() {}

  /**
   * Returns the assignment of a group with these holders added: every node, if the record was
   * restored from a backup; otherwise each node whose beat shows the group running.
   *
   * @param record as it was read, without the new beats. Each beat is evidence only once, so that
   *     the last beat of a cleared node does not make it a holder again
   */
  public static Assignment observed(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    Assignment assignment = record.group(group.name());
    Map<String, Holder> holders = new TreeMap<>(assignment.holders());
    long unknown = 0;
    for (Map.Entry<String, NodeReading> reading : readings.entrySet()) {
      String node = reading.getKey();
      Orders orders = reading.getValue().orders();
      Order order = orders == null ? null : orders.of(group.name()).orElse(null);
      boolean start = order != null && order.role() == Role.ACTIVE;
      boolean expected = node.equals(assignment.owner()) && assignment.phase().ordersStart();
      if (order != null && order.epoch() >= assignment.epoch() + (start && !expected ? 0 : 1)) {
        unknown = Math.max(unknown, order.epoch());
      }
      if (reading.getValue() instanceof NodeReading.Heard(Beat beat, _)) {
        ReportedState report = new ReportedState(beat, group);
        if (report.epoch() > assignment.epoch()) {
          unknown = Math.max(unknown, report.epoch());
        }
        boolean unseen = assignment.epoch() == 0 || !record.node(node).hasSeen(beat);
        if (!holders.containsKey(node) && unseen && report.runsGroup()) {
          holders.put(node, Holder.inferred(assignment.epoch() - 1));
        }
      }
    }
    if (unknown > 0) {
      long highest = holders.values().stream().mapToLong(Holder::epoch).reduce(unknown, Math::max);
      readings.keySet().forEach(node -> holders.put(node, Holder.inferred(highest)));
    }
    return assignment.withHolders(holders);
  }
}
