package dev.handoff.controller.handover;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Phase.Handover;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Addresses that somebody else has moved. */
final class Drift {

  private Drift() {}

  /** An address of a served group that the cloud definitely leads elsewhere is brought back. */
  static Optional<Step> found(HandoverContext s, String owner) {
    List<ClusterEvent> events = new ArrayList<>();
    for (Address address : s.addresses()) {
      switch (s.places().get(address.name())) {
        case null -> {}
        case Place.Unreadable _ -> {}
        case Place.AtNode at when at.node().equals(owner) -> {}
        case Place.AtNode at -> events.add(drifted(s, address, at.node()));
        case Place.Elsewhere elsewhere -> events.add(drifted(s, address, elsewhere.detail()));
        case Place.Nowhere _ -> events.add(drifted(s, address, null));
      }
    }
    if (events.isEmpty()) {
      return Optional.empty();
    }
    Handover back =
        new Handover(owner, new Cause.Drift(), s.now(), Duration.ZERO, s.epochs().trusted());
    return Optional.of(
        switch (Handovers.move(s, s.assignment(), back, null)) {
          case Step.Move move -> new Step.Move(move.next(), events);
          case Step later -> new Step.Advance(later.next(), events);
        });
  }

  private static ClusterEvent drifted(HandoverContext s, Address address, @Nullable String where) {
    return new ClusterEvent.DriftFound(s.group().name(), address.shown(), where);
  }
}
