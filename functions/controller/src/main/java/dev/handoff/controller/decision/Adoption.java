package dev.handoff.controller.decision;

import dev.handoff.controller.eligibility.Eligibility;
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
 * Makes the node that already serves a new group its first owner, without an interruption. That is
 * the node which runs the services and has the addresses. Placement applies from the next round on,
 * so the group still leaves a node that the spec bans or does not prefer.
 *
 * @param places where the group's addresses point, by name
 */
record Adoption(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Map<String, Place> places) {

  /** Returns the step that adopts the group, or waits to see who serves; empty: nobody does. */
  Optional<Step> findNextStep(PlacementDecision choice, Instant now) {
    Assignment assignment = record.group(group.name());
    List<Beat> candidates =
        liveness.verdicts().stream()
            .filter(LivenessVerdict::canTakeGroups)
            .map(verdict -> verdict.heartbeatIfReachable().orElseThrow())
            .filter(this::runsPartOfGroup)
            // A lost node may run the rest. Only a handover fences it, so after an adoption that
            // rest would never start.
            .filter(beat -> servicesNotRunning(beat).isEmpty() || !hasLostHolder())
            // If a check fails on all nodes, none is eligible.
            // That is no reason to stop what runs: an owner would keep its group too.
            .filter(beat -> choice.node() == null || hasNoEverywhereServiceDown(beat))
            .toList();
    List<String> reasonsToWait = reasonsToWait(candidates);
    if (choice.node() == null) {
      candidates.forEach(beat -> reasonsToWait.addAll(describeMissingStarts(beat)));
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

  /** The addresses that point elsewhere follow, while the owner runs on. */
  private Step adoptAsOwner(
      Assignment assignment, Beat ownerBeat, PlacementDecision choice, Instant now) {
    Handover first = Handover.start(null, new Cause.FirstStart(), now, Duration.ZERO);
    Assignment next =
        assignment
            .withNextEpoch(
                ownerBeat.node(), ownerBeat.boot(), Phase.Moving.beforeFirstCall(first, null, true))
            .withInactive(choice.node() == null ? List.of() : choice.inactive())
            .withAwaitingInspection(servicesNotRunning(ownerBeat));
    return Step.Advance.to(
        next,
        new ClusterEvent.HandoverBegun(
            group.name(), null, ownerBeat.node(), next.epoch(), first.cause()));
  }

  /** Returns why it is not known yet which node serves, one line each. */
  private List<String> reasonsToWait(List<Beat> candidates) {
    List<String> lines = new ArrayList<>();
    // The spec is applied first, and the beacons are then installed one by one, the backup's
    // first.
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
   * Returns a line for each service that the node has yet to start, and on which something that it
   * runs may depend. For example, a server that was started outside its unit keeps that unit from
   * starting. As the owner, the node would then remove an address that works.
   */
  private List<String> describeMissingStarts(Beat beat) {
    if (group.controlledServices().isEmpty()) {
      return List.of();
    }
    return group.servicesStartedEverywhere().stream()
        .filter(service -> !new Eligibility(record, group, beat).isServiceUp(service))
        .map(service -> "%s has not started on %s".formatted(service.name(), beat.node()))
        .toList();
  }

  /** Whether a node runs one of the services that only the owner runs, if there are any. */
  private boolean runsPartOfGroup(Beat beat) {
    int exclusive = group.controlledServices().size();
    return exclusive == 0 || servicesNotRunning(beat).size() < exclusive;
  }

  private boolean hasLostHolder() {
    return record.group(group.name()).holders().keySet().stream()
        .anyMatch(node -> record.node(node).isKnownToBeGone());
  }

  private boolean hasNoEverywhereServiceDown(Beat beat) {
    return group.services().stream()
        .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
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
