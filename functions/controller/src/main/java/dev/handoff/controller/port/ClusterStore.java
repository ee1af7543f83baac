package dev.handoff.controller.port;

import dev.handoff.controller.record.ClusterRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Stores the record of each cluster, with compare-and-swap on the record's version. The source text
 * of the spec is stored separately, because it is too large to be rewritten with every commit.
 */
public interface ClusterStore {

  /** The maximum number of times that a caller retries a compare-and-swap after a conflict. */
  int MAX_CONFLICTS = 5;

  /** Reads a cluster's record with strong consistency. */
  Reading read(String cluster);

  /**
   * Replaces the record if its version is still {@code expectedVersion}.
   *
   * @param expectedVersion the version that the caller has read, or zero if the cluster must not
   *     exist yet
   */
  Commit commit(String cluster, long expectedVersion, ClusterRecord next);

  /**
   * Returns the version for the next commit, which is normally the current time in microseconds
   * since 1970.
   *
   * <p>Versions must not repeat, even after the record is restored or the cluster is recreated, so
   * that a function that was paused meanwhile detects the change. If the previous version is ahead
   * of the clock, the result therefore adds a time-dependent offset: the next number alone may have
   * been used before a restore.
   */
  static long versionAfter(long expectedVersion, Instant now) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    return micros > expectedVersion ? micros : expectedVersion + 1 + Math.floorMod(micros, 1_000L);
  }

  /** Deletes the record if its version is still {@code expectedVersion}. */
  Commit remove(String cluster, long expectedVersion);

  /**
   * Returns the names of all clusters, in no particular order.
   *
   * @throws CloudUnavailableException if they cannot be listed
   */
  List<String> clusters();

  /**
   * Reads the most recently written spec text of a cluster, with strong consistency. The text
   * belongs to the live spec only if {@link ClusterRecord#isAppliedFrom} returns true for it.
   *
   * @throws CloudUnavailableException if the store refuses or does not answer
   */
  Optional<String> readSpecText(String cluster);

  /**
   * Replaces the stored source text of the cluster's spec.
   *
   * @throws CloudUnavailableException if the store refuses or does not answer
   */
  void writeSpecText(String cluster, String text);

  /**
   * Deletes the stored source text of the cluster's spec, if there is one.
   *
   * @throws CloudUnavailableException if the store refuses or does not answer
   */
  void removeSpecText(String cluster);

  /** The result of reading a record. */
  sealed interface Reading {

    /**
     * The record exists and was read.
     *
     * @param version the record's version, which is at least 1
     */
    record Found(long version, ClusterRecord record) implements Reading {}

    record Absent() implements Reading {}

    /**
     * The store did not answer, or the record is malformed. The caller must not assume that the
     * cluster is absent.
     */
    record Unreadable(String detail) implements Reading {}
  }

  /** The result of a compare-and-swap. */
  sealed interface Commit {

    /** The write is done, by this call or by an earlier try of this call whose reply was lost. */
    record Committed(long version) implements Commit {}

    /** Another writer committed first. This is normal. */
    record Conflict() implements Commit {}

    /** The record exceeds the store's size limit. Nothing was written; a retry will not help. */
    record TooLarge(String detail) implements Commit {}

    /**
     * The write may or may not have happened, so the caller must assume neither success nor
     * failure.
     */
    record Unknown(String detail) implements Commit {}
  }
}
