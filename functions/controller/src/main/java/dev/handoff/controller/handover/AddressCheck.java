package dev.handoff.controller.handover;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.DriftFound;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.spec.Address;
import dev.handoff.placement.ForbiddenNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Checks that the addresses of a group have arrived at its owner, and that they stay there. */
final class AddressCheck {

  /**
   * The minimum delay between two attempts to move the addresses. Further backoff comes from the
   * nodes, which trigger evaluations less and less often while a handover makes no progress.
   */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /**
   * The delay before a retry, once the cloud has refused the addresses for {@link
   * #SLOW_RETRY_THRESHOLD}.
   */
  private static final Duration SLOW_RETRY_DELAY = Duration.ofSeconds(10);

  private static final Duration SLOW_RETRY_THRESHOLD = Duration.ofSeconds(30);

  private AddressCheck() {}

  /**
   * Returns the next step of an address move, or empty if the cloud shows every address at the
   * target node. A failover does not wait for a {@linkplain #findLostAddresses lost} address.
   */
  static Optional<Step> findNextMoveStep(
      HandoverContext context, Assignment assignment, Phase.Moving phase) {
    List<Address> addresses = assignment.addresses(context.group());
    Place destination = new Place.AtNode(Objects.requireNonNull(assignment.destination()));
    // Do not trust an address lookup until this handover has asked the cloud to move the address. A
    // call from a cancelled move may still be in progress, so an address that looks correct may be
    // about to leave the node.
    String from = phase.handover().from();
    boolean mayBeStale =
        from != null
            && !from.equals(assignment.destination())
            && phase.retryAt() == null
            && phase.moved() == null;
    if (addresses.isEmpty() || (!mayBeStale && areShownAtDestination(context, assignment))) {
      return Optional.empty();
    }
    Instant callsMayLandUntil = assignment.callsMayLandUntil();
    if (!context.hasMadeMoveCalls() || callsMayLandUntil == null) {
      return Optional.of(Handovers.moveAddresses(context, assignment, phase));
    }
    List<Address> lost =
        phase.handover().cause().isFailure() ? findLostAddresses(context, addresses) : List.of();
    addresses.removeAll(lost);
    if (!lost.isEmpty() && areShownAt(context, addresses, destination)) {
      return Optional.empty();
    }
    Instant earliestRetry = context.now().plus(RETRY_DELAY);
    // Ignore a refusal for an address that already points to the target node. For example, if a
    // group returns because the cloud refused to move its route, the route never left and need not
    // be moved back.
    addresses.removeIf(address ->
        context.moveResults().get(address.name()) instanceof Moved.Refused
            && destination.equals(context.places().get(address.name())));
    List<ClusterEvent> refusals =
        Moved.refusalEvents(
            context.record(),
            context.group().name(),
            addresses,
            assignment.destination(),
            context.moveResults());
    if (!refusals.isEmpty()) {
      var refused =
          Phase.Moving.awaitingCall(phase.handover(), refusals.toString(), phase.overlap());
      // Retry less often if the cloud has been refusing the move for a while. The cause, such as a
      // missing permission, probably needs an operator, so frequent calls would be wasted.
      boolean isPersistent =
          context
              .record()
              .findOpenIncident(new IncidentSubject.Group(context.group().name()))
              .filter(open -> context.now().isAfter(open.since().plus(SLOW_RETRY_THRESHOLD)))
              .isPresent();
      Instant nextAttemptAt = isPersistent ? context.now().plus(SLOW_RETRY_DELAY) : earliestRetry;
      Assignment next =
          markMoveCallsFinished(context, assignment).withPhase(refused.withRetryAt(nextAttemptAt));
      return Optional.of(
          phase.refusal() == null ? new Step.Hold(next, refusals) : new Step.NoChange(next));
    }
    if (Moved.areThrottled(addresses, context.moveResults())) {
      return Optional.of(
          new Step.NoChange(
              markMoveCallsFinished(context, assignment)
                  .withPhase(phase.withRetryAt(earliestRetry))));
    }
    // If the cloud accepted all calls, give them their full time to take effect before retrying. If
    // not, retry after a short delay. Also retry beside a lost address, because only an evaluation
    // that has made the calls itself can recognize one.
    boolean accepted =
        lost.isEmpty()
            && addresses.stream()
                .map(a -> context.moveResults().get(a.name()))
                .allMatch(Moved.Accepted.class::isInstance);
    Instant retryAt =
        accepted
            ? callsMayLandUntil
            : Collections.min(
                List.of(earliestRetry, Objects.requireNonNullElse(phase.retryAt(), earliestRetry)));
    Phase.Moving next =
        accepted ? phase.withCallsAcceptedUntil(retryAt) : phase.withRetryAt(retryAt);
    return Optional.of(
        context.now().isBefore(retryAt)
            ? new Step.RequeueAfter(assignment.withPhase(next), Handovers.POLL_INTERVAL)
            : Handovers.moveAddresses(context, assignment, next));
  }

  /** Returns whether this evaluation's lookup shows every address at the target node. */
  static boolean areShownAtDestination(HandoverContext context, Assignment assignment) {
    Place destination = new Place.AtNode(Objects.requireNonNull(assignment.destination()));
    return areShownAt(context, assignment.addresses(context.group()), destination);
  }

  private static boolean areShownAt(HandoverContext context, List<Address> addresses, Place place) {
    return addresses.stream()
        .allMatch(address -> place.equals(context.places().get(address.name())));
  }

  /**
   * Returns the addresses that the cloud neither shows nor moves. Such an address has probably been
   * deleted, so no node could get it, and {@code address-unreadable} reports it. The result is
   * empty if that is true of all addresses, because a start would then serve no client.
   */
  private static List<Address> findLostAddresses(HandoverContext context, List<Address> addresses) {
    List<Address> lost =
        addresses.stream()
            .filter(address ->
                context.moveResults().get(address.name()) instanceof Moved.Refused
                    && context.places().get(address.name()) instanceof Place.Unreadable)
            .toList();
    return lost.size() < addresses.size() ? lost : List.of();
  }

  /**
   * Returns whether the cloud has accepted the move calls, and every address is either at the
   * target node or unreadable. The calls are then not repeated. For example, when a zone is lost,
   * the reads of hundreds of clusters can be throttled for longer than a call may take. Repeated
   * calls would be billed, and would delay the clusters that are still waiting for their first
   * call.
   */
  static boolean awaitsMoveConfirmation(HandoverContext context, Assignment assignment) {
    Place destination = new Place.AtNode(Objects.requireNonNull(assignment.destination()));
    return assignment.isMoveAccepted()
        && assignment.addresses(context.group()).stream()
            .map(address -> context.places().get(address.name()))
            .allMatch(place -> place instanceof Place.Unreadable || destination.equals(place));
  }

  /**
   * Returns the assignment in which this evaluation's cloud calls no longer delay the next address
   * move. Nothing changes if the result of one of these calls is unknown. The delay for the calls
   * of earlier attempts is kept, because they may still take effect.
   */
  static Assignment markMoveCallsFinished(HandoverContext context, Assignment assignment) {
    Instant earlier = context.earlierCallsMayLandUntil();
    if (earlier == null
        || context.group().addresses().stream()
            .anyMatch(a -> context.moveResults().get(a.name()) instanceof Moved.Unknown)) {
      return assignment;
    }
    return assignment.withCallsMayLandUntil(context.now().isBefore(earlier) ? earlier : null);
  }

  /**
   * Returns the step that moves drifted addresses back to the owner, or empty if no address has
   * drifted. The owner's services keep running.
   */
  static Optional<Step> findDriftRepairStep(HandoverContext context, Assignment assignment) {
    List<ClusterEvent> events = new ArrayList<>();
    String group = context.group().name();
    for (Address address : assignment.addresses(context.group())) {
      switch (context.places().get(address.name())) {
        case null -> {}
        case Place.Unreadable _ -> {}
        case Place.AtNode at when at.node().equals(assignment.owner()) -> {}
        case Place.AtNode at ->
            events.add(new DriftFound(group, context.record().displayNameOf(address), at.node()));
        case Place.AtFallback at ->
            events.add(
                new DriftFound(group, context.record().displayNameOf(address), at.gateway()));
        case Place.Elsewhere at ->
            events.add(new DriftFound(group, context.record().displayNameOf(address), at.detail()));
        case Place.Nowhere _ ->
            events.add(new DriftFound(group, context.record().displayNameOf(address), null));
      }
    }
    if (events.isEmpty()) {
      return Optional.empty();
    }
    // Report the whole time since the last address lookup as the detection time, because the
    // address may have drifted right after that lookup.
    Duration detectionTime =
        context.addressesCheckedAt().isBefore(context.now())
            ? Duration.between(context.addressesCheckedAt(), context.now())
            : Duration.ZERO;
    Handover handover =
        Handover.start(assignment.owner(), new Cause.Drift(), context.now(), detectionTime);
    Phase.Moving repair = Phase.Moving.awaitingCall(handover, null, true);
    // An owner that the spec forbids only keeps what it has. Placement now takes the group from it.
    boolean isForbidden =
        ForbiddenNodes.findLaterForbiddenResource(
                context.cluster(), context.group(), Objects.requireNonNull(assignment.owner()))
            .isPresent();
    return Optional.of(
        isForbidden
            ? new Step.Advance(assignment.withPhase(repair), events)
            : Handovers.moveAddresses(context, assignment, repair).withEarlierEvents(events));
  }
}
