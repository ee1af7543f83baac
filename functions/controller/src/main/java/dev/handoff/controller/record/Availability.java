package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.json.OmittedIfFalse;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The current period of a group: it is served, it is down, or the controller cannot tell. Earlier
 * periods in which it was not served are in the journal. No decision reads this.
 *
 * @param recordedSince when the controller began to record the group's outages
 * @param since when the current period began
 * @param notBefore for an outage, the end of the group's last entry. A later report can date the
 *     outage's start back as far as this. It is null for other periods
 * @param down the open outage, or null if there is none
 * @param unknown why the controller cannot tell whether the group is served, or null if it can
 */
public record Availability(
    Instant recordedSince,
    Instant since,
    @Nullable Instant notBefore,
    @Nullable Down down,
    @Nullable Why unknown) {

  /**
   * The details of an open outage. The first three are those of {@link ClusterEvent.OutageEnded}.
   *
   * @param stopped whether operators have stopped the group during this outage
   * @param unheardSince the time of the owner's last heartbeat, if no node has been able to tell
   *     what became of the owner; otherwise null
   */
  @RecordBuilder
  public record Down(
      @Nullable Cause cause,
      String reason,
      @OmittedIfFalse boolean planned,
      @OmittedIfFalse boolean stopped,
      @Nullable Instant unheardSince)
      implements AvailabilityDownBuilder.With {}

  /** Returns the state of a group whose record begins with its being served. */
  public static Availability beginningAt(Instant now) {
    return new Availability(now, now, null, null, null);
  }

  public boolean isServed() {
    return down == null && unknown == null;
  }

  /** Returns the end of the group's last entry in the journal, or else the start of its record. */
  public Instant lastEntryEnd() {
    return notBefore == null ? since : notBefore;
  }

  public boolean isInUnplannedOutage() {
    return down != null && !down.planned();
  }

  public Availability withService(Instant start) {
    return new Availability(recordedSince, start, null, null, null);
  }

  /** Returns the outage that follows this period. */
  public Availability withOutage(Instant start, Down outage) {
    return new Availability(recordedSince, start, isServed() ? since : start, outage, null);
  }

  /** Returns this outage with other details. */
  public Availability withDown(Down outage) {
    return new Availability(recordedSince, since, notBefore, outage, null);
  }

  /** Returns this outage with an earlier start, as far as the previous entry leaves room. */
  public Availability withStartNoLaterThan(Instant fault) {
    Instant start = fault.isBefore(lastEntryEnd()) ? lastEntryEnd() : fault;
    return start.isBefore(since)
        ? new Availability(recordedSince, start, notBefore, down, null)
        : this;
  }

  public Availability withUnknownTime(Instant start, Why why) {
    return new Availability(recordedSince, start, null, null, why);
  }

  /** Returns the event for the end of the current period, or empty if the group is served. */
  public Optional<ClusterEvent> toEvent(String group, Instant until) {
    if (down != null) {
      return Optional.of(
          new ClusterEvent.OutageEnded(
              group, since, until, down.cause(), down.reason(), down.planned()));
    }
    return Optional.ofNullable(unknown)
        .map(why -> new ClusterEvent.UnknownTimeEnded(group, since, until, why));
  }
}
