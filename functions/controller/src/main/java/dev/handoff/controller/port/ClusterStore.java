package dev.handoff.controller.port;

import dev.handoff.controller.record.ClusterRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the record of each cluster, with compare-and-swap on its version. Beside the record it
 * keeps one text of the spec, which is too large to be rewritten with every commit.
 */
public interface ClusterStore {

  /** How often a caller repeats a compare-and-swap that it has lost. */
  int MAX_CONFLICTS = 5;

  /** Reads strongly consistently. */
  Reading read(String cluster);

  /**
   * Replaces the record if its version is still {@code expectedVersion}.
   *
   * @param expectedVersion zero: the cluster must not exist yet
   */
  Commit commit(String cluster, long expectedVersion, ClusterRecord next);

  /**
   * Returns the version for a commit, in microseconds since 1970. Versions never repeat, even after
   * a restore or after the cluster is recreated: a function that was paused meanwhile must detect
   * the change. So if a clock was ahead, the result is not simply the next number: that may have
   * been used before the restore.
   */
  static long versionAfter(long expectedVersion, Instant now) {
    long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    return micros > expectedVersion ? micros : expectedVersion + 1 + Math.floorMod(micros, 1_000L);
  }

  /** Deletes the record if its version is still {@code expectedVersion}. */
  Commit remove(String cluster, long expectedVersion);

  /**
   * Names of all clusters, in no particular order.
   *
   * @throws CloudUnavailableException if they cannot be listed
   */
  List<String> clusters();

  /**
   * Reads the text that was written last, strongly consistently. It belongs to the live spec only
   * if {@link ClusterRecord#isAppliedFrom} says so.
   *
   * @throws CloudUnavailableException if the store refuses or does not answer
   */
  Optional<String> readSpecText(String cluster);

  /**
   * Replaces the cluster's text.
   *
   * @throws CloudUnavailableException if the store refuses or does not answer
   */
  void writeSpecText(String cluster, String text);

  /**
   * Deletes the cluster's text, if it has one.
   *
   * @throws CloudUnavailableException if the store refuses or does not answer
   */
  void removeSpecText(String cluster);

  /** The result of reading a record. */
  sealed interface Reading {

    /**
     * The record.
     *
     * @param version one or more
     */
    record Found(long version, ClusterRecord record) implements Reading {}

    record Absent() implements Reading {}

    /** The store did not answer, or the record is malformed. Nothing may be concluded. */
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

    /** The write may or may not have happened: neither success nor failure. */
    record Unknown(String detail) implements Commit {}
  }
}
