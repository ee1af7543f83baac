package dev.handoff.controller.orders;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Holder;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Derives a node's orders from the record alone. */
public final class NodeOrders {
  private NodeOrders() {}

  /**
   * Returns the orders of a node.
   *
   * @param version of the committed record, which becomes the orders' revision
   * @param boot the boot of the node that receives the orders
   */
  public static Orders of(
      ClusterRecord record, long version, String node, String boot, String planVersion) {
    return new Orders(
        record.spec().cluster(),
        record.incarnation(),
        version,
        boot,
        planVersion,
        record.spec().groups().stream()
            .map(group -> buildGroupOrder(record, node, boot, group))
            .toList(),
        LinkPeers.of(record, node),
        record.isHandingOver()
            || record.isMaintenanceEnding()
            || record.hasActiveProbation()
            || record.hasUnraisedUrgentWarning()
            || record.outbox().stream()
                .anyMatch(entry -> !entry.isRefused() && Alerts.needsAlert(entry)));
  }

  private static Order buildGroupOrder(
      ClusterRecord record, String node, String boot, GroupSpec group) {
    Assignment assignment = record.group(group.name());
    Map<String, Long> forgiven = record.node(node).forgivenFailureCounts(group);
    if (assignment.isNew() || record.maintenance() || !group.isManaged()) {
      return Order.forWholeGroup(group.name(), assignment.epoch(), Role.LEAVE, forgiven);
    }
    if (assignment.ordersStart(node, boot)) {
      List<String> stopped =
          Stream.concat(assignment.inactive().stream(), assignment.awaitingInspection().stream())
              .distinct()
              .toList();
      return new Order(
          group.name(), assignment.epoch(), Role.ACTIVE, forgiven, stopped, false, null);
    }
    // The web server has yet to stop, and needs its database until then. The former epoch says that
    // the holder has not been ordered to stop.
    Holder holder = assignment.holders().get(node);
    return holder != null
            && boot.equals(holder.boot())
            && !record.node(node).isKnownToBeGone()
            && Sequencing.findGroupToStopFirst(record, group.name()).isPresent()
        ? Order.forWholeGroup(group.name(), holder.epoch(), Role.LEAVE, forgiven)
        : new Order(
            group.name(),
            assignment.epoch(),
            Role.BACKUP,
            forgiven,
            List.of(),
            assignment.owner() == null,
            assignment.findNodeWithAllAddresses(group).filter(at -> !at.equals(node)).orElse(null));
  }

  /**
   * Returns the spec from which a node's plan is made. In maintenance it manages no group, nor the
   * programs of a first start that waits. For an owner it omits the services that await other
   * nodes' inspections.
   */
  public static ClusterSpec effectiveSpecFor(ClusterRecord record, String node, String boot) {
    ClusterSpec spec = record.maintenance() ? record.spec().withoutManagement() : record.spec();
    if (record.groups().values().stream()
        .allMatch(assignment ->
            assignment.awaitingInspection().isEmpty() && assignment.copies() == null)) {
      return spec;
    }
    return spec.withEachGroup(group -> {
      Assignment assignment = record.group(group.name());
      // The wait may last for days. Meanwhile systemd must restart a database that crashes, and a
      // beacon that is stopped must not take it along.
      if (assignment.copies() != null) {
        return group.withoutManagementOf(assignment.copies().programs());
      }
      return assignment.ordersStart(node, boot)
          ? group.withoutResources(assignment.awaitingInspection())
          : group;
    });
  }

  /**
   * Whether a node's stored orders come from a later record than this one. If this one is still the
   * newest in the store, it was restored from a backup.
   */
  public static boolean areNewerThanRecord(
      ClusterRecord record, long version, Map<String, NodeReading> readings) {
    return readings.entrySet().stream()
        .anyMatch(node -> {
          Orders stored = node.getValue().orders();
          // A node that has confirmed this record's spec has had its orders. If another record has
          // replaced them, that one is the successor.
          return stored != null
              && (record.hasIssued(stored)
                  ? stored.revision() > version
                  : !record.worstCasePlansOf(node.getKey()).unknown());
        });
  }
}
