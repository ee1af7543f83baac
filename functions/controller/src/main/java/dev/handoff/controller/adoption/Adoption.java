package dev.handoff.controller.adoption;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adopts a new group that is already running: the node that runs its services and has its addresses
 * becomes the first owner, without an interruption. Placement applies from the next round on, so
 * the group still leaves that node if the spec bans it or prefers another.
 *
 * @param places where each of the group's addresses points, by address name
 */
record Adoption(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Map<String, Place> places) {

  /**
   * Returns the step that makes the serving node the owner, or a step that waits until the serving
   * node is known. Returns empty if no node can be adopted.
   */
  Optional<Step> findNextStep(PlacementDecision choice, Instant now) {
    Assignment assignment = record.group(group.name());
    List<Beat> candidates =
        liveness.verdicts().stream()
            .filter(LivenessVerdict::canTakeGroups)
            .map(verdict -> verdict.heartbeatIfReachable().orElseThrow())
            .filter(this::runsPartOfGroup)
            // If a lost node may still run part of the group, accept only a node that already runs
            // all of the services. A missing service could start only after the lost node is
            // fenced, and adopting a running group does not fence any node.
            .filter(beat -> servicesNotRunning(beat).isEmpty() || !hasLostHolder())
            // Skip a node on which a 'runs: everywhere' service is down, unless no node is eligible
            // at all. A health check that fails on every node is no reason to stop a running group.
            .filter(beat -> choice.node() == null || hasNoEverywhereServiceDown(beat))
            // Skip a node that the group would leave at once because of earlier failures, unless it
            // runs a program that must be stopped in an orderly handover.
            .filter(
                beat -> choice.node() == null || group.hasExclusiveProgram() || !hasFailed(beat))
            .toList();
    List<String> reasonsToWait = reasonsToWait(candidates);
    for (Beat beat : liveness.heartbeats().toList()) {
      if (FirstStart.waitsForServicesOn(
          record, group, beat.node(), countAddressesAt(beat.node()) > 0)) {
        describeMissingStarts(beat).stream()
            .findFirst()
            .ifPresent(missing ->
                reasonsToWait.add(missing + "; " + FirstStart.adviceForWaitingOn(beat.node())));
      } else if (choice.node() == null
          && candidates.contains(beat)
          && !group.controlledServices().isEmpty()) {
        reasonsToWait.addAll(describeMissingStarts(beat));
      }
    }
    if (!reasonsToWait.isEmpty()) {
      Phase waiting = new Phase.Stopped(reasonsToWait);
      return Optional.of(
          new Step.RequeueAfter(assignment.withPhase(waiting), record.spec().beat().interval()));
    }
    return candidates.stream()
        .filter(beat -> !group.controlledServices().isEmpty() || countAddressesAt(beat.node()) > 0)
        .max(
            Comparator.<Beat>comparingLong(beat -> countAddressesAt(beat.node()))
                .thenComparingInt(beat -> -servicesNotRunning(beat).size())
                .thenComparing(beat -> beat.node().equals(choice.node())))
        .map(owner -> adoptAsOwner(assignment, owner, choice, now));
  }

  /**
   * Returns the step that makes a node the group's first owner. The node's services keep running
   * while any addresses that point elsewhere are moved to it.
   */
  private Step adoptAsOwner(
      Assignment assignment, Beat ownerBeat, PlacementDecision choice, Instant now) {
    Handover first = Handover.start(null, new Cause.FirstStart(), now, Duration.ZERO);
    Assignment next =
        assignment
            .withNextEpoch(
                ownerBeat.node(), ownerBeat.boot(), Phase.Moving.awaitingCall(first, null, true))
            .withInactive(choice.node() == null ? List.of() : choice.inactive())
            .withAwaitingInspection(servicesNotRunning(ownerBeat));
    return Step.Advance.to(
        next,
        new ClusterEvent.HandoverBegun(
            group.name(), null, ownerBeat.node(), next.epoch(), first.cause()));
  }

  /**
   * Returns the reasons why the node that serves the group cannot be determined yet, one line per
   * reason.
   */
  private List<String> reasonsToWait(List<Beat> candidates) {
    List<String> lines = new ArrayList<>();
    // Wait for a node that has an address but sends no heartbeats, because it may be serving
    // clients. This happens, for example, if the spec is applied first and the backup's beacon is
    // installed before the active node's.
    liveness
        .byNode()
        .forEach((node, verdict) -> {
          boolean unheard = !verdict.canTakeGroups() && !record.node(node).isKnownToBeGone();
          if (unheard && countAddressesAt(node) > 0 && !record.node(node).standby()) {
            lines.add(
                "%1$s has the address, but does not report; start its beacon, or run 'handoff standby %1$s'"
                    .formatted(node));
          }
        });
    boolean unreadable =
        !group.addresses().isEmpty()
            && group.addresses().stream()
                .allMatch(address -> places.get(address.name()) instanceof Place.Unreadable);
    if (unreadable && candidates.size() > 1 && !group.services().isEmpty()) {
      lines.add("several nodes run it, and the cloud does not show which one has the address");
    }
    return lines;
  }

  /**
   * Returns one line for each {@code runs: everywhere} service that has not started on the node.
   * Adoption waits for these services, because the node's running resources may depend on them. If
   * the node became the owner, it would stop those resources, and remove a working address.
   */
  private List<String> describeMissingStarts(Beat beat) {
    return FirstStart.awaitedServices(group).stream()
        .filter(service -> !new Eligibility(record, group, beat).isServiceUp(service))
        .map(service -> "%s has not started on %s".formatted(service.name(), beat.node()))
        .toList();
  }

  /**
   * Returns whether the node runs at least one of the services that Handoff starts only on the
   * owner. Also returns true if the group has no such service.
   */
  private boolean runsPartOfGroup(Beat beat) {
    int exclusive = group.controlledServices().size();
    return exclusive == 0 || servicesNotRunning(beat).size() < exclusive;
  }

  private boolean hasFailed(Beat beat) {
    return new Eligibility(record, group, beat)
        .obstacles().stream().anyMatch(obstacle -> obstacle.kind() == Obstacle.Kind.FAILED);
  }

  private boolean hasLostHolder() {
    return record.group(group.name()).holders().keySet().stream()
        .anyMatch(node -> record.node(node).isKnownToBeGone());
  }

  private boolean hasNoEverywhereServiceDown(Beat beat) {
    return group.services().stream()
        .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
        .filter(service -> !group.isOptional(service.name()))
        .filter(service -> !new Eligibility(record, group, beat).isServiceUp(service))
        .flatMap(service -> beat.resource(service.name()).stream())
        .noneMatch(report -> report.state() == State.FAILED || report.state() == State.STOPPED);
  }

  private List<String> servicesNotRunning(Beat beat) {
    return group.controlledServices().stream()
        .map(Service::name)
        .filter(name -> beat.resource(name).filter(r -> r.state() == State.RUNNING).isEmpty())
        .filter(name -> beat.neverPassedError(name).isEmpty())
        .toList();
  }

  private long countAddressesAt(String node) {
    return group.addresses().stream()
        .filter(address -> new Place.AtNode(node).equals(places.get(address.name())))
        .count();
  }
}
