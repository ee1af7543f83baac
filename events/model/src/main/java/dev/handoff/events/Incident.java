package dev.handoff.events;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One occurrence of a problem, from its start to its end. An incident links the related journal
 * entries and their alerts.
 *
 * @param id the id of the journal entry that opened the incident
 * @param since the start time, by the controller's clock
 * @param times the number of consecutive occurrences, or zero if no fault caused the incident. Two
 *     incidents with the same subject are consecutive if the gap between them is shorter than
 *     {@link #RECURRENCE_WINDOW}
 * @param over the end time, or null if the incident is still open
 */
public record Incident(
    IncidentSubject about, String id, Instant since, int times, @Nullable Instant over) {

  /**
   * How long an incident is remembered after it has ended. If the same problem returns within this
   * time, it counts as a recurrence.
   */
  public static final Duration RECURRENCE_WINDOW = Duration.ofMinutes(30);

  public boolean isOpen() {
    return over == null;
  }

  public Incident withEnd(Instant now) {
    return new Incident(about, id, since, times, now);
  }

  /**
   * Returns whether this incident ended at least {@link #RECURRENCE_WINDOW} ago, so that it is no
   * longer needed to detect a recurrence.
   */
  public boolean isExpired(Instant now) {
    return over != null && !now.isBefore(over.plus(RECURRENCE_WINDOW));
  }
}
