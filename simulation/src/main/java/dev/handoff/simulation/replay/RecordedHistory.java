package dev.handoff.simulation.replay;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SortedCopy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed journal: the external events, and the initial state of the cluster.
 *
 * @param entries since the cluster was last created, in time order; at least one
 * @param created whether the journal begins with the cluster; else it was there before
 * @param owners of groups at the beginning, as far as the journal shows
 * @param users nodes on which a resource ran at the beginning, by the resource
 * @param absent nodes that were not there at the beginning
 * @param occurrences the external events, in time order
 * @param gaps descriptions of what the journal lacks
 */
public record RecordedHistory(
    List<JournalEntry> entries,
    boolean created,
    Map<String, String> owners,
    Map<String, String> users,
    Set<String> absent,
    List<Occurrence> occurrences,
    List<String> gaps) {

  public RecordedHistory {
    entries = List.copyOf(entries);
    owners = SortedCopy.of(owners);
    users = SortedCopy.of(users);
    absent = Set.copyOf(absent);
    occurrences = List.copyOf(occurrences);
    gaps = List.copyOf(gaps);
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("the journal has no entries");
    }
  }

  /**
   * Parses a journal.
   *
   * @param journal at least one entry that is no {@code cluster-destroyed}
   * @throws IllegalArgumentException if there is none
   */
  public static RecordedHistory of(List<JournalEntry> journal, Silence silence) {
    return new HistoryReader(silence).read(journal);
  }

  /** Returns the time of the earliest entry or event. */
  public Instant from() {
    Instant recorded = entries.getFirst().at();
    return occurrences.isEmpty() || occurrences.getFirst().at().isAfter(recorded)
        ? recorded
        : occurrences.getFirst().at();
  }

  /** When the journal ends. */
  public Instant to() {
    return entries.getLast().at();
  }

  /** Returns the initial owner of a group; null: none, or the journal does not show it. */
  public @Nullable String owner(GroupSpec group) {
    String recorded = owners.get(group.name());
    boolean moved = entries.stream().anyMatch(entry -> isHandover(entry, group.name()));
    return recorded != null || moved
        ? recorded
        : group.exclusiveServices().stream()
            .map(service -> users.get(service.name()))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  private static boolean isHandover(JournalEntry entry, String group) {
    return switch (entry.details()) {
      case ClusterEvent.HandoverBegun h -> h.group().equals(group);
      case ClusterEvent.OwnerChanged h -> h.group().equals(group);
      default -> false;
    };
  }
}
