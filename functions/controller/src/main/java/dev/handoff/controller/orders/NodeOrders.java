package dev.handoff.controller.orders;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.liveness.WarmUp;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds a node's orders, which say which groups the node must run. The orders depend only on the
 * cluster record.
 */
public final class NodeOrders {
  private NodeOrders() {}

  /**
   * Returns the orders of a node.
   *
   * @param version the version of the committed record, which becomes the orders' revision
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
            || WarmUp.delaysAMove(record)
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
    // If a dependent group has to stop first, order the node to leave this group as it is. For
    // example, a web server needs its database until the web server has stopped. That order keeps
    // the node's previous epoch, to show that the node has not been ordered to stop yet.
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
   * Returns the spec from which a node's plan is built. It differs from the cluster's spec in three
   * cases:
   *
   * <ul>
   *   <li>During maintenance, all groups are unmanaged.
   *   <li>While a new group waits because its programs already run on several nodes, those programs
   *       are unmanaged.
   *   <li>For an owner, new services are omitted until the other nodes have reported them as
   *       stopped.
   * </ul>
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
      // Leave the programs unmanaged while a new group waits because they already run on several
      // nodes. The wait may last for days. Meanwhile, systemd must still restart a program that
      // crashes, and stopping the beacon must not stop the program.
      if (assignment.copies() != null) {
        return group.withoutManagementOf(assignment.copies().programs());
      }
      return assignment.ordersStart(node, boot)
          ? group.withoutResources(assignment.awaitingInspection())
          : group;
    });
  }

  /**
   * Returns whether any node's stored orders come from a later cluster record than the given one.
   * If so, and the store has no newer record, the given record was restored from a backup.
   */
  public static boolean areNewerThanRecord(
      ClusterRecord record, long version, Map<String, NodeReading> readings) {
    return readings.entrySet().stream()
        .anyMatch(node -> {
          Orders stored = node.getValue().orders();
          // If this cluster record issued the orders, compare the versions. If another record
          // issued them, check whether the node has ever followed this record. If it has, the other
          // record has replaced this record's orders, and so is newer.
          return stored != null
              && (record.hasIssued(stored)
                  ? stored.revision() > version || showLaterDecision(stored, record)
                  : !record.worstCasePlansOf(node.getKey()).unknown());
        });
  }

  /**
   * Returns whether orders have a later spec than the record, or a later epoch under the same spec.
   * This still shows a restore after a commit has given the record a new version, which happens if
   * no orders could be read at first.
   */
  private static boolean showLaterDecision(Orders orders, ClusterRecord record) {
    return PlanVersions.isCurrent(record, orders.planVersion())
        ? orders.orders().stream()
            .anyMatch(order -> order.epoch() > record.group(order.group()).epoch())
        : PlanVersions.isLater(record, orders.planVersion());
  }
}
