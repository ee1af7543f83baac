package dev.handoff.controller.port;

import dev.handoff.events.JournalEntry;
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
   * Reads the newest entries of a cluster, oldest first.
   *
   * @param limit the maximum number of entries, from 1 to 1,000
   * @throws CloudUnavailableException if they cannot be read
   */
  List<JournalEntry> newest(String cluster, int limit);
}
