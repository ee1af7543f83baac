package dev.handoff.controller.steps;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.Handovers;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Fallback;
import dev.handoff.controller.record.Fallback.State;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code fallback}, which points a group's routes to NAT gateways while no node is
 * eligible for them.
 *
 * <p>A gateway runs no service, so this switch needs no handover and does not wait for any node to
 * stop. The group continues without these routes, and gets them back once it has served for a
 * while. Each switch breaks all connections.
 */
public final class Fallbacks {
  private final Snapshot snapshot;
  private final ClusterRecord record;
  private final ClusterLiveness liveness;
  private final GroupSpec group;
  private final Assignment assignment;
  private final List<Address.Route> routes;
  private final Instant now;

  private Fallbacks(
      Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness, GroupSpec group) {
    this.snapshot = snapshot;
    this.record = record;
    this.liveness = liveness;
    this.group = group;
    this.assignment = record.group(group.name());
    this.routes = group.fallbackRoutes();
    this.now = snapshot.now();
  }

  /**
   * Returns the decision for a cluster that is on hold. If all nodes are unreachable and
   * maintenance is off, routes fall back to their NAT gateways. Nothing else moves.
   */
  public static Decision decideWhileOnHold(
      Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness) {
    Decision noSteps = Decision.withoutDeletion(record, liveness, Map.of());
    return record.hold() instanceof Hold.AllUnreachable && !record.maintenance()
        ? addFallbackSteps(snapshot, noSteps, Map.of())
        : noSteps;
  }

  /**
   * Returns the record with a fallback in force for newly added routes that already point to their
   * NAT gateways. This applies both to a new group and to a running one. The routes then stay at
   * the gateways until the owner has been healthy for long enough, as after any other fallback.
   */
  public static ClusterRecord keepNewRoutesAtGateways(Snapshot snapshot, ClusterRecord record) {
    return record.withEachGroup(group -> {
      Assignment assignment = record.group(group.name());
      boolean hasNewAddress =
          assignment.phase() instanceof Phase.Moving moving
              && moving.handover().cause() instanceof Cause.NewAddress
              && moving.retryAt() == null;
      boolean isServedByGateways =
          (assignment.epoch() == 0 || hasNewAddress)
              && assignment.fallback() == null
              && !group.fallbackRoutes().isEmpty()
              && group.fallbackRoutes().stream()
                  .allMatch(r -> snapshot.places().get(r.name()) instanceof Place.AtFallback);
      return isServedByGateways
          ? assignment.withFallback(new Fallback(State.ARRIVED, snapshot.now(), null))
          : assignment;
    });
  }

  /**
   * Returns the decision with the steps added that move routes to or from their NAT gateways. A
   * group whose handover makes progress in this round is left for a later round.
   *
   * @param choices the results of placement by group name, or an empty map if all nodes are
   *     unreachable
   */
  public static Decision addFallbackSteps(
      Snapshot snapshot, Decision decision, Map<String, PlacementDecision> choices) {
    ClusterRecord record = decision.next();
    Map<String, Step> steps = new TreeMap<>(decision.steps());
    for (GroupSpec group : record.spec().groups()) {
      Step handoverStep = steps.get(group.name());
      boolean usesFallback =
          record.group(group.name()).fallback() != null || !group.fallbackRoutes().isEmpty();
      if (!usesFallback || (handoverStep != null && handoverStep.makesProgress())) {
        continue;
      }
      Step step =
          new Fallbacks(snapshot, record, decision.liveness(), group)
              .nextFallbackStep(choices.get(group.name()));
      Map<String, Assignment> groups = new TreeMap<>(record.groups());
      groups.put(group.name(), step.next());
      record = record.withGroups(groups);
      for (ClusterEvent event : step.events()) {
        record = record.withEvent(snapshot.now(), event);
      }
      if (step.makesProgress() || step instanceof Step.RequeueAfter) {
        steps.put(group.name(), step);
      }
    }
    return Decision.withoutDeletion(record, decision.liveness(), steps);
  }

  private Step nextFallbackStep(@Nullable PlacementDecision choice) {
    Fallback fallback = assignment.fallback();
    Optional<String> reason = findFallbackReason(choice);
    if (fallback == null) {
      // Do not switch the routes to the NAT gateways before the group's first start, because their
      // current target may be working. Do not switch them while a node's liveness is uncertain
      // either, because that node may be healthy.
      return reason.isEmpty() || assignment.epoch() == 0 || isAnyNodeLivenessUncertain()
          ? new Step.NoChange(assignment)
          : startFallback(
              Objects.requireNonNullElse(assignment.callsMayLandUntil(), now), reason.get());
    }
    if (routes.isEmpty()) {
      return Step.Advance.to(
          assignment.withFallback(null), new ClusterEvent.FallbackEnded(group.name(), null));
    }
    if (reason.isPresent() || !isOwnerHealthy()) {
      return pointRoutesToGateways(fallback.withHealthySince(null));
    }
    // Cap the stored time at now, because a controller with a wrong clock may have written a future
    // time.
    Instant since =
        Collections.min(List.of(now, Objects.requireNonNullElse(fallback.healthySince(), now)));
    // Apply the failback delay only if the routes already point to the NAT gateways. Otherwise the
    // gateways carry no traffic, so return the routes to the owner immediately.
    return fallback.state() != State.ARRIVED || mayReturnRoutesToOwner(since)
        ? returnRoutesToOwner(fallback)
        : pointRoutesToGateways(fallback.withHealthySince(since));
  }

  /** Returns the reason why no node can serve the routes, or empty if a node can. */
  private Optional<String> findFallbackReason(@Nullable PlacementDecision choice) {
    if (choice == null) {
      return Optional.of("every node is unreachable");
    }
    String node = choice.node();
    if (node == null
        || !RequiredResources.servesWithout(group, choice.inactive())
        || routes.stream().anyMatch(route -> choice.inactive().contains(route.name()))) {
      return Optional.of("no node may run " + group.name());
    }
    if (assignment.hold() != null && !(assignment.hold() instanceof Hold.MoveLimitReached)) {
      return Optional.of("the handover of " + group.name() + " is on hold");
    }
    Notice notice = record.noticeOf(node);
    if (notice != null && notice.isFinal()) {
      return Optional.of(notice.describe(node) + ", and no other node can take over");
    }
    // Also fall back if a required service keeps failing on the chosen node. With 'when-all-fail:
    // retry', placement leaves the group on that node although it forwards no traffic.
    return unstableServicesOn(node)
        .filter(service ->
            group
                .options(service)
                .meta()
                .isAtThreshold(record.node(node).failures(service).count()))
        .findFirst()
        .map(service -> service + " has failed, and no other node can take over");
  }

  private boolean isAnyNodeLivenessUncertain() {
    return liveness.verdicts().stream()
        .anyMatch(
            v -> v instanceof LivenessVerdict.Unreadable || v instanceof LivenessVerdict.Suspect);
  }

  /** Returns the required services that are down on a node, or have just failed there. */
  private Stream<String> unstableServicesOn(String node) {
    Optional<Beat> beat = liveness.heartbeatOf(node);
    return group.services().stream()
        .filter(service -> group.requiresResource(service.name()))
        .filter(service ->
            record.node(node).failures(service.name()).isRecent(now)
                || beat.filter(b -> new Eligibility(record, group, b).isServiceUp(service))
                    .isEmpty())
        .map(Service::name);
  }

  private boolean isOwnerHealthy() {
    String owner = assignment.owner();
    return owner != null
        && assignment.phase().handoverUnderWay() == null
        && liveness.isAlive(owner)
        && unstableServicesOn(owner).findAny().isEmpty()
        // Require every monitor of a required service to have passed at least once. Until then,
        // nothing shows that the owner forwards traffic.
        && group.services().stream()
            .noneMatch(s ->
                group.requiresResource(s.name())
                    && record.unproven().findEntry(s.name()).isPresent());
  }

  private boolean mayReturnRoutesToOwner(Instant healthySince) {
    // After all nodes were unreachable, every node counts as alive for a grace period of one
    // heartbeat timeout. Do not return the routes during that period, because the owner may be
    // dead.
    Instant grace = record.graceSince();
    Duration timeout = record.beatTimingOf(Objects.requireNonNull(assignment.owner())).timeout();
    return !now.isBefore(healthySince.plus(record.spec().limits().failbackDelay()))
        && (grace == null || Duration.between(grace, now).abs().compareTo(timeout) >= 0)
        && recentMoves().size() < record.spec().limits().maxMoves();
  }

  private List<Instant> recentMoves() {
    Instant from = now.minus(record.spec().limits().window());
    return assignment.moves().stream().filter(from::isBefore).toList();
  }

  private Step startFallback(Instant firstCallAt, String reason) {
    Map<String, String> gateways = new TreeMap<>();
    routes.forEach(
        route -> gateways.put(route.displayName(), Objects.requireNonNull(route.fallback())));
    return Step.Advance.to(
        assignment.withFallback(new Fallback(State.MOVING, firstCallAt, null)),
        new ClusterEvent.FallbackBegun(group.name(), gateways, reason));
  }

  /** Returns the step that points the routes to their NAT gateways, or keeps them there. */
  private Step pointRoutesToGateways(Fallback fallback) {
    List<Place> places =
        routes.stream()
            .flatMap(route -> Stream.ofNullable(snapshot.places().get(route.name())))
            .toList();
    if (places.size() == routes.size()
        && places.stream().allMatch(Place.AtFallback.class::isInstance)) {
      return new Step.NoChange(assignment.withFallback(fallback.withState(State.ARRIVED)));
    }
    if (fallback.state() == State.ARRIVED) {
      return places.stream()
              .allMatch(p -> p instanceof Place.AtFallback || p instanceof Place.Unreadable)
          ? new Step.NoChange(assignment.withFallback(fallback))
          : startFallback(fallback.nextCallAt(), "a route was found away from its gateway");
    }
    List<ClusterEvent> refusals =
        Moved.refusalEvents(
            snapshot.record(), group.name(), List.copyOf(routes), null, snapshot.moveResults());
    if (fallback.state() == State.MOVING && !refusals.isEmpty()) {
      return new Step.Hold(assignment.withFallback(fallback.withState(State.REFUSED)), refusals);
    }
    Instant bound = now.plus(snapshot.lateBound());
    if (!now.isBefore(fallback.nextCallAt()) && !isAnyNodeLivenessUncertain()) {
      return new Step.FallBack(assignment.withFallback(fallback.withNextCallAt(bound)));
    }
    Assignment waiting =
        assignment.withFallback(
            fallback.withNextCallAt(Collections.min(List.of(bound, fallback.nextCallAt()))));
    return fallback.state() == State.REFUSED
        ? new Step.NoChange(waiting)
        : new Step.RequeueAfter(waiting, Handovers.POLL_INTERVAL);
  }

  /**
   * Returns the step that ends the fallback and moves the routes back to the owner. The owner's
   * services keep running, as they do when an address is added.
   */
  private Step returnRoutesToOwner(Fallback fallback) {
    List<Instant> moves = new ArrayList<>(recentMoves());
    if (fallback.state() == State.ARRIVED) {
      moves.add(now);
    }
    Instant callsMayLandUntil =
        Collections.max(
            List.of(
                fallback.nextCallAt(),
                Objects.requireNonNullElse(assignment.callsMayLandUntil(), now)));
    var handover =
        Phase.Handover.start(assignment.owner(), new Cause.FallbackEnded(), now, Duration.ZERO);
    return Step.Advance.to(
        assignment
            .withFallback(null)
            .withRecentMoves(moves)
            .withCallsMayLandUntil(callsMayLandUntil.isAfter(now) ? callsMayLandUntil : null)
            .withPhase(Phase.Moving.awaitingCall(handover, null, true)),
        new ClusterEvent.FallbackEnded(group.name(), assignment.owner()));
  }
}
