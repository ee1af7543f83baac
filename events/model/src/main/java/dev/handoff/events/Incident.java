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
 * @param times the number of consecutive occurrences, or zero if no fault caused the incident. The
 *     count continues if an incident starts within {@link #RECURRENCE_WINDOW} after the previous
 *     incident with the same subject ended
 * @param over the end time, or null if the incident is still open
 */
public record Incident(
    IncidentSubject about, String id, Instant since, int times, @Nullable Instant over) {

  /**
   * The period after the end of an incident in which a new incident with the same subject counts as
   * a recurrence.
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
