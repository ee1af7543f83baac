package dev.handoff.events;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A problem from its beginning to its end. It links the related journal entries and their alerts.
 *
 * @param id of the journal entry that it began with
 * @param since when it began, by the controller's clock
 * @param times occurrences in a row: an incident that begins within {@link #RECURRENCE_WINDOW} of
 *     the end of the last one on its subject continues the count; zero: no fault has caused it
 * @param over when it ended; null: it is open
 */
public record Incident(
    IncidentSubject about, String id, Instant since, int times, @Nullable Instant over) {

  /** After this time without a recurrence, the next incident starts a new count. */
  public static final Duration RECURRENCE_WINDOW = Duration.ofMinutes(30);

  public boolean isOpen() {
    return over == null;
  }

  public Incident withEnd(Instant now) {
    return new Incident(about, id, since, times, now);
  }

  /** Returns whether nothing depends on this incident any more. */
  public boolean isExpired(Instant now) {
    return over != null && !now.isBefore(over.plus(RECURRENCE_WINDOW));
  }
}
