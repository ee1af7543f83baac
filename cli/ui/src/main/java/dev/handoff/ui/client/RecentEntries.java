package dev.handoff.ui.client;

import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The journal entries of a sliding window, for a reader that keeps running. Each entry is read
 * once. It holds at most {@link JournalQuery#MAX_LIMIT} entries. Not thread-safe.
 *
 * <p>Entries can reach the journal late and out of order. Until then they are in the record's
 * outbox, so the record and the journal together have no gap.
 */
public final class RecentEntries {

  private final ClusterClient client;
  private final NavigableSet<JournalEntry> entries = new TreeSet<>(JournalQuery.OLDEST_FIRST);
  private long newestNumber;

  /** The time up to which entries may be left out, or null if none are. */
  private @Nullable Instant cutAt;

  public RecentEntries(ClusterClient client) {
    this.client = client;
  }

  /** Returns the entries of the window, oldest first. */
  public List<JournalEntry> entries() {
    return List.copyOf(entries);
  }

  /** Returns whether the window's oldest entries are left out, because there are too many. */
  public boolean isCut() {
    return cutAt != null;
  }

  /**
   * Catches up with a record, and forgets the entries before the window. It reads the journal only
   * if the record has new entries.
   *
   * @param windowStart the window's start, which must not move backwards
   * @throws ClusterClientException if the journal cannot be read; the next update makes up for it
   */
  public void update(ClusterRecord record, Instant windowStart) throws ClusterClientException {
    long newest = record.alerting().nextEntry() - 1;
    if (newest < newestNumber) {
      // This is another cluster of the same name, or a restored one.
      entries.clear();
      newestNumber = 0;
      cutAt = null;
    }
    if (newest > newestNumber) {
      JournalPage page =
          client.readJournal(
              JournalQuery.newest(JournalQuery.MAX_LIMIT)
                  .withSince(windowStart)
                  .withAfterNumber(newestNumber));
      JournalEntry.Link oldest = page.rest();
      if (oldest != null) {
        entries.clear();
        cutAt = oldest.at();
      }
      entries.addAll(page.entries());
      entries.addAll(record.outbox());
      newestNumber = newest;
    }
    entries.removeIf(entry -> entry.at().isBefore(windowStart));
    while (entries.size() > JournalQuery.MAX_LIMIT) {
      Instant dropped = entries.removeFirst().at();
      cutAt = cutAt != null && cutAt.isAfter(dropped) ? cutAt : dropped;
    }
    if (cutAt != null && cutAt.isBefore(windowStart)) {
      cutAt = null;
    }
  }
}
