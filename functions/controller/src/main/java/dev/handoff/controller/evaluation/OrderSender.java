package dev.handoff.controller.evaluation;

import dev.handoff.controller.orders.NodeOrders;
import dev.handoff.controller.orders.Plans;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.NodeChannel.Sent;
import dev.handoff.controller.port.NodeChannel.Write;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Digest;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.Unproven;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes each node's orders and plan to the state store, if the stored ones differ from those that
 * the cluster record requires.
 */
final class OrderSender {
  private final Ports ports;
  private final List<String> problems;

  /** The version of the plan that this evaluation published last, by node. */
  private final Map<String, String> publishedPlanVersions = new HashMap<>();

  /** The heartbeats and orders that were passed to the last {@link #send}, by node. */
  private Map<String, NodeReading> readings = Map.of();

  /** The orders that this evaluation has stored since it last read the nodes, by node. */
  private final Map<String, Orders> writtenOrders = new HashMap<>();

  /**
   * The plans that this evaluation has built, by node. They are not kept for later evaluations,
   * because a plan contains the keys of the peers' heartbeats. On Oracle Cloud, such a key changes
   * when a stream is recreated, and is only a placeholder while the stream cannot be looked up.
   */
  private final Map<String, BuiltPlan> builtPlans = new HashMap<>();

  /** A node's plan, with the spec from which it was built. */
  private record BuiltPlan(ClusterSpec spec, Plan plan) {}

  OrderSender(Ports ports, List<String> problems) {
    this.ports = ports;
    this.problems = problems;
  }

  /**
   * Sends the orders of a committed record.
   *
   * @param version the version of the record, which becomes the revision of the orders
   */
  void send(ClusterRecord record, long version, Map<String, NodeReading> latestReadings) {
    readings = latestReadings;
    writtenOrders.clear();
    sendUsingLastReadings(record, version);
  }

  /**
   * Sends the orders of a committed record, and reuses the node readings of the last {@link #send}
   * instead of reading the nodes again.
   */
  void sendUsingLastReadings(ClusterRecord record, long version) {
    if (record.isRestoredFromBackup()) {
      return;
    }
    Map<NodeSpec, Write> writes = new LinkedHashMap<>();
    boolean hasFirstOrders = false;
    for (NodeSpec node : record.spec().nodes()) {
      Orders storedOrders = storedOrdersOf(node);
      Orders newOrders = buildOrdersAndPublishPlan(record, version, node, storedOrders);
      if (newOrders != null && shouldReplaceStoredOrders(newOrders, storedOrders)) {
        writes.put(node, new Write(newOrders, storedOrders == null ? null : storedOrders.stamp()));
        hasFirstOrders |= !record.hasIssued(storedOrders);
      }
    }
    // Before sending a node its first orders, check that the cluster record has not been replaced.
    // The cluster may have been destroyed and created again while this evaluation was paused, and
    // we must not overwrite the new cluster's orders.
    if (hasFirstOrders && !isCurrentRecordIncarnation(record)) {
      return;
    }
    ports
        .channel()
        .sendAll(record.spec(), writes)
        .forEach((node, result) -> {
          if (checkWriteSucceeded(node, result)) {
            writtenOrders.put(node.name(), Objects.requireNonNull(writes.get(node)).orders());
          }
        });
  }

  /**
   * Returns whether the final orders of a destroyed cluster are known to be stored for every node.
   */
  boolean allNodesHaveFinalOrders(ClusterRecord record) {
    return record.spec().nodes().stream()
        .map(this::storedOrdersOf)
        .allMatch(
            orders -> orders != null && orders.isClusterDestroyed() && record.hasIssued(orders));
  }

  private @Nullable Orders storedOrdersOf(NodeSpec node) {
    NodeReading reading = readings.get(node.name());
    return writtenOrders.getOrDefault(node.name(), reading == null ? null : reading.orders());
  }

  /**
   * Builds a node's orders, and publishes the plan that they refer to if necessary.
   *
   * @return the orders, or null if the node gets none yet because no valid heartbeat has been read
   *     from it
   */
  private @Nullable Orders buildOrdersAndPublishPlan(
      ClusterRecord record, long version, NodeSpec node, @Nullable Orders storedOrders) {
    NodeReading reading = readings.get(node.name());
    if (record.isDestroyed()) {
      return Orders.forDestroyedCluster(
          record.spec().cluster(), new Stamp(record.incarnation(), version));
    }
    // If the node has no valid heartbeat, take its boot id from the stored orders. New orders need
    // a boot id, and we must still be able to revoke an earlier order to start a group.
    LastBeat lastBeat = record.node(node.name()).lastBeat();
    String boot =
        lastBeat != null && !lastBeat.isMalformed()
            ? lastBeat.boot()
            : storedOrders == null ? null : storedOrders.boot();
    if (boot == null || (storedOrders == null && !(reading instanceof NodeReading.Heard))) {
      return null;
    }
    Plan basePlan = getOrBuildPlan(NodeOrders.effectiveSpecFor(record, node.name(), boot), node);
    List<Unproven> unproven = record.unproven().definitions();
    String digest =
        unproven.isEmpty()
            ? basePlan.version()
            : Digest.of(basePlan.version() + Json.write(unproven));
    Plan plan =
        basePlan
            .withUnproven(unproven)
            .withEntries(PlanVersions.addingSpecIdsByService(record))
            .withVersion(PlanVersions.of(record, digest) + PlanVersions.inspectionSuffix(record));
    Orders newOrders = NodeOrders.of(record, version, node.name(), boot, plan.version());
    boolean storedOrdersNamePlan =
        storedOrders != null && storedOrders.planVersion().equals(plan.version());
    // Publish the plan in every evaluation until the node's heartbeat confirms its version, because
    // a delayed write of an older plan may have overwritten it.
    boolean needsPlan =
        reading instanceof NodeReading.Heard(Beat beat, _)
            ? !beat.planVersion().equals(plan.version())
            : !storedOrdersNamePlan;
    if (needsPlan
        && (storedOrdersNamePlan || shouldReplaceStoredOrders(newOrders, storedOrders))
        && !plan.version().equals(publishedPlanVersions.get(node.name()))
        && checkWriteSucceeded(node, ports.channel().publish(record.spec(), node, plan))) {
      publishedPlanVersions.put(node.name(), plan.version());
    }
    return newOrders;
  }

  private Plan getOrBuildPlan(ClusterSpec spec, NodeSpec node) {
    BuiltPlan built = builtPlans.get(node.name());
    if (built == null || !built.spec().equals(spec)) {
      built = new BuiltPlan(spec, Plans.of(spec, node, peer -> ports.channel().key(spec, peer)));
      builtPlans.put(node.name(), built);
    }
    return built.plan();
  }

  private static boolean shouldReplaceStoredOrders(
      Orders newOrders, @Nullable Orders storedOrders) {
    return storedOrders == null
        || (!storedOrders.equalsIgnoringRevision(newOrders)
            && newOrders.stamp().mayReplace(storedOrders.stamp(), storedOrders.stamp()));
  }

  private boolean isCurrentRecordIncarnation(ClusterRecord record) {
    Reading reading = ports.store().read(record.spec().cluster());
    if (reading instanceof Reading.Unreadable(String detail)) {
      problems.add("first orders not stored: " + detail);
    }
    return reading instanceof Reading.Found(_, ClusterRecord storedRecord)
        && storedRecord.incarnation().equals(record.incarnation())
        && !storedRecord.isRestoredFromBackup();
  }

  private boolean checkWriteSucceeded(NodeSpec node, Sent result) {
    if (result instanceof Sent.Failed failed) {
      problems.add("orders of " + node.name() + ": " + failed.detail());
    }
    return result instanceof Sent.Done;
  }
}
