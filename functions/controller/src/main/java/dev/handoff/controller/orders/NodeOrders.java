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
        record.spec().groups().stream().map(group -> order(record, node, boot, group)).toList(),
        LinkPeers.of(record, node),
        record.isHandingOver()
            || record.isMaintenanceEnding()
            || record.awaitsProbation()
            || record.awaitsPage()
            || record.outbox().stream()
                .anyMatch(entry -> !entry.isRefused() && Alerts.needsAlert(entry)));
  }

  private static Order order(ClusterRecord record, String node, String boot, GroupSpec group) {
    Assignment now = record.group(group.name());
    Map<String, Long> forgiven = record.node(node).forgiven(group);
    if (now.isNew() || record.maintenance() || !group.isManaged()) {
      return Order.forWholeGroup(group.name(), now.epoch(), Role.LEAVE, forgiven);
    }
    if (now.ordersStart(node, boot)) {
      List<String> stopped =
          Stream.concat(now.inactive().stream(), now.awaitingInspection().stream())
              .distinct()
              .toList();
      return new Order(group.name(), now.epoch(), Role.ACTIVE, forgiven, stopped, false, null);
    }
    // The web server has yet to stop, and needs its database until then. The former epoch says that
    // the holder has not been ordered to stop.
    Holder holder = now.holders().get(node);
    return holder != null
            && boot.equals(holder.boot())
            && !record.node(node).isKnownToBeGone()
            && Sequencing.stopsFirst(record, group.name()).isPresent()
        ? Order.forWholeGroup(group.name(), holder.epoch(), Role.LEAVE, forgiven)
        : new Order(
            group.name(),
            now.epoch(),
            Role.BACKUP,
            forgiven,
            List.of(),
            now.owner() == null,
            now.addressesAt(group).filter(at -> !at.equals(node)).orElse(null));
  }

  /**
   * Returns the spec from which a node's plan is made. In maintenance it manages no group, nor the
   * programs of a first start that waits. For an owner it omits the services that await other
   * nodes' inspections.
   */
  public static ClusterSpec seenBy(ClusterRecord record, String node, String boot) {
    ClusterSpec spec = record.maintenance() ? record.spec().withoutManagement() : record.spec();
    if (record.groups().values().stream()
        .allMatch(now -> now.awaitingInspection().isEmpty() && now.copies() == null)) {
      return spec;
    }
    return spec.withEachGroup(group -> {
      Assignment now = record.group(group.name());
      // The wait may last for days. Meanwhile systemd must restart a database that crashes, and a
      // beacon that is stopped must not take it along.
      if (now.copies() != null) {
        return group.withoutManagementOf(now.copies().programs());
      }
      return now.ordersStart(node, boot) ? group.without(now.awaitingInspection()) : group;
    });
  }

  /**
   * Whether a node's stored orders come from a later record than this one. If this one is still the
   * newest in the store, it was restored from a backup.
   */
  public static boolean areAhead(
      ClusterRecord record, long version, Map<String, NodeReading> readings) {
    return readings.entrySet().stream()
        .anyMatch(node -> {
          Orders stored = node.getValue().orders();
          // A node that has confirmed this record's spec has had its orders. If another record has
          // replaced them, that one is the successor.
          return stored != null
              && (record.hasIssued(stored)
                  ? stored.revision() > version
                  : !record.plansOf(node.getKey()).unknown());
        });
  }
}
