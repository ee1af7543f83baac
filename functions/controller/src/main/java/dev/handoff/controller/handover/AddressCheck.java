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

  /** The delay before a retry, once the cloud has refused the addresses for {@link #LASTING}. */
  private static final Duration SLOW_RETRY_DELAY = Duration.ofSeconds(10);

  private static final Duration LASTING = Duration.ofSeconds(30);

  private AddressCheck() {}

  /** Returns the next step of a move; empty: the cloud shows every address at the owner. */
  static Optional<Step> pending(HandoverContext c, Assignment now, Phase.Moving phase) {
    List<Address> addresses = now.addresses(c.group());
    Place owner = new Place.AtNode(Objects.requireNonNull(now.destination()));
    // A move to another node is cancelled just after its call, and the cloud still shows the
    // address here. So a read counts only once this handover has made its own call.
    String from = phase.handover().from();
    boolean mayBeStale =
        from != null
            && !from.equals(now.destination())
            && phase.retryAt() == null
            && phase.moved() == null;
    if (addresses.stream()
        .allMatch(address -> !mayBeStale && owner.equals(c.places().get(address.name())))) {
      return Optional.empty();
    }
    Instant late = now.callsMayLandUntil();
    if (!c.ownMove() || late == null) {
      return Optional.of(Handovers.move(c, now, phase));
    }
    Instant soon = c.now().plus(RETRY_DELAY);
    // A group returns because the cloud refuses its route. That route has never left, so a refusal
    // of its way back does not matter.
    addresses.removeIf(address ->
        c.results().get(address.name()) instanceof Moved.Refused
            && owner.equals(c.places().get(address.name())));
    List<ClusterEvent> refusals =
        Moved.refusals(c.record(), c.group().name(), addresses, now.destination(), c.results());
    if (!refusals.isEmpty()) {
      var refused =
          Phase.Moving.beforeFirstCall(phase.handover(), refusals.toString(), phase.overlap());
      // A permission is missing until a person acts. Whatever triggers an evaluation meanwhile must
      // not cost a call each time.
      boolean lasts =
          c.record()
              .incident(new IncidentSubject.Group(c.group().name()))
              .filter(open -> c.now().isAfter(open.since().plus(LASTING)))
              .isPresent();
      Instant again = lasts ? c.now().plus(SLOW_RETRY_DELAY) : soon;
      Assignment next = answered(c, now).withPhase(refused.withRetryAt(again));
      return Optional.of(
          phase.refusal() == null ? new Step.Hold(next, refusals) : new Step.NoChange(next));
    }
    if (Moved.areThrottled(addresses, c.results())) {
      return Optional.of(new Step.NoChange(answered(c, now).withPhase(phase.withRetryAt(soon))));
    }
    // An accepted call gets all the time that it may need. Any other is repeated soon.
    boolean accepted =
        addresses.stream()
            .map(a -> c.results().get(a.name()))
            .allMatch(Moved.Accepted.class::isInstance);
    Instant retryAt =
        accepted
            ? late
            : Collections.min(List.of(soon, Objects.requireNonNullElse(phase.retryAt(), soon)));
    Phase.Moving next =
        accepted ? phase.withCallsAcceptedUntil(retryAt) : phase.withRetryAt(retryAt);
    return Optional.of(
        c.now().isBefore(retryAt)
            ? new Step.RequeueAfter(now.withPhase(next), Handovers.POLL_INTERVAL)
            : Handovers.move(c, now, next));
  }

  /**
   * Whether the cloud has accepted the calls, and has not shown since that they had no effect. When
   * a zone is lost, the reads of hundreds of clusters are throttled for longer than a call may
   * take. Repeating the calls would be billed, and would delay the clusters that wait for their
   * first.
   */
  static boolean awaitsRead(HandoverContext c, Assignment now) {
    Place owner = new Place.AtNode(Objects.requireNonNull(now.destination()));
    return now.isAccepted()
        && now.addresses(c.group()).stream()
            .map(address -> c.places().get(address.name()))
            .allMatch(place -> place instanceof Place.Unreadable || owner.equals(place));
  }

  /**
   * Takes this evaluation's calls out of the mark once each has a definite result. An unanswered
   * call of an earlier attempt may still land.
   */
  static Assignment answered(HandoverContext c, Assignment now) {
    Instant earlier = c.callsBeforeOwnUntil();
    if (earlier == null
        || c.group().addresses().stream()
            .anyMatch(a -> c.results().get(a.name()) instanceof Moved.Unknown)) {
      return now;
    }
    return now.withCallsMayLandUntil(c.now().isBefore(earlier) ? earlier : null);
  }

  /** Moves back the addresses that point elsewhere, while the owner keeps running the services. */
  static Optional<Step> ofDrift(HandoverContext c, Assignment now) {
    List<ClusterEvent> events = new ArrayList<>();
    String group = c.group().name();
    for (Address address : now.addresses(c.group())) {
      switch (c.places().get(address.name())) {
        case null -> {}
        case Place.Unreadable _ -> {}
        case Place.AtNode at when at.node().equals(now.owner()) -> {}
        case Place.AtNode at ->
            events.add(new DriftFound(group, c.record().nameOf(address), at.node()));
        case Place.AtFallback at ->
            events.add(new DriftFound(group, c.record().nameOf(address), at.gateway()));
        case Place.Elsewhere at ->
            events.add(new DriftFound(group, c.record().nameOf(address), at.detail()));
        case Place.Nowhere _ -> events.add(new DriftFound(group, c.record().nameOf(address), null));
      }
    }
    if (events.isEmpty()) {
      return Optional.empty();
    }
    // The address may have been away ever since it was last located.
    Duration away =
        c.lastChecked().isBefore(c.now())
            ? Duration.between(c.lastChecked(), c.now())
            : Duration.ZERO;
    Handover back = Handover.start(now.owner(), new Cause.Drift(), c.now(), away);
    return Optional.of(
        Handovers.move(c, now, Phase.Moving.beforeFirstCall(back, null, true)).after(events));
  }
}
