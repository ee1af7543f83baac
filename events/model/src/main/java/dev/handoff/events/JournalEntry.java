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
 * @param previous for an outage or an unknown time, the cluster's previous entry of either kind. A
 *     reader follows these links to learn whether entries have expired. It is null for the first
 *     such entry, and for all other events
 */
public record JournalEntry(
    String cluster,
    long number,
    Instant at,
    ClusterEvent details,
    @Nullable Incident incident,
    @Nullable Boolean refused,
    @Nullable Link previous) {

  /** A reference to another entry of the same cluster. */
  public record Link(long number, Instant at) {}

  private static final int ID_TIMESTAMP_RADIX = 36;

  /** Returns an entry that belongs to no incident, and whose alert has not been refused. */
  public static JournalEntry withoutIncident(
      String cluster, long number, Instant at, ClusterEvent details) {
    return new JournalEntry(cluster, number, at, details, null, null, null);
  }

  public boolean isRefused() {
    return Boolean.TRUE.equals(refused);
  }

  public JournalEntry withRefusal() {
    return new JournalEntry(cluster, number, at, details, incident, true, previous);
  }

  /** Returns a copy that belongs to an incident. */
  public JournalEntry withIncident(@Nullable Incident newIncident) {
    return new JournalEntry(cluster, number, at, details, newIncident, refused, previous);
  }

  public JournalEntry withPrevious(@Nullable Link link) {
    return new JournalEntry(cluster, number, at, details, incident, refused, link);
  }

  /** Returns the link by which a later entry refers to this one. */
  public Link link() {
    return new Link(number, at);
  }

  /** Returns the stable id of the entry and of its alert. */
  public String id() {
    return cluster + "-" + number + "-" + Long.toString(at.toEpochMilli(), ID_TIMESTAMP_RADIX);
  }
}
