package dev.handoff.controller.handover;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.DriftFound;
import dev.handoff.events.spec.Address;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Checks that the addresses of a group have arrived at its owner, and that they stay there. */
final class AddressCheck {

  private AddressCheck() {}

  /** Returns the next step of a move; empty: the cloud shows every address at the owner. */
  static Optional<Step> pending(HandoverContext c, Assignment now, Phase.Moving phase) {
    List<Address> addresses = now.addresses(c.group());
    Place owner = new Place.AtNode(Objects.requireNonNull(now.owner()));
    if (addresses.stream().allMatch(address -> owner.equals(c.places().get(address.name())))) {
      return Optional.empty();
    }
    List<ClusterEvent> refusals = Moved.refusals(c.group().name(), addresses, c.results());
    if (c.ownMove() && !refusals.isEmpty()) {
      Phase refused = new Phase.Moving(phase.handover(), refusals.toString(), phase.overlap());
      Assignment next = answered(c, now).in(refused);
      return Optional.of(
          phase.refusal() == null ? new Step.Hold(next, refusals) : new Step.NoChange(next));
    }
    Instant late = now.callsMayLandUntil();
    boolean poll = c.ownMove() && late != null && c.now().isBefore(late);
    return Optional.of(
        poll ? new Step.RequeueAfter(now, Handovers.POLL_INTERVAL) : Handovers.move(c, now));
  }

  /** Removes the mark once every call of this evaluation has a definite result. */
  static Assignment answered(HandoverContext c, Assignment now) {
    boolean definite =
        c.ownMove() && c.results().values().stream().noneMatch(Moved.Unknown.class::isInstance);
    return definite ? now.late(null) : now;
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
        case Place.AtNode at -> events.add(new DriftFound(group, address.displayName(), at.node()));
        case Place.Elsewhere at ->
            events.add(new DriftFound(group, address.displayName(), at.detail()));
        case Place.Nowhere _ -> events.add(new DriftFound(group, address.displayName(), null));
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
    Handover back = new Handover(now.owner(), new Cause.Drift(), c.now(), away);
    return Optional.of(Handovers.move(c, now.in(new Phase.Moving(back, null, true))).after(events));
  }
}
