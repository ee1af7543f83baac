package dev.handoff.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One line of a cluster's append-only history.
 *
 * @param number counts from one within the cluster. After a restore it continues from the backup's
 *     number, so it identifies an entry only together with the time
 * @param at the controller's wall clock
 * @param incident its incident, in the state after this entry; null: there is none
 * @param refused only in the outbox. True: the journal has it, but the topic has refused its alert;
 *     otherwise null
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
