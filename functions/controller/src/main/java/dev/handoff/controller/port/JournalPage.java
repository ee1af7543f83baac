package dev.handoff.controller.port;

import dev.handoff.events.JournalEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link JournalQuery}.
 *
 * @param entries the entries, oldest first
 * @param rest the value for {@link JournalQuery#withBefore} that gives the older entries within the
 *     query's bounds, or null if there are none
 */
public record JournalPage(List<JournalEntry> entries, JournalEntry.@Nullable Link rest) {

  // NullAway does not see the annotation of a nested type on a compact constructor.
  public JournalPage(List<JournalEntry> entries, JournalEntry.@Nullable Link rest) {
    this.entries = List.copyOf(entries);
    this.rest = rest;
  }

  /** Returns whether older entries within the query's bounds are left out. */
  public boolean isCut() {
    return rest != null;
  }
}
