package dev.handoff.controller.history;

import dev.handoff.controller.record.Availability;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.EvaluationGap;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outages and unknown times of a cluster's groups, as the journal and the record give them. A
 * group was served at any other time since {@link #knownSince}.
 */
public final class Interruptions {

  private final ClusterRecord record;
  private final Instant now;

  /** The entries that the record leads to, oldest first. */
  private final List<JournalEntry> linked;

  /** The time of the newest entry that has expired or was not read, or null if there is none. */
  private final @Nullable Instant missingAt;

  /**
   * Follows the {@linkplain JournalEntry#previous links} from the record back through the journal.
   *
   * @param entries journal entries in any order, which were read after the record. Entries of other
   *     kinds are ignored, and those that are still in the record's outbox may be left out
   */
  public Interruptions(ClusterRecord record, List<JournalEntry> entries, Instant now) {
    Map<JournalEntry.Link, JournalEntry> byLink = new HashMap<>();
    entries.forEach(entry -> byLink.put(entry.link(), entry));
    record.outbox().forEach(entry -> byLink.put(entry.link(), entry));
    List<JournalEntry> newestFirst = new ArrayList<>();
    JournalEntry.Link link = record.alerting().lastInterruption();
    while (link != null && byLink.containsKey(link)) {
      JournalEntry entry = byLink.remove(link);
      newestFirst.add(entry);
      link = entry.previous();
    }
    this.record = record;
    this.now = now;
    this.linked = newestFirst.reversed();
    this.missingAt = link == null ? null : link.at();
  }

  /**
   * Returns a copy of the record in which a group's time is unknown since its owner fell silent. If
   * all nodes are silent, the status sees that up to two scheduled runs before the controller does.
   */
  public static ClusterRecord withUnnoticedSilence(
      ClusterRecord record, String group, ServiceStatus status) {
    Availability current = record.availabilityOf(group).orElse(null);
    Instant since = status.since();
    if (current == null || !current.isServed() || !status.probablyDown() || since == null) {
      return record;
    }
    Instant start = since.isAfter(current.since()) ? since : current.since();
    Map<String, Availability> all = new HashMap<>(record.alerting().availability());
    all.put(group, current.withUnknownTime(start, Why.NO_HEARTBEATS));
    return record.withAlerting(record.alerting().withAvailability(all));
  }

  /**
   * Returns the time from which all interruptions of a group are known, or empty if the controller
   * has not seen the group served yet.
   */
  public Optional<Instant> knownSince(String group) {
    return record
        .availabilityOf(group)
        .map(Availability::recordedSince)
        .map(start -> missingAt != null && missingAt.isAfter(start) ? missingAt : start);
  }

  /**
   * Returns a group's interruptions, oldest first and without overlap. The first may begin before
   * {@link #knownSince}, and the last may have no end yet.
   */
  public List<Interruption> of(String group) {
    Availability current = record.availabilityOf(group).orElse(null);
    if (current == null) {
      return List.of();
    }
    List<Interruption> all = new ArrayList<>();
    for (JournalEntry entry : linked) {
      // An earlier entry is about a former group of the same name, or about the other groups.
      if (entry.at().isAfter(current.recordedSince())) {
        Interruption.of(group, entry.details()).ifPresent(all::add);
      }
    }
    // An entry for all groups may precede an earlier period of one group in the same commit.
    all.sort(Comparator.comparing(Interruption::since));
    // A controller that has stopped running cannot record that itself.
    Availability open =
        EvaluationGap.findStart(record, now)
            .filter(_ -> current.isServed())
            .map(start -> start.isAfter(current.since()) ? start : current.since())
            .map(start -> current.withUnknownTime(start, Why.NO_EVALUATIONS))
            .orElse(current);
    open.toEvent(group, now)
        .flatMap(event -> Interruption.of(group, event))
        .map(Interruption::withoutEnd)
        .ifPresent(all::add);
    return List.copyOf(all);
  }
}
