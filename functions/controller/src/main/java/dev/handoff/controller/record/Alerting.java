package dev.handoff.controller.record;

import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of the record that tracks what people were told. No order depends on it, except that
 * nodes send reminders while an alert waits.
 *
 * @param nextEntry number of the next journal entry
 * @param outbox journal entries that may not have reached the journal and the notifier yet. They
 *     are committed with the change that they report, and removed once both have them
 * @param claimedAt when an evaluation claimed the outbox to send its alerts; null: none has
 * @param incidents the open and recently ended incidents
 * @param warnings the conditions that wait for a person
 * @param latestApply the latest change of the spec; null: none since the cluster was created
 */
public record Alerting(
    long nextEntry,
    List<JournalEntry> outbox,
    @Nullable Instant claimedAt,
    List<Incident> incidents,
    List<ActiveWarning> warnings,
    @Nullable LatestApply latestApply) {

  public Alerting {
    outbox = List.copyOf(outbox);
    incidents = List.copyOf(incidents);
    warnings = List.copyOf(warnings);
  }

  Alerting withOutbox(List<JournalEntry> entries, @Nullable Instant claim) {
    return new Alerting(nextEntry, entries, claim, incidents, warnings, latestApply);
  }

  Alerting withWarnings(List<ActiveWarning> next) {
    return new Alerting(nextEntry, outbox, claimedAt, incidents, next, latestApply);
  }

  Alerting numberedFrom(long entry) {
    long next = Math.max(entry, nextEntry);
    return new Alerting(next, outbox, claimedAt, incidents, warnings, latestApply);
  }
}
