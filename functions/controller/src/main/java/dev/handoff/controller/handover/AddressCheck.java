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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Checks that the addresses of a group have arrived at its owner, and that they stay there. */
final class AddressCheck {

  /** The least time between two attempts. The nodes' reminders add the backoff. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /**
   * The delay before a retry, once the cloud has refused the addresses for {@link
   * #SLOW_RETRY_THRESHOLD}.
   */
  private static final Duration SLOW_RETRY_DELAY = Duration.ofSeconds(10);

  private static final Duration SLOW_RETRY_THRESHOLD = Duration.ofSeconds(30);

  private AddressCheck() {}

  /** Returns the next step of a move; empty: the cloud shows every address at the owner. */
  static Optional<Step> findNextMoveStep(
      HandoverContext context, Assignment assignment, Phase.Moving phase) {
    List<Address> addresses = assignment.addresses(context.group());
    Place destination = new Place.AtNode(Objects.requireNonNull(assignment.destination()));
    // A move to another node is cancelled just after its call, and the cloud still shows the
    // address here. So a read counts only once this handover has made its own call.
    String from = phase.handover().from();
    boolean mayBeStale =
        from != null
            && !from.equals(assignment.destination())
            && phase.retryAt() == null
            && phase.moved() == null;
    if (addresses.stream()
        .allMatch(
            address -> !mayBeStale && destination.equals(context.places().get(address.name())))) {
      return Optional.empty();
    }
    Instant callsMayLandUntil = assignment.callsMayLandUntil();
    if (!context.hasMadeMoveCalls() || callsMayLandUntil == null) {
      return Optional.of(Handovers.moveAddresses(context, assignment, phase));
    }
    Instant earliestRetry = context.now().plus(RETRY_DELAY);
    // A group returns because the cloud refuses its route. That route has never left, so a refusal
    // of its way back does not matter.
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
          Phase.Moving.beforeFirstCall(phase.handover(), refusals.toString(), phase.overlap());
      // A permission is missing until a person acts. Whatever triggers an evaluation meanwhile must
      // not cost a call each time.
      boolean isPersistent =
          context
              .record()
              .findOpenIncident(new IncidentSubject.Group(context.group().name()))
              .filter(open -> context.now().isAfter(open.since().plus(SLOW_RETRY_THRESHOLD)))
              .isPresent();
      Instant nextAttemptAt = isPersistent ? context.now().plus(SLOW_RETRY_DELAY) : earliestRetry;
      Assignment next =
          clearAnsweredCalls(context, assignment).withPhase(refused.withRetryAt(nextAttemptAt));
      return Optional.of(
          phase.refusal() == null ? new Step.Hold(next, refusals) : new Step.NoChange(next));
    }
    if (Moved.areThrottled(addresses, context.moveResults())) {
      return Optional.of(
          new Step.NoChange(
              clearAnsweredCalls(context, assignment).withPhase(phase.withRetryAt(earliestRetry))));
    }
    // An accepted call gets all the time that it may need. Any other is repeated soon.
    boolean accepted =
        addresses.stream()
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

  /**
   * Whether the cloud has accepted the calls, and has not shown since that they had no effect. When
   * a zone is lost, the reads of hundreds of clusters are throttled for longer than a call may
   * take. Repeating the calls would be billed, and would delay the clusters that wait for their
   * first.
   */
  static boolean awaitsMoveConfirmation(HandoverContext context, Assignment assignment) {
    Place destination = new Place.AtNode(Objects.requireNonNull(assignment.destination()));
    return assignment.isMoveAccepted()
        && assignment.addresses(context.group()).stream()
            .map(address -> context.places().get(address.name()))
            .allMatch(place -> place instanceof Place.Unreadable || destination.equals(place));
  }

  /**
   * Takes this evaluation's calls out of the mark once each has a definite result. An unanswered
   * call of an earlier attempt may still land.
   */
  static Assignment clearAnsweredCalls(HandoverContext context, Assignment assignment) {
    Instant earlier = context.earlierCallsMayLandUntil();
    if (earlier == null
        || context.group().addresses().stream()
            .anyMatch(a -> context.moveResults().get(a.name()) instanceof Moved.Unknown)) {
      return assignment;
    }
    return assignment.withCallsMayLandUntil(context.now().isBefore(earlier) ? earlier : null);
  }

  /** Moves back the addresses that point elsewhere, while the owner keeps running the services. */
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
    // The address may have been away ever since it was last located.
    Duration detectionTime =
        context.addressesCheckedAt().isBefore(context.now())
            ? Duration.between(context.addressesCheckedAt(), context.now())
            : Duration.ZERO;
    Handover handover =
        Handover.start(assignment.owner(), new Cause.Drift(), context.now(), detectionTime);
    return Optional.of(
        Handovers.moveAddresses(
                context, assignment, Phase.Moving.beforeFirstCall(handover, null, true))
            .withEarlierEvents(events));
  }
}
