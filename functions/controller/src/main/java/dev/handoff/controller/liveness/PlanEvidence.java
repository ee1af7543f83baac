package dev.handoff.controller.liveness;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FormerPlans;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Finds out which plan each node follows. A node has <em>confirmed</em> the spec when its beat
 * names a plan of that spec, and shows that all services which the spec has dropped are stopped.
 * Until then it is judged by its {@link FormerPlans}.
 */
public final class PlanEvidence {

  private PlanEvidence() {}

  /** Returns the record with what the readings show about the plans. */
  static ClusterRecord apply(ClusterRecord read, Map<String, NodeReading> readings) {
    long ordered = 0;
    for (NodeReading reading : readings.values()) {
      Orders orders = reading.orders();
      if (orders != null) {
        ordered = Math.max(ordered, PlanVersions.specNumber(orders.planVersion()));
      }
    }
    // Only the controller writes orders. If they name a later spec, the record was restored.
    ClusterRecord record = ordered > read.specNumber() ? restored(read, readings, ordered) : read;
    for (NodeReading reading : readings.values()) {
      if (reading instanceof NodeReading.Heard(Beat beat, _)
          && record.node(beat.node()).formerPlans() != null) {
        record = withEvidence(record, beat);
      }
    }
    return record;
  }

  private static ClusterRecord withEvidence(ClusterRecord record, Beat beat) {
    NodeRecord node = record.node(beat.node());
    if (showsDropped(record.spec(), beat)) {
      // A cluster is destroyed and created again with other names. The node still runs a service
      // of the former one, and nothing stops that if its beacon ends before it has the new plan.
      return node.presence() == NodeRecord.Presence.UNSEEN
          ? record.withNode(
              beat.node(), node.withFormerPlans(record.plansOf(beat.node()).withDropped(true)))
          : record;
    }
    return PlanVersions.specNumber(beat.planVersion()) == record.specNumber()
        ? record.withNode(beat.node(), node.withFormerPlans(null))
        : record;
  }

  /** Whether a beat shows a service that is not in the spec, and is not known to be stopped. */
  public static boolean showsDropped(ClusterSpec spec, Beat beat) {
    return beat.resources().stream()
        .anyMatch(s -> s.state() != State.STOPPED && spec.groupOf(s.resource()).isEmpty());
  }

  /**
   * A restore has undone a spec. That is a change of the spec like any other, except that nothing
   * is known of the former one: any service may be new, and any owner may run a dropped one.
   */
  private static ClusterRecord restored(
      ClusterRecord backup, Map<String, NodeReading> readings, long ordered) {
    ClusterRecord record = backup;
    for (NodeReading reading : readings.values()) {
      Orders orders = reading.orders();
      if (orders != null && PlanVersions.specNumber(orders.planVersion()) == ordered) {
        for (NodeSpec joined : Objects.requireNonNullElse(orders.nodes(), List.<NodeSpec>of())) {
          record = joined.isMember() ? record : withJoinedNode(record, joined);
        }
      }
    }
    return withUnknownPlans(record, readings, ordered);
  }

  /**
   * A machine has joined since the backup, and has become an owner. Unless the spec names it again,
   * nobody reads its beats or revokes its start order, and its group runs twice. It is put on
   * standby, because its attributes and constraints are lost.
   */
  private static ClusterRecord withJoinedNode(ClusterRecord record, NodeSpec joined) {
    ClusterSpec spec = record.spec();
    if (spec.node(joined.name())
        .filter(n -> Objects.equals(n.instance(), joined.instance()))
        .isPresent()) {
      return record;
    }
    List<NodeSpec> nodes = new ArrayList<>(spec.nodes());
    nodes.removeIf(node -> node.name().equals(joined.name()));
    nodes.add(joined);
    NodeRecord unknown =
        record
            .node(joined.name())
            .withStandby(true)
            .withFormerPlans(
                record.plansOf(joined.name()).or(FormerPlans.UNKNOWN.withDropped(true)));
    return record.withSpec(spec.with(nodes, spec.groups())).withNode(joined.name(), unknown);
  }

  private static ClusterRecord withUnknownPlans(
      ClusterRecord record, Map<String, NodeReading> readings, long ordered) {
    Map<String, NodeRecord> nodes = new TreeMap<>(record.nodes());
    readings.forEach((name, reading) -> {
      Orders orders = reading.orders();
      boolean owner =
          orders != null && orders.orders().stream().anyMatch(o -> o.role() == Role.ACTIVE);
      FormerPlans unknown = FormerPlans.UNKNOWN.withDropped(owner);
      nodes.put(name, record.node(name).withFormerPlans(record.plansOf(name).or(unknown)));
    });
    return record
        .withSpec(record.spec(), ordered + 1)
        .withNodes(nodes)
        .withEachGroup(group -> probingWhatIsDown(record, group, readings));
  }

  private static Assignment probingWhatIsDown(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    Assignment assignment = record.group(group.name());
    if (assignment.epoch() == 0) {
      return assignment; // FirstStart waits for the probes of a new group.
    }
    NodeReading owner = assignment.owner() == null ? null : readings.get(assignment.owner());
    List<String> down =
        group.controlledServices().stream()
            .map(Service::name)
            .filter(service ->
                !(owner instanceof NodeReading.Heard(Beat beat, _)
                    && beat.resource(service).filter(s -> s.state() == State.RUNNING).isPresent()))
            .toList();
    Assignment probing = assignment.withAwaitingProbes(down);
    // The undone spec had renamed the group, so no epoch shows the restore. A member that has
    // joined since the backup runs the service, and only a restored group waits for the listing.
    return down.isEmpty() || record.spec().pools().isEmpty()
        ? probing
        : probing.restored(record.spec().nodes(), assignment.epoch());
  }
}
