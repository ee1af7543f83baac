package dev.handoff.controller.memory;

import dev.handoff.controller.port.Journal;
import dev.handoff.events.JournalEntry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** The history of clusters in memory. */
public class MemoryJournal implements Journal {

  private static final Comparator<JournalEntry> ORDER =
      Comparator.comparingLong(JournalEntry::number)
          .thenComparingLong(entry -> entry.at().toEpochMilli());

  private final Map<String, SortedSet<JournalEntry>> entries = new HashMap<>();

  @Override
  public synchronized List<JournalEntry> append(List<JournalEntry> newEntries) {
    return newEntries.stream().filter(e -> entriesOfCluster(e.cluster()).add(e)).toList();
  }

  @Override
  public synchronized List<JournalEntry> newest(String cluster, int limit) {
    List<JournalEntry> all = all(cluster);
    return List.copyOf(all.subList(Math.max(0, all.size() - limit), all.size()));
  }

  /** Returns the whole history of a cluster, oldest first. */
  public synchronized List<JournalEntry> all(String cluster) {
    return List.copyOf(entriesOfCluster(cluster));
  }

  private SortedSet<JournalEntry> entriesOfCluster(String cluster) {
    return entries.computeIfAbsent(cluster, name -> new TreeSet<>(ORDER));
  }
}
