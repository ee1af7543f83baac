package dev.handoff.controller.availability;

import dev.handoff.controller.record.Availability;
import dev.handoff.controller.record.Availability.Down;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Takes one group from the period that the record has to the one that an evaluation finds.
 *
 * <pre>
 *   served ◄──► down ◄──► unknown ◄──► served
 * </pre>
 *
 * <p>Each period begins where the last one ends. A fault may date the start of an outage back, but
 * never into a period that is already in the journal.
 */
final class GroupPeriods {

  private final GroupFacts facts;
  private final Instant now;
  private final List<ClusterEvent> ended = new ArrayList<>();
  private Availability period;

  GroupPeriods(GroupFacts facts, Availability stored) {
    this.facts = facts;
    this.now = facts.now();
    this.period = stored;
  }

  /** Returns the events for the periods that {@link #advance} has ended, oldest first. */
  List<ClusterEvent> ended() {
    return List.copyOf(ended);
  }

  /** Returns the current period. */
  Availability advance() {
    endOutageIfOwnerWasOnlyUnheard();
    Why blind = facts.findWhyUnknown(period.down() != null);
    Onset onset = blind == null ? facts.findOnset() : null;
    facts
        .findUnwatchedTime(onset)
        .filter(_ -> period.unknown() == null)
        .ifPresent(gap -> beginUnknownTime(gap.since(), gap.why()));
    if (blind != null) {
      beginUnknownTime(now, blind);
    } else if (onset == null) {
      if (period.down() == null || !facts.awaitsStop()) {
        beginService();
      }
    } else {
      beginOrContinueOutage(onset);
      if (onset.isOver()) {
        beginService();
      }
    }
    return period;
  }

  /**
   * Turns the time in which no node was heard from downtime into unknown time, if the owner is back
   * and may have served all along.
   */
  private void endOutageIfOwnerWasOnlyUnheard() {
    Down down = period.down();
    if (down == null || down.unheardSince() == null) {
      return;
    }
    switch (facts.fateOfUnheardOwner()) {
      case STILL_UNHEARD -> {}
      case MAY_HAVE_SERVED -> {
        beginUnknownTime(down.unheardSince(), Why.NO_HEARTBEATS);
        beginService();
      }
      case LOST_THE_GROUP -> period = period.withDown(down.withUnheardSince(null));
    }
  }

  private void beginOrContinueOutage(Onset onset) {
    Down open = period.down();
    Down found = onset.down();
    // A requested stop may last for days. Keep it apart from a failure before or after it.
    if (open == null
        || (open.planned() != found.planned() && (open.stopped() || found.stopped()))) {
      Instant since = end(open == null && !wasSuspended() ? onset.since() : now);
      period = period.withOutage(since, found);
      return;
    }
    Down next = open.withStopped(open.stopped() || found.stopped());
    if (open.planned() && !found.planned()) {
      next = found;
    } else if (open.cause() == null && found.planned() == open.planned()) {
      next = next.withCause(found.cause());
    }
    if (next.unheardSince() == null) {
      next = next.withUnheardSince(found.unheardSince());
    }
    period = period.withDown(next);
    // Date the fault again only if there is news, because each estimate differs a little.
    if (facts.beginsFailover() || !Objects.equals(open.cause(), next.cause())) {
      period = period.withStartNoLaterThan(onset.since());
    }
  }

  /** Returns whether operators had taken the group out of Handoff's care until now. */
  private boolean wasSuspended() {
    return period.unknown() == Why.MAINTENANCE || period.unknown() == Why.UNMANAGED;
  }

  /** Begins served time, or unknown time if nothing shows that clients reach the owner. */
  private void beginService() {
    if (facts.hasUnreadableAddress()) {
      beginUnknownTime(period.isServed() ? facts.lastAddressLookup() : now, Why.ADDRESS_UNREADABLE);
    } else if (!period.isServed()) {
      period = period.withService(end(now));
    }
  }

  private void beginUnknownTime(Instant since, Why why) {
    if (period.unknown() != why) {
      period = period.withUnknownTime(end(since), why);
    }
  }

  /** Ends the current period at a time between its start and now, and returns that time. */
  private Instant end(Instant wanted) {
    Instant until = Collections.max(List.of(period.since(), Collections.min(List.of(wanted, now))));
    if (until.isAfter(period.since())) {
      period.toEvent(facts.group().name(), until).ifPresent(ended::add);
    }
    return until;
  }
}
