package dev.handoff.oci.streaming;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.oci.streaming.Partition.Batch;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest message of a partition. The service has no call for that, so this class reads to
 * the end. It starts at the last cursor if that is still valid, or else one minute ago. If that
 * minute is empty, it does a binary search by time.
 */
final class StreamTail {

  /** A live node sends a beat within this time, whatever its interval. */
  static final Duration RECENT_WINDOW = Duration.ofMinutes(1);

  /** Cursors expire after five minutes. */
  private static final Duration CURSOR_TTL = Duration.ofMinutes(4);

  /** The binary search reads a range of this length sequentially. */
  private static final Duration LINEAR_SCAN_RANGE = Duration.ofMinutes(2);

  private static final int BATCH_SIZE = 500;

  /** At a stream's maximum of 1 MB/s, one minute of messages would take 60 reads. */
  private static final int MAX_READS = 24;

  private final Partition partition;

  StreamTail(Partition partition) {
    this.partition = partition;
  }

  /**
   * Result of a scan.
   *
   * @param streamId its OCID
   * @param newest the newest message; null if the scanned range has none
   * @param isConclusive whether the range reaches back to the last scan or the oldest message
   * @param cursor where to resume; null if unknown
   * @param cursorIssuedNanos when the cursor was issued, on the monotonic clock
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
   * Reads the messages since the last scan, or from the last minute.
   *
   * @param previousScan the last scan, or null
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
   * Searches further back after an incomplete scan.
   *
   * @param knownMessage a known earlier message, or null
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
   * Reads to the end, unless the first batch is complete. That saves one of the five reads per
   * second that all readers share. The next scan picks up any remaining messages.
   */
  private Scan readToEndIfTruncated(Batch firstBatch, @Nullable Scan previousScan, long nowNanos) {
    return !firstBatch.isEmpty() && firstBatch.isBelowReadLimits(BATCH_SIZE)
        ? new Scan(
            partition.streamId(), firstBatch.lastMessage(), true, firstBatch.nextCursor(), nowNanos)
        : readToEnd(firstBatch, previousScan, nowNanos);
  }

  /** Reads to the end. */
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
