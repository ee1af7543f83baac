package dev.handoff.controller.evaluation;

import dev.handoff.controller.orders.NodeOrders;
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

/** Stores each node's orders and plan, where they differ from what the record wants. */
final class OrderSender {
  private final Ports ports;
  private final PlanCache plans;
  private final List<String> problems;

  /** The version of the plan that this evaluation published last, by node. */
  private final Map<String, String> published = new HashMap<>();

  /** The readings of the last {@link #send}, and the orders that were stored since, by node. */
  private Map<String, NodeReading> readings = Map.of();

  private final Map<String, Orders> written = new HashMap<>();

  OrderSender(Ports ports, PlanCache plans, List<String> problems) {
    this.ports = ports;
    this.plans = plans;
    this.problems = problems;
  }

  /**
   * Sends the orders of a committed record.
   *
   * @param version of the record; it becomes the revision of the orders
   */
  void send(ClusterRecord record, long version, Map<String, NodeReading> read) {
    readings = read;
    written.clear();
    sendAgain(record, version);
  }

  /**
   * Sends the orders of a record that this evaluation has committed since it last read the nodes.
   */
  void sendAgain(ClusterRecord record, long version) {
    if (record.isBehind()) {
      return;
    }
    Map<NodeSpec, Write> writes = new LinkedHashMap<>();
    boolean claims = false;
    for (NodeSpec node : record.spec().nodes()) {
      Orders stored = stored(node);
      Orders wanted = wanted(record, version, node, stored);
      if (wanted != null && replaces(wanted, stored)) {
        writes.put(node, new Write(wanted, stored == null ? null : stored.stamp()));
        claims |= !record.hasIssued(stored);
      }
    }
    // This evaluation was paused after it had read the record, and the cluster was created again
    // meanwhile. The stamps that it has read since are those of the successor.
    if (claims && !isStillTheRecord(record)) {
      return;
    }
    ports
        .channel()
        .sendAll(record.spec(), writes)
        .forEach((node, result) -> {
          if (succeeded(node, result)) {
            written.put(node.name(), Objects.requireNonNull(writes.get(node)).orders());
          }
        });
  }

  /** Whether every node is known to have the last orders of a destroyed cluster. */
  boolean haveAllLastOrders(ClusterRecord record) {
    return record.spec().nodes().stream()
        .map(this::stored)
        .allMatch(orders -> orders != null && orders.areLast() && record.hasIssued(orders));
  }

  private @Nullable Orders stored(NodeSpec node) {
    NodeReading reading = readings.get(node.name());
    return written.getOrDefault(node.name(), reading == null ? null : reading.orders());
  }

  /** Returns a node's orders, after publishing the plan that they name; null: it gets none yet. */
  private @Nullable Orders wanted(
      ClusterRecord record, long version, NodeSpec node, @Nullable Orders stored) {
    NodeReading reading = readings.get(node.name());
    if (record.isDestroyed()) {
      return Orders.last(record.spec().cluster(), new Stamp(record.incarnation(), version));
    }
    // A node without a valid beat still has to lose its start order, for the boot that has got it.
    LastBeat last = record.node(node.name()).lastBeat();
    String boot =
        last != null && !last.isMalformed() ? last.boot() : stored == null ? null : stored.boot();
    if (boot == null || (stored == null && !(reading instanceof NodeReading.Heard))) {
      return null;
    }
    ClusterSpec seen = NodeOrders.seenBy(record, node.name(), boot);
    Plan content = plans.plan(seen, node, peer -> ports.channel().key(seen, peer));
    List<Unproven> unproven = record.unproven().definitions();
    String digest =
        unproven.isEmpty()
            ? content.version()
            : Digest.of(content.version() + Json.write(unproven));
    Plan plan =
        content
            .withUnproven(unproven)
            .withEntries(PlanVersions.entries(record))
            .withVersion(PlanVersions.of(record, digest) + PlanVersions.inspectionSuffix(record));
    Orders wanted = NodeOrders.of(record, version, node.name(), boot, plan.version());
    boolean isNamed = stored != null && stored.planVersion().equals(plan.version());
    // Each evaluation publishes the plan until the node reports it, because a late write may have
    // replaced it.
    boolean isDue =
        reading instanceof NodeReading.Heard(Beat beat, _)
            ? !beat.planVersion().equals(plan.version())
            : !isNamed;
    if (isDue
        && (isNamed || replaces(wanted, stored))
        && !plan.version().equals(published.get(node.name()))
        && succeeded(node, ports.channel().publish(record.spec(), node, plan))) {
      published.put(node.name(), plan.version());
    }
    return wanted;
  }

  private static boolean replaces(Orders wanted, @Nullable Orders stored) {
    return stored == null
        || (!stored.sameAs(wanted) && wanted.stamp().mayReplace(stored.stamp(), stored.stamp()));
  }

  private boolean isStillTheRecord(ClusterRecord record) {
    Reading now = ports.store().read(record.spec().cluster());
    if (now instanceof Reading.Unreadable(String detail)) {
      problems.add("first orders not stored: " + detail);
    }
    return now instanceof Reading.Found(_, ClusterRecord stored)
        && stored.incarnation().equals(record.incarnation())
        && !stored.isBehind();
  }

  private boolean succeeded(NodeSpec node, Sent result) {
    if (result instanceof Sent.Failed failed) {
      problems.add("orders of " + node.name() + ": " + failed.detail());
    }
    return result instanceof Sent.Done;
  }
}
