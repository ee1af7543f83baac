package dev.handoff.oci.streaming;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.oci.streaming.Partition.Batch;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest message of a stream partition. OCI Streaming has no call for that, so this class
 * reads to the end of the partition. It starts at the previous cursor if that is still valid, or
 * else at the messages of one minute ago. If the last minute has no messages, it does a binary
 * search by time.
 */
final class StreamTail {

  /**
   * The time window that is scanned first for a node's newest heartbeat. A live node sends a
   * heartbeat within this time, regardless of its configured interval.
   */
  static final Duration RECENT_WINDOW = Duration.ofMinutes(1);

  /** How long a stream cursor is reused. OCI expires cursors after five minutes. */
  private static final Duration CURSOR_TTL = Duration.ofMinutes(4);

  /**
   * The length of the remaining time range at which the binary search stops, and the remaining
   * messages are read sequentially.
   */
  private static final Duration LINEAR_SCAN_RANGE = Duration.ofMinutes(2);

  private static final int BATCH_SIZE = 500;

  /**
   * The maximum number of reads to reach the end of a stream, after which the scan fails. Without a
   * limit, one minute of messages at a stream's maximum rate of 1 MB/s would take 60 reads.
   */
  private static final int MAX_READS = 24;

  private final Partition partition;

  StreamTail(Partition partition) {
    this.partition = partition;
  }

  /**
   * The result of scanning a stream for its newest message.
   *
   * @param streamId the stream's OCID
   * @param newest the newest known message, or null if no message was found
   * @param isConclusive whether older messages need not be searched, because the scan found a
   *     message, or reaches back to the previous scan or to the start of the stream
   * @param cursor the cursor at which the next scan resumes, or null if it is unknown
   * @param cursorIssuedNanos the time at which the cursor was issued, in nanoseconds on the
   *     monotonic clock
   */
  record Scan(
      String streamId,
      @Nullable Message newest,
      boolean isConclusive,
      @Nullable String cursor,
      long cursorIssuedNanos) {

    private boolean hasUnexpiredCursor(long nowNanos) {
      return cursor != null && nowNanos - this.cursorIssuedNanos < CURSOR_TTL.toNanos();
    }
  }

  /**
   * Finds the newest message among those that arrived since the previous scan, or in the last
   * minute if the previous scan cannot be resumed.
   *
   * @param previousScan the previous scan, or null if there is none
   */
  Scan scanRecent(@Nullable Scan previousScan, Instant now, long nowNanos) {
    Scan scanOfSameStream =
        previousScan != null && previousScan.streamId().equals(partition.streamId())
            ? previousScan
            : null;
    if (scanOfSameStream != null
        && scanOfSameStream.cursor() != null
        && scanOfSameStream.hasUnexpiredCursor(nowNanos)) {
      Optional<Batch> newMessages =
          partition.readIfCursorValid(scanOfSameStream.cursor(), BATCH_SIZE);
      if (newMessages.isPresent()) {
        return readToEndIfTruncated(newMessages.get(), scanOfSameStream, nowNanos);
      }
    }
    Scan recent =
        readToEndIfTruncated(
            readBatch(partition.createCursorAt(now.minus(RECENT_WINDOW))), null, nowNanos);
    return recent.newest() != null || scanOfSameStream == null
        ? recent
        : new Scan(recent.streamId(), scanOfSameStream.newest(), false, recent.cursor(), nowNanos);
  }

  /**
   * Finds the newest message by a binary search over time, after a scan of the last minute has
   * found no message.
   *
   * @param knownMessage a known message after which the search starts, or null to start at the
   *     oldest retained message
   */
  Scan searchOlderMessages(@Nullable Message knownMessage, Instant now, long nowNanos) {
    Optional<Batch> afterKnownMessage =
        knownMessage == null
            ? Optional.empty()
            : partition
                .createCursorAfter(knownMessage.offset())
                .flatMap(cursor -> partition.readIfCursorValid(cursor, BATCH_SIZE));
    Batch first = afterKnownMessage.orElseGet(() -> readBatch(partition.createCursorAtOldest()));
    Scan baseline = new Scan(partition.streamId(), knownMessage, true, null, nowNanos);
    if (first.isEmpty()) {
      return readToEnd(first, baseline, nowNanos);
    }
    Batch latestBatch = first;
    Instant quietSince = now.minus(RECENT_WINDOW);
    while (Duration.between(latestBatch.lastMessage().arrivedAt(), quietSince)
            .compareTo(LINEAR_SCAN_RANGE)
        > 0) {
      Instant middle = midpoint(latestBatch.lastMessage().arrivedAt(), quietSince);
      Batch later = readBatch(partition.createCursorAt(middle));
      if (later.isEmpty()) {
        quietSince = middle;
      } else {
        latestBatch = later;
      }
    }
    return readToEnd(latestBatch, baseline, nowNanos);
  }

  private static Instant midpoint(Instant from, Instant to) {
    return from.plus(Duration.between(from, to).dividedBy(2));
  }

  /**
   * Returns the scan result for a first batch, and reads further only if a read limit may have
   * truncated that batch. This saves one of the five reads per second that all readers of the
   * stream share. The next scan picks up any remaining messages.
   */
  private Scan readToEndIfTruncated(Batch firstBatch, @Nullable Scan previousScan, long nowNanos) {
    return !firstBatch.isEmpty() && firstBatch.isBelowReadLimits(BATCH_SIZE)
        ? new Scan(
            partition.streamId(), firstBatch.lastMessage(), true, firstBatch.nextCursor(), nowNanos)
        : readToEnd(firstBatch, previousScan, nowNanos);
  }

  /**
   * Reads batches until the end of the stream. The result has the last message that was read, or
   * the previous scan's newest message if there are no new messages.
   */
  private Scan readToEnd(Batch firstBatch, @Nullable Scan previousScan, long nowNanos) {
    Message newest = previousScan == null ? null : previousScan.newest();
    Batch batch = firstBatch;
    for (int reads = 1; !batch.isEmpty(); reads++) {
      newest = batch.lastMessage();
      if (reads == MAX_READS) {
        throw new CloudUnavailableException(
            partition + " has more messages than " + MAX_READS + " reads can fetch");
      }
      batch = readBatch(batch.nextCursor());
    }
    boolean isConclusive = previousScan != null || newest != null;
    return new Scan(partition.streamId(), newest, isConclusive, batch.nextCursor(), nowNanos);
  }

  private Batch readBatch(String cursor) {
    return partition.read(cursor, BATCH_SIZE);
  }
}
