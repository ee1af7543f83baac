package dev.handoff.controller.record;

import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.JournalEntry.Link;
import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of the cluster record that tracks alerts and journal entries. Some decisions read it
 * too: placement and handovers read the active warnings that have the trait {@link
 * dev.handoff.events.WarningDefinition.Trait#AFFECTS_DECISIONS} and the open page of {@code
 * group-down}, and the nodes keep triggering evaluations while an alert is pending.
 *
 * @param nextEntry the number of the next journal entry
 * @param outbox the entries that may not have reached the journal and the notifier yet. They are
 *     committed with the change that they report, and removed once delivered to both
 * @param claimedAt when an evaluation claimed the outbox to send its alerts, or null if the outbox
 *     is not claimed
 * @param incidents the open and recently ended incidents
 * @param warnings the current conditions that need an operator's attention
 * @param episodes the past short occurrences of conditions that may recur
 * @param pages the critical warnings that have been sent and not yet resolved
 * @param latestApply the latest change of the spec, or null if the spec has not changed since the
 *     cluster was created
 * @param recentSends when the latest alerts were sent. The next evaluation needs these times to
 *     keep to the limit of alerts per second
 * @param journaledUpTo the id of the last entry of the outbox that is known to be in the journal,
 *     or null if there is none. That entry and the ones before it only wait for their alerts
 * @param availability the current period of each group that has been served, by group name
 * @param lastInterruption the newest entry of an outage or an unknown time, or null if there is
 *     none; see {@link JournalEntry#previous}
 * @param powerOffs the latest call to power each node off, by node name, until the node is back
 * @param lastMoves how each group came to its node, by group name, for {@code handoff explain}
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
    @Nullable LatestApply latestApply,
    List<Instant> recentSends,
    @Nullable String journaledUpTo,
    Map<String, Availability> availability,
    @Nullable Link lastInterruption,
    Map<String, PowerOff> powerOffs,
    Map<String, LastMove> lastMoves)
    implements AlertingBuilder.With {

  public Alerting {
    outbox = List.copyOf(outbox);
    incidents = List.copyOf(incidents);
    warnings = List.copyOf(warnings);
    episodes = List.copyOf(episodes);
    pages = List.copyOf(pages);
    recentSends = List.copyOf(recentSends);
    powerOffs = SortedCopy.of(powerOffs);
    lastMoves = SortedCopy.of(lastMoves);
    availability = SortedCopy.of(availability);
  }

  Alerting withNextEntryAtLeast(long entryNumber) {
    return withNextEntry(Math.max(entryNumber, nextEntry));
  }
}
