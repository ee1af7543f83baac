package dev.handoff.controller.change;

import dev.handoff.controller.handover.Holders;
import dev.handoff.controller.handover.Holders.ReportedState;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Delays the start of a service that is new to its group until the nodes have inspected it (in
 * Pacemaker's terms, probed it). The service may already be running on any node, started manually
 * or left over from an earlier spec.
 *
 * <p>The owner's plan omits the service until every other node has reported it stopped, and no
 * other node holds the group or reports a service that is missing from the spec.
 */
public final class PendingInspections {

  private PendingInspections() {}

  /**
   * Returns the group's assignment after a new spec is applied. The added services are marked so
   * that they do not start until the other nodes have reported them as stopped.
   *
   * @param before the record with the previous spec
   * @param group the group as the new spec defines it
   */
  public static Assignment assignmentAfterApply(ClusterRecord before, GroupSpec group) {
    Assignment assignment = before.group(group.name());
    List<String> previouslyControlled =
        before
            .spec()
            .group(group.name())
            .map(g -> controlledServiceNames(g, _ -> true))
            .orElse(List.of());
    if (assignment.isNew()) {
      // Leave a new group unchanged, because FirstStart already waits for the nodes to report which
      // of its services are running.
      return assignment;
    }
    Predicate<String> isAdded =
        service -> before.spec().group(group.name()).flatMap(g -> g.resource(service)).isEmpty();
    Map<String, Holder> holders = new TreeMap<>(assignment.holders());
    if (!previouslyControlled.containsAll(controlledServiceNames(group, isAdded.negate()))) {
      // Assume that every online node may be running the group, because the spec puts an existing
      // service under Handoff's control. For example, a service that was unmanaged until now could
      // be running on any node.
      before
          .nodes()
          .forEach((name, node) -> {
            if (node.presence() == Presence.ONLINE) {
              holders.putIfAbsent(name, Holder.inferred(assignment.epoch() - 1));
            }
          });
    }
    return assignment
        .withHolders(holders)
        .withAwaitingInspection(
            controlledServiceNames(group, isAdded.or(assignment.awaitingInspection()::contains)));
  }

  /**
   * Returns the group's assignment with each newly added service allowed to start, if the service
   * is known not to run on any node other than the owner.
   */
  public static Assignment completeInspections(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    Assignment assignment = record.group(group.name());
    if (!assignment.otherHolders().isEmpty()
        || liveness.heartbeats().anyMatch(beat -> beat.reportsUnknownService(record.spec()))) {
      return assignment;
    }
    Predicate<String> mayRunElsewhere =
        service ->
            liveness.byNode().entrySet().stream()
                .filter(node -> !node.getKey().equals(assignment.owner()))
                .anyMatch(node ->
                    isServiceReportPending(record.node(node.getKey()), node.getValue(), service)
                        || mayRunService(record, group, node.getKey(), node.getValue(), service));
    return assignment.withAwaitingInspection(
        assignment.awaitingInspection().stream().filter(mayRunElsewhere).toList());
  }

  /**
   * Returns whether a reachable backup has yet to report the state of a newly added service. The
   * heartbeat with that report is not urgent, so the caller must schedule another evaluation to
   * read it.
   */
  public static boolean isReportExpected(Assignment assignment, ClusterLiveness liveness) {
    return liveness
        .heartbeats()
        .filter(beat -> !beat.node().equals(assignment.owner()))
        .anyMatch(beat ->
            assignment.awaitingInspection().stream().anyMatch(s -> beat.resource(s).isEmpty()));
  }

  /**
   * Returns whether the controller must still wait for a node to report the state of a service. It
   * does not wait for an offline node.
   */
  public static boolean isServiceReportPending(
      NodeRecord node, LivenessVerdict verdict, String service) {
    return verdict instanceof LivenessVerdict.Unreadable
        ? !node.isKnownToBeGone()
        : verdict
            .heartbeatIfReachable()
            .filter(
                beat -> beat.resource(service).filter(s -> s.state() != State.UNKNOWN).isEmpty())
            .isPresent();
  }

  private static boolean mayRunService(
      ClusterRecord record, GroupSpec group, String node, LivenessVerdict verdict, String service) {
    return (!verdict.isOffline()
            || verdict.mayStillHoldLease()
            || Holders.keepsRunningWhileOffline(record, group, node, verdict))
        && verdict
            .lastBeat()
            .flatMap(beat -> beat.resource(service).filter(new ReportedState(beat, group)::isUp))
            .isPresent();
  }

  private static List<String> controlledServiceNames(GroupSpec group, Predicate<String> filter) {
    return group.controlledServices().stream().map(Service::name).filter(filter).toList();
  }
}
