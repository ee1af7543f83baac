package dev.handoff.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One entry in a cluster's append-only history.
 *
 * @param number the entry's sequence number within the cluster, starting at 1. After a restore,
 *     numbering continues from the backup, so only the number and the time together identify an
 *     entry
 * @param at the time of the entry, by the controller's wall clock
 * @param incident the incident to which the entry belongs, in its state after this entry, or null
 *     if there is none
 * @param refused true if the entry is in the journal but the notification topic has rejected its
 *     alert, and null otherwise. It is set only on entries in the outbox
 */
public record JournalEntry(
    String cluster,
    long number,
    Instant at,
    ClusterEvent details,
    @Nullable Incident incident,
    @Nullable Boolean refused) {

  private static final int ID_TIMESTAMP_RADIX = 36;

  /** Returns an entry that belongs to no incident, and whose alert has not been refused. */
  public static JournalEntry withoutIncident(
      String cluster, long number, Instant at, ClusterEvent details) {
    return new JournalEntry(cluster, number, at, details, null, null);
  }

  public boolean isRefused() {
    return Boolean.TRUE.equals(refused);
  }

  public JournalEntry withRefusal() {
    return new JournalEntry(cluster, number, at, details, incident, true);
  }

  /** Returns a copy that belongs to an incident. */
  public JournalEntry withIncident(@Nullable Incident newIncident) {
    return new JournalEntry(cluster, number, at, details, newIncident, refused);
  }

  /** Returns the stable id of the entry and of its alert. */
  public String id() {
    return cluster + "-" + number + "-" + Long.toString(at.toEpochMilli(), ID_TIMESTAMP_RADIX);
  }
}
