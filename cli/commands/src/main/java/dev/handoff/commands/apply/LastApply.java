package dev.handoff.commands.apply;

import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LatestApply;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.text.RelativeTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who applied the live spec, and when.
 *
 * @param appliedBy the user name that was sent with the spec, or null if no name was sent
 */
record LastApply(@Nullable String appliedBy, Instant appliedAt) {

  /** The most by which a cluster's creation precedes the time that its incarnation id holds. */
  private static final Duration MAX_ID_OFFSET = Duration.ofSeconds(10);

  /** The most entries to read from the moment of a cluster's creation. */
  private static final int MAX_CREATION_ENTRIES = 100;

  /**
   * Returns the apply of the live spec. It is empty if there is no live spec, or if the spec is
   * unchanged since the cluster's creation and the journal no longer has that entry.
   */
  static Optional<LastApply> find(ClusterClient cluster) throws ClusterClientException {
    ClusterRecord record;
    try {
      record = cluster.record();
    } catch (ClusterClientException e) {
      if (e.isRefused()) {
        return Optional.empty();
      }
      throw e;
    }
    if (record.isDestroyed()) {
      return Optional.empty();
    }
    LatestApply change = record.alerting().latestApply();
    return change == null
        ? findCreation(cluster, record)
        : Optional.of(new LastApply(change.by(), change.at()));
  }

  /** Reads only the entries from the moment of the creation, however long the journal is. */
  private static Optional<LastApply> findCreation(ClusterClient cluster, ClusterRecord record)
      throws ClusterClientException {
    // Operations.create derives the id from the time in microseconds, plus the entry's number.
    Instant latest =
        Instant.EPOCH.plus(
            Long.parseLong(record.incarnation(), Character.MAX_RADIX), ChronoUnit.MICROS);
    JournalQuery query =
        JournalQuery.newest(MAX_CREATION_ENTRIES)
            .withSince(latest.minus(MAX_ID_OFFSET))
            .withUntil(latest);
    for (JournalEntry entry : cluster.readJournal(query).entries().reversed()) {
      if (entry.details() instanceof ClusterEvent.SpecApplied applied) {
        return Optional.of(new LastApply(applied.by(), entry.at()));
      }
    }
    return Optional.empty();
  }

  String describe() {
    return "The live spec was applied %sat %s."
        .formatted(
            appliedBy == null ? "" : "by " + appliedBy + " ",
            RelativeTime.formatTimestamp(appliedAt));
  }
}
