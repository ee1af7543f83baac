package dev.handoff.ui.client;

import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal backwards from its newest entry, only as far as the caller needs. Each page is as
 * large as all earlier ones together, so a search takes few round trips, and reads at most about
 * twice as many entries as it needed.
 */
public final class JournalSearch {

  private static final int FIRST_PAGE_SIZE = 8;

  private final ClusterClient client;
  private final List<JournalEntry> entries = new ArrayList<>();
  private JournalEntry.@Nullable Link rest;
  private @Nullable Instant since;
  private boolean exhausted;

  /**
   * Creates a search that has read nothing yet.
   *
   * @param since the time at which the search ends, or null to search the whole journal
   */
  public JournalSearch(ClusterClient client, @Nullable Instant since) {
    this.client = client;
    this.since = since;
  }

  /** Returns the entries that were read so far, oldest first. */
  public List<JournalEntry> entries() {
    return List.copyOf(entries);
  }

  /** Returns whether the search has not reached its end, so that older entries may be left out. */
  public boolean isCut() {
    return !exhausted;
  }

  /**
   * Reads older entries until there are enough, or the search has reached its end.
   *
   * @param maxEntries the most entries that the search may hold afterwards
   * @param enough tests the entries that were read so far, oldest first
   * @throws ClusterClientException if the journal cannot be read
   */
  public void readUntil(int maxEntries, Predicate<List<JournalEntry>> enough)
      throws ClusterClientException {
    while (!exhausted && entries.size() < maxEntries && !enough.test(entries())) {
      readPage(Math.min(Math.max(FIRST_PAGE_SIZE, entries.size()), maxEntries - entries.size()));
    }
  }

  /**
   * Reads one page of older entries, unless the search has reached its end.
   *
   * @return the page's entries, oldest first
   * @throws ClusterClientException if the journal cannot be read
   */
  public List<JournalEntry> readPage(int limit) throws ClusterClientException {
    if (exhausted) {
      return List.of();
    }
    JournalPage page =
        client.readJournal(JournalQuery.newest(limit).withSince(since).withBefore(rest));
    entries.addAll(page.entries());
    entries.sort(JournalQuery.OLDEST_FIRST);
    rest = page.rest();
    exhausted = !page.isCut();
    return page.entries();
  }

  /**
   * Reads all remaining entries back to a time, which becomes the end of the search.
   *
   * @throws ClusterClientException if the journal cannot be read
   */
  public void readBackTo(Instant time) throws ClusterClientException {
    since = time;
    while (!exhausted) {
      readPage(JournalQuery.MAX_LIMIT);
    }
  }
}
