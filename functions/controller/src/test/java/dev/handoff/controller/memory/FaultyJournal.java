package dev.handoff.controller.memory;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The in-memory journal, with an outage that a test can switch on. */
public final class FaultyJournal extends MemoryJournal {

  private @Nullable String outage;

  @Override
  public synchronized List<JournalEntry> append(List<JournalEntry> more) {
    requireUp();
    return super.append(more);
  }

  @Override
  public synchronized JournalPage read(String cluster, JournalQuery query) {
    requireUp();
    return super.read(cluster, query);
  }

  /** Makes all calls fail with this reason; null ends the outage. */
  public synchronized void outage(@Nullable String reason) {
    outage = reason;
  }

  private void requireUp() {
    if (outage != null) {
      throw new CloudUnavailableException(outage, new IllegalStateException("scripted"));
    }
  }
}
