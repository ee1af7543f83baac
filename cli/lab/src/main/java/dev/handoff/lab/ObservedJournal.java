package dev.handoff.lab;

import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A journal that passes each appended entry to a listener, once for each entry ID. */
final class ObservedJournal implements Journal {

  private final Journal journal;
  private final Consumer<JournalEntry> listener;
  private final Set<String> reportedIds = new HashSet<>();

  ObservedJournal(Journal journal, Consumer<JournalEntry> listener) {
    this.journal = journal;
    this.listener = listener;
  }

  @Override
  public List<JournalEntry> append(List<JournalEntry> entries) {
    List<JournalEntry> added = journal.append(entries);
    synchronized (reportedIds) {
      entries.stream().filter(entry -> reportedIds.add(entry.id())).forEach(listener);
    }
    return added;
  }

  @Override
  public JournalPage read(String cluster, JournalQuery query) {
    return journal.read(cluster, query);
  }
}
