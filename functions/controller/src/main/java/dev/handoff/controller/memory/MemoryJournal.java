package dev.handoff.controller.memory;

import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.events.JournalEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** The history of clusters in memory. */
public class MemoryJournal implements Journal {

  private final Map<String, SortedSet<JournalEntry>> entries = new HashMap<>();

  @Override
  public synchronized List<JournalEntry> append(List<JournalEntry> newEntries) {
    return newEntries.stream().filter(e -> entriesOfCluster(e.cluster()).add(e)).toList();
  }

  @Override
  public synchronized JournalPage read(String cluster, JournalQuery query) {
    return query.selectFrom(all(cluster));
  }

  /** Returns the whole history of a cluster, oldest first. */
  public synchronized List<JournalEntry> all(String cluster) {
    return List.copyOf(entriesOfCluster(cluster));
  }

  private SortedSet<JournalEntry> entriesOfCluster(String cluster) {
    return entries.computeIfAbsent(cluster, name -> new TreeSet<>(JournalQuery.OLDEST_FIRST));
  }
}
