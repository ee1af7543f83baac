package dev.handoff.controller.change;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the restarts that an earlier edit may have deferred, and that a new spec would release.
 *
 * <p>A beacon does not restart an edited service while that service, or one that depends on it, is
 * unmanaged. The record does not remember such an edit. However, the beacon reports the service as
 * {@linkplain ResourceReport#proving proving} meanwhile, so a heartbeat can rule it out.
 */
final class DeferredRestarts {

  /**
   * A service that may restart on a node.
   *
   * @param edited the service that may have been edited, which is this one or an earlier one
   */
  record Restart(Service service, String node, Service edited) {}

  private final ClusterRecord before;
  private final ClusterSpec next;
  private final ClusterLiveness liveness;

  DeferredRestarts(ClusterRecord before, ClusterSpec next, ClusterLiveness liveness) {
    this.before = before;
    this.next = next;
    this.liveness = liveness;
  }

  /** Returns the possible restarts in a group of the next spec. */
  List<Restart> findIn(GroupSpec group) {
    String owner = before.group(group.name()).owner();
    return liveness.nodes().stream()
        .filter(node -> node.equals(owner) || liveness.heartbeatOf(node).isPresent())
        .flatMap(node -> findOnNode(group, node).stream())
        .toList();
  }

  private List<Restart> findOnNode(GroupSpec group, String node) {
    List<Restart> restarts = new ArrayList<>();
    for (Service service : group.services()) {
      if (mayRun(service, node) && !isHeld(next, service, node)) {
        Service edited =
            isHeld(before.spec(), service, node) && mayHaveWaitingEdit(service, node)
                ? service
                : findEditedDependency(service, restarts);
        if (edited != null) {
          restarts.add(new Restart(service, node, edited));
        }
      }
    }
    return restarts;
  }

  private static @Nullable Service findEditedDependency(Service service, List<Restart> earlier) {
    return earlier.stream()
        .filter(restart -> dependsOn(service, restart.service()))
        .map(Restart::edited)
        .findFirst()
        .orElse(null);
  }

  /** Returns whether a spec keeps a node from restarting a service. */
  private boolean isHeld(ClusterSpec spec, Service service, String node) {
    return spec.groupsWithResource(service.name()).stream()
        .anyMatch(group ->
            group.services().stream()
                .dropWhile(each -> !each.name().equals(service.name()))
                .filter(each -> each.name().equals(service.name()) || dependsOn(each, service))
                .anyMatch(each -> !group.options(each.name()).managed() && mayBeUp(each, node)));
  }

  private static boolean dependsOn(Service later, Service earlier) {
    return earlier.runs() == Service.Runs.EVERYWHERE || later.runs() != Service.Runs.EVERYWHERE;
  }

  /** Returns whether the service is one that a beacon restarts, and may be running on the node. */
  private boolean mayRun(Service service, String node) {
    return !(service.kind() instanceof ServiceType.External)
        && before.spec().hasResource(service.name())
        && mayBeUp(service, node);
  }

  private boolean mayBeUp(Service service, String node) {
    return findReport(service, node).filter(report -> report.state() == State.STOPPED).isEmpty();
  }

  private boolean mayHaveWaitingEdit(Service service, String node) {
    return !PlanVersions.isAddedByCurrentSpec(before, service.name())
        && !runsAsSpecified(service, node);
  }

  /** Returns whether a node has shown that it runs the definition of the current spec. */
  private boolean runsAsSpecified(Service service, String node) {
    return before.node(node).formerPlans() == null
        && findReport(service, node)
            .filter(report ->
                report.state() == State.RUNNING
                    && !report.proving()
                    && report.neverPassed() == null)
            .isPresent();
  }

  private Optional<ResourceReport> findReport(Service service, String node) {
    return liveness.heartbeatOf(node).flatMap(beat -> beat.resource(service.name()));
  }
}
