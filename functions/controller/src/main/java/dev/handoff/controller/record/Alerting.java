package dev.handoff.controller.record;

import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import io.soabase.recordbuilder.core.RecordBuilder;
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
 * @param episodes the short episodes of conditions that may return
 * @param pages the critical warnings that are open in the pager
 * @param latestApply the latest change of the spec; null: none since the cluster was created
 */
@RecordBuilder
public record Alerting(
    long nextEntry,
    List<JournalEntry> outbox,
    @Nullable Instant claimedAt,
    List<Incident> incidents,
    List<ActiveWarning> warnings,
    List<Episodes> episodes,
    List<Page> pages,
    @Nullable LatestApply latestApply)
    implements AlertingBuilder.With {

  public Alerting {
    outbox = List.copyOf(outbox);
    incidents = List.copyOf(incidents);
    warnings = List.copyOf(warnings);
    episodes = List.copyOf(episodes);
    pages = List.copyOf(pages);
  }

  Alerting withNextEntryAtLeast(long entryNumber) {
    return withNextEntry(Math.max(entryNumber, nextEntry));
  }
}
