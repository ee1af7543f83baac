package dev.handoff.controller.adoption;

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
 * @param places where each address points, by address name
 */
record MoveDuringMaintenance(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Map<String, Place> places) {

  /**
   * Returns the heartbeat of the node to which the group was moved manually. That node serves the
   * group although it has no start order. Returns empty unless exactly one node qualifies.
   */
  Optional<Beat> findNewOwnerBeat() {
    List<Beat> found =
        candidateOwnerBeats()
            .filter(
                beat -> addressesExpectedAtOwner().allMatch(address -> pointsToNode(address, beat)))
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  /**
   * Returns whether the choice of a new owner depends on an address whose location has not been
   * read from the cloud.
   */
  boolean needsAddressLookup() {
    return addressesExpectedAtOwner().anyMatch(this::isLocationUnknown)
        && candidateOwnerBeats()
            .anyMatch(beat ->
                addressesExpectedAtOwner()
                    .allMatch(
                        address -> isLocationUnknown(address) || pointsToNode(address, beat)));
  }

  /**
   * Returns a warning if the group's addresses have been moved to another node, but an exclusive
   * program has not stopped elsewhere, so that the move would not be adopted. The nodes' latest
   * reports are used, because the operator needs the warning before maintenance ends.
   */
  Optional<String> describeCopiesThatPreventAdoption() {
    List<Beat> beats =
        liveness.verdicts().stream().flatMap(v -> v.heartbeatIfReachable().stream()).toList();
    return beats.stream()
        .filter(beat -> !beat.node().equals(assignment().owner()) && isMovedTo(beat))
        .findFirst()
        .flatMap(target -> {
          List<String> copies =
              beats.stream()
                  .filter(beat -> !beat.node().equals(target.node()))
                  .flatMap(this::describeUnstoppedPrograms)
                  .toList();
          return copies.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  "its end will UNDO the manual move of %s to %s, unless you first stop %s"
                      .formatted(group.name(), target.node(), String.join(" and ", copies)));
        });
  }

  /**
   * Returns whether all addresses of the group point to the node. For a group without an address,
   * returns whether the node runs its services.
   */
  private boolean isMovedTo(Beat beat) {
    return addressesExpectedAtOwner().findAny().isEmpty()
        ? runsAllExpectedServices(beat)
        : addressesExpectedAtOwner().allMatch(address -> pointsToNode(address, beat));
  }

  private Stream<String> describeUnstoppedPrograms(Beat beat) {
    return exclusivePrograms()
        .flatMap(service -> beat.resource(service.name()).stream())
        .filter(report -> report.state() != State.STOPPED)
        .map(report -> report.resource() + " on " + beat.node());
  }

  /** Returns whether a service is down on the owner, and no other node runs it instead. */
  boolean needsRestart() {
    return assignment().owner() != null
        && beatsWithFreshInspection()
            .noneMatch(
                beat -> beat.node().equals(assignment().owner()) && runsAllExpectedServices(beat))
        && (exclusivePrograms().findAny().isEmpty() || candidateOwnerBeats().findAny().isEmpty());
  }

  /**
   * Returns whether placement lets the group serve on the {@linkplain #findNewOwnerBeat node to
   * which it was moved}.
   */
  boolean isAllowedBy(Map<String, PlacementDecision> choices) {
    PlacementDecision choice = Objects.requireNonNull(choices.get(group.name()));
    return findNewOwnerBeat().orElseThrow().node().equals(choice.node())
        && RequiredResources.servesWithout(group, choice.inactive());
  }

  /**
   * Returns the record in which the {@linkplain #findNewOwnerBeat node to which the group was
   * moved} is the owner, under a new epoch.
   */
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
                    Duration.ZERO,
                    null))
            .withGroup(name, next);
    if (from != null) {
      for (String node : liveness.nodes()) {
        adopted = adopted.withReadiness(node, name, readiness -> readiness.withAwaitsCleanup(true));
      }
    }
    return RuntimeConstraints.remove(
        adopted.withReadiness(to, name, MoveDuringMaintenance::readinessAfterAdoption),
        constraint -> constraint.group().equals(name) && isObsoleteAfterMove(constraint, to));
  }

  /**
   * Returns the takeover readiness of the adopted node, with its failed takeover cleared. A failed
   * outside check is still reported, but no longer moves the group away, because the faulty
   * previous owner may be the node that ran the check.
   */
  private static TakeoverReadiness readinessAfterAdoption(TakeoverReadiness before) {
    TakeoverReadiness next = before.withFailedTakeover(null).withAwaitsCleanup(false);
    return before
        .outsideCheckFinding()
        .map(OutsideResult.Finding::withoutEviction)
        .map(finding ->
            next.withOutside(Objects.requireNonNull(before.outside()).withFinding(finding)))
        .orElse(next);
  }

  /**
   * Returns whether a constraint is obsolete now that the operator has moved the group to the given
   * node.
   */
  private boolean isObsoleteAfterMove(RuntimeConstraint constraint, String newOwner) {
    return switch (constraint.kind()) {
      case PREFER, PINNED -> !constraint.isOn(newOwner);
      case MOVE -> !constraint.isOn(newOwner) && constraint.node().equals(assignment().owner());
      case AWAY, ADDRESS_REFUSED, START_FAILED -> constraint.isOn(newOwner);
      case BAN, OUTSIDE_CHECK_FAILED, AT_RISK, DRAIN -> false;
    };
  }

  /**
   * Returns the heartbeats of the nodes that qualify as the new owner, without considering where
   * the addresses point.
   */
  private Stream<Beat> candidateOwnerBeats() {
    if (addressesExpectedAtOwner().findAny().isEmpty() && exclusivePrograms().findAny().isEmpty()) {
      // Return no candidate, because a manual move cannot be detected. The group has no address and
      // no program that runs only on the owner, so all nodes look alike.
      return Stream.empty();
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
   * Returns the managed services that are not up on the node. Exclusive services of the type {@code
   * external} are left out, because only the owner monitors them.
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

  /**
   * Returns whether a move can be adopted without a report from this node. That is the case if the
   * node was only a backup and the group has no exclusive program.
   */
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
   * Returns the services that must not run on two nodes at once. An address on a network interface
   * is left out, because it receives no packets once the cloud has moved the address.
   */
  private Stream<Service> exclusivePrograms() {
    return group.exclusivePrograms().stream();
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
