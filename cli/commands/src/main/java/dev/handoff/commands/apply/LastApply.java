package dev.handoff.commands.apply;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.text.RelativeTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who applied the live spec, and when.
 *
 * @param appliedBy the name that the caller supplied; null: none
 */
record LastApply(@Nullable String appliedBy, Instant appliedAt) {

  /** Most journals have the entry near their end, and a long read is slow. */
  private static final List<Integer> ENTRIES_TO_READ = List.of(50, 1_000);

  /** Looks in the journal. Returns empty without a live spec, or if its entry is too old. */
  static Optional<LastApply> findInJournal(ClusterClient cluster) throws ClusterClientException {
    for (int limit : ENTRIES_TO_READ) {
      List<JournalEntry> entries = cluster.history(limit);
      for (JournalEntry entry : entries.reversed()) {
        if (entry.details() instanceof ClusterEvent.ClusterDestroyed) {
          return Optional.empty();
        }
        if (entry.details() instanceof ClusterEvent.SpecApplied applied) {
          return Optional.of(new LastApply(applied.by(), entry.at()));
        }
      }
      if (entries.size() < limit) {
        break;
      }
    }
    return Optional.empty();
  }

  String describe() {
    return "The live spec was applied %sat %s."
        .formatted(
            appliedBy == null ? "" : "by " + appliedBy + " ",
            RelativeTime.formatTimestamp(appliedAt));
  }
}
