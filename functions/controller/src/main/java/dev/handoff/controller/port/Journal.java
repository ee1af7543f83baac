package dev.handoff.controller.port;

import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The append-only history of clusters. */
public interface Journal {

  /**
   * Appends entries to the journal, and skips any entry whose number and time (to the millisecond)
   * are already stored.
   *
   * @return the entries that were new. Use this only for metrics: an entry stored by a call that
   *     then failed, or whose reply was lost, is not new in the retry
   * @throws CloudUnavailableException if not all could be appended; the caller must retry
   */
  List<JournalEntry> append(List<JournalEntry> entries);

  /**
   * Returns the newest entries of a cluster within the query's bounds. Entries outside the bounds
   * cost no calls of their own.
   *
   * @throws CloudUnavailableException if they cannot be read
   */
  JournalPage read(String cluster, JournalQuery query);

  /**
   * Returns, in any order, the entries to which a link and their {@linkplain JournalEntry#previous
   * links} lead, back to a time. The result may hold other entries too, if that takes fewer calls.
   *
   * @throws CloudUnavailableException if they cannot be read
   */
  default List<JournalEntry> readLinked(String cluster, JournalEntry.Link newest, Instant since) {
    JournalQuery query = JournalQuery.newest(JournalQuery.MAX_LIMIT).withSince(since);
    JournalPage page = read(cluster, query);
    List<JournalEntry> entries = new ArrayList<>(page.entries());
    while (page.isCut()) {
      page = read(cluster, query.withBefore(page.rest()));
      entries.addAll(page.entries());
    }
    return entries;
  }

  /**
   * Returns the newest entries of a cluster, oldest first.
   *
   * @param limit the maximum number of entries, from 1 to {@link JournalQuery#MAX_LIMIT}
   * @throws CloudUnavailableException if they cannot be read
   */
  default List<JournalEntry> newest(String cluster, int limit) {
    return read(cluster, JournalQuery.newest(limit)).entries();
  }
}
