package dev.handoff.controller.port;

import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for the newest journal entries within some bounds. Make the bounds as narrow as you
 * can, because Oracle Cloud needs a call for each entry.
 *
 * @param limit the maximum number of entries, which is clamped to the range 1 to {@link #MAX_LIMIT}
 * @param since the earliest time of an entry, or null for any time
 * @param until the latest time of an entry, or null for any time
 * @param afterNumber the entries must have a higher number than this; 0 accepts all
 * @param before the {@link JournalPage#rest} of the previous page, or null for the first page
 */
public record JournalQuery(
    int limit,
    @Nullable Instant since,
    @Nullable Instant until,
    long afterNumber,
    JournalEntry.@Nullable Link before) {

  /** The most entries that one page holds. */
  public static final int MAX_LIMIT = 1_000;

  /** The order of a journal. A number can repeat after a backup is restored. */
  public static final Comparator<JournalEntry> OLDEST_FIRST =
      Comparator.comparing(JournalEntry::link, JournalQuery::compareLinks);

  public JournalQuery {
    limit = Math.clamp(limit, 1, MAX_LIMIT);
  }

  /** Returns a query that has no bound but the number of entries. */
  public static JournalQuery newest(int limit) {
    return new JournalQuery(limit, null, null, 0, null);
  }

  public JournalQuery withSince(@Nullable Instant time) {
    return new JournalQuery(limit, time, until, afterNumber, before);
  }

  public JournalQuery withUntil(@Nullable Instant time) {
    return new JournalQuery(limit, since, time, afterNumber, before);
  }

  public JournalQuery withAfterNumber(long number) {
    return new JournalQuery(limit, since, until, number, before);
  }

  public JournalQuery withBefore(JournalEntry.@Nullable Link link) {
    return new JournalQuery(limit, since, until, afterNumber, link);
  }

  /**
   * Returns whether an entry is new enough for this query. Times are compared in milliseconds, as
   * the stores' keys hold them.
   */
  public boolean reachesBackTo(JournalEntry.Link entry) {
    return entry.number() > afterNumber
        && (since == null || !entry.at().isBefore(since.truncatedTo(ChronoUnit.MILLIS)));
  }

  /** Returns whether an entry is within all bounds of this query, on whichever page. */
  public boolean matches(JournalEntry.Link entry) {
    return reachesBackTo(entry)
        && (until == null || !entry.at().truncatedTo(ChronoUnit.MILLIS).isAfter(until));
  }

  /** Returns the answer to this query from a journal that is in memory, oldest entry first. */
  public JournalPage selectFrom(List<JournalEntry> journal) {
    List<JournalEntry> matching =
        journal.stream()
            .filter(entry -> matches(entry.link()))
            .filter(entry -> before == null || compareLinks(entry.link(), before) < 0)
            .toList();
    if (matching.size() <= limit) {
      return new JournalPage(matching, null);
    }
    List<JournalEntry> newest = matching.subList(matching.size() - limit, matching.size());
    return new JournalPage(newest, newest.getFirst().link());
  }

  private static int compareLinks(JournalEntry.Link one, JournalEntry.Link other) {
    return one.number() == other.number()
        ? Long.compare(one.at().toEpochMilli(), other.at().toEpochMilli())
        : Long.compare(one.number(), other.number());
  }
}
