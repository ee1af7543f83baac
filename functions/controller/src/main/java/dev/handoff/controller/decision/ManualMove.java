package dev.handoff.controller.decision;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the node to which an operator has moved a group during maintenance, and makes it the owner.
 * That node has all addresses and runs all services, and every other node reports its exclusive
 * services stopped. The adoption therefore starts nothing, and needs no fencing.
 *
 * @param places where the addresses point, by name
 */
record ManualMove(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Map<String, Place> places) {

  /** Returns the beat of the node that serves the group without a start order; empty: none does. */
  Optional<Beat> findNewOwnerBeat() {
    List<Beat> found =
        candidateOwnerBeats()
            .filter(
                beat -> addressesExpectedAtOwner().allMatch(address -> pointsToNode(address, beat)))
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  /** Returns whether an address that the cloud has not shown decides about an adoption. */
  boolean needsAddressLookup() {
    return addressesExpectedAtOwner().anyMatch(this::isLocationUnknown)
        && candidateOwnerBeats()
            .anyMatch(beat ->
                addressesExpectedAtOwner()
                    .allMatch(
                        address -> isLocationUnknown(address) || pointsToNode(address, beat)));
  }

  /** Returns whether a service is down on the owner, and no other node runs it instead. */
  boolean needsRestart() {
    return assignment().owner() != null
        && beatsWithFreshInspection()
            .noneMatch(
                beat -> beat.node().equals(assignment().owner()) && runsAllExpectedServices(beat))
        && (exclusivePrograms().findAny().isEmpty() || candidateOwnerBeats().findAny().isEmpty());
  }

  /** Returns whether placement lets the group serve on the {@link #findNewOwnerBeat}. */
  boolean isAllowedBy(Map<String, PlacementDecision> choices) {
    PlacementDecision choice = Objects.requireNonNull(choices.get(group.name()));
    return findNewOwnerBeat().orElseThrow().node().equals(choice.node())
        && RequiredResources.servesWithout(group, choice.inactive());
  }

  /** Returns a record in which the {@link #findNewOwnerBeat} is the owner, under a new epoch. */
  ClusterRecord adoptNewOwner(ClusterRecord baseRecord, Instant now) {
    Beat beat = findNewOwnerBeat().orElseThrow();
    String name = group.name();
    String to = beat.node();
    String from = to.equals(assignment().owner()) ? null : assignment().owner();
    List<String> down = servicesDown(beat);
    Phase phase = down.isEmpty() ? new Phase.Settled() : new Phase.PartiallyActive(List.of());
    Assignment next =
        assignment().withNextEpoch(to, beat.boot(), phase).withInactive(down).withProbation(null);
    Cause cause = new Cause.Adopted();
    List<String> addresses = next.addresses(group).stream().map(record::displayNameOf).toList();
    ClusterRecord adopted =
        baseRecord
            .withEvent(now, new ClusterEvent.HandoverBegun(name, from, to, next.epoch(), cause))
            .withEvent(
                now,
                new ClusterEvent.OwnerChanged(
                    name,
                    from,
                    to,
                    next.epoch(),
                    cause,
                    addresses,
                    Duration.ZERO,
                    Duration.ZERO,
                    Duration.ZERO))
            .withGroup(name, next);
    if (from != null) {
      for (String node : liveness.nodes()) {
        adopted = adopted.withReadiness(node, name, readiness -> readiness.withAwaitsCleanup(true));
      }
    }
    return RuntimeConstraints.remove(
        adopted.withReadiness(to, name, ManualMove::readinessAfterAdoption),
        constraint -> constraint.group().equals(name) && isObsoleteAfterMove(constraint, to));
  }

  /**
   * Returns the readiness of the adopted node. A failed outside check is still reported, but no
   * longer sends the group away, because the sick former owner may be the node that made it.
   */
  private static TakeoverReadiness readinessAfterAdoption(TakeoverReadiness before) {
    TakeoverReadiness next = before.withFailedTakeover(null).withAwaitsCleanup(false);
    return before
        .outsideCheckFinding()
        .map(f ->
            new OutsideResult.Finding(
                f.by(), f.detail(), f.epoch(), f.atSharedAddress(), false, f.disputed()))
        .map(finding ->
            next.withOutside(Objects.requireNonNull(before.outside()).withFinding(finding)))
        .orElse(next);
  }

  /** Returns whether the manual move to a node has overruled or disproved a constraint. */
  private boolean isObsoleteAfterMove(RuntimeConstraint constraint, String newOwner) {
    return switch (constraint.kind()) {
      case PREFER, PINNED -> !constraint.isOn(newOwner);
      case MOVE -> !constraint.isOn(newOwner) && constraint.node().equals(assignment().owner());
      case AWAY, ADDRESS_REFUSED, START_FAILED -> constraint.isOn(newOwner);
      case BAN, OUTSIDE_CHECK_FAILED, AT_RISK, DRAIN -> false;
    };
  }

  /** Returns the beats of the nodes that could be adopted if they have the addresses. */
  private Stream<Beat> candidateOwnerBeats() {
    if (addressesExpectedAtOwner().findAny().isEmpty() && exclusivePrograms().findAny().isEmpty()) {
      return Stream.empty(); // Nothing tells an owner from a backup.
    }
    return beatsWithFreshInspection()
        .filter(beat ->
            !(beat.node().equals(assignment().owner()) && assignment().phase().ordersStart()))
        .filter(beat ->
            !Eligibility.isExcludedBySpecOrOperator(record, group, beat.node())
                && runsAllExpectedServices(beat))
        .filter(beat ->
            liveness.byNode().entrySet().stream()
                .allMatch(other ->
                    other.getKey().equals(beat.node())
                        || needsNoStopConfirmation(other.getKey())
                        || hasStoppedExclusivePrograms(other.getValue())));
  }

  private boolean runsAllExpectedServices(Beat beat) {
    List<String> down = servicesDown(beat);
    return assignment().inactive().containsAll(down)
        && RequiredResources.servesWithout(group, down);
  }

  /**
   * Returns the services that are not up. An exclusive external one is checked only on an owner.
   */
  private List<String> servicesDown(Beat beat) {
    var eligibility = new Eligibility(record, group, beat);
    return group.services().stream()
        .filter(service -> group.options(service.name()).managed())
        .filter(service ->
            service.runs() == Service.Runs.EVERYWHERE
                || !(service.kind() instanceof ServiceType.External))
        .filter(service -> !eligibility.isServiceUp(service))
        .map(Service::name)
        .toList();
  }

  /** Returns whether a node is irrelevant: it was a backup, and no program must run only once. */
  private boolean needsNoStopConfirmation(String node) {
    return exclusivePrograms().findAny().isEmpty()
        && !node.equals(assignment().owner())
        && !assignment().holders().containsKey(node);
  }

  private boolean hasStoppedExclusivePrograms(LivenessVerdict verdict) {
    Optional<Beat> report =
        verdict instanceof LivenessVerdict.ShutDown
            ? verdict.lastBeat()
            : findBeatWithFreshInspection(verdict);
    return report
        .filter(beat -> !beat.reportsUnknownService(record.spec()))
        .filter(beat -> exclusivePrograms().allMatch(service -> isStopped(service, beat)))
        .isPresent();
  }

  private static boolean isStopped(Service service, Beat beat) {
    return beat.resource(service.name())
        .filter(r -> r.state() == State.STOPPED && !r.proving())
        .isPresent();
  }

  /**
   * Returns what must not run twice. An address on an interface gets no packets once it has moved.
   */
  private Stream<Service> exclusivePrograms() {
    return group.controlledServices().stream()
        .filter(service -> !(service.kind() instanceof ServiceType.InterfaceAddress));
  }

  private Stream<Beat> beatsWithFreshInspection() {
    return liveness.verdicts().stream()
        .flatMap(verdict -> findBeatWithFreshInspection(verdict).stream());
  }

  private Optional<Beat> findBeatWithFreshInspection(LivenessVerdict verdict) {
    return verdict
        .heartbeatIfReachable()
        .filter(beat ->
            verdict.canTakeGroups() && PlanVersions.asksForInspection(record, beat.planVersion()));
  }

  private Stream<Address> addressesExpectedAtOwner() {
    return group.addresses().stream()
        .filter(address -> group.options(address.name()).managed())
        .filter(address ->
            group.requiresResource(address.name())
                || !assignment().inactive().contains(address.name()));
  }

  private boolean pointsToNode(Address address, Beat nodeBeat) {
    return new Place.AtNode(nodeBeat.node()).equals(places.get(address.name()));
  }

  private boolean isLocationUnknown(Address address) {
    Place place = places.get(address.name());
    return place == null || place instanceof Place.Unreadable;
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
