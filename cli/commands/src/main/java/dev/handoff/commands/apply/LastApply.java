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
 * @param appliedBy the user name that was sent with the spec, or null if no name was sent
 */
record LastApply(@Nullable String appliedBy, Instant appliedAt) {

  /**
   * The number of journal entries to read in each attempt. The first attempt reads only a few,
   * because the last apply is usually near the end of the journal, and a long read is slow.
   */
  private static final List<Integer> ENTRIES_TO_READ = List.of(50, 1_000);

  /**
   * Returns the latest apply in the cluster's journal, or empty if there is no live spec or its
   * journal entry is too old to be found.
   */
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
