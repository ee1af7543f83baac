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
  static final Duration RECENT = Duration.ofMinutes(1);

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
   * @param stream its OCID
   * @param newest the newest message; null if the scanned range has none
   * @param whole whether the range reaches back to the last scan or the oldest message
   * @param cursor where to resume; null if unknown
   * @param nanos when the cursor was issued, on the monotonic clock
   */
  record Scan(
      String stream, @Nullable Message newest, boolean whole, @Nullable String cursor, long nanos) {

    private boolean isAlive(long nanos) {
      return cursor != null && nanos - this.nanos < CURSOR_TTL.toNanos();
    }
  }

  /**
   * Reads the messages since the last scan, or from the last minute.
   *
   * @param last the last scan, or null
   */
  Scan scanRecent(@Nullable Scan last, Instant now, long nanos) {
    Scan known = last != null && last.stream().equals(partition.stream()) ? last : null;
    if (known != null && known.cursor() != null && known.isAlive(nanos)) {
      Optional<Batch> since = partition.resume(known.cursor(), BATCH_SIZE);
      if (since.isPresent()) {
        return recent(since.get(), known, nanos);
      }
    }
    Scan recent = recent(readBatch(partition.at(now.minus(RECENT))), null, nanos);
    return recent.newest() != null || known == null
        ? recent
        : new Scan(recent.stream(), known.newest(), false, recent.cursor(), nanos);
  }

  /**
   * Searches further back after an incomplete scan.
   *
   * @param base a known earlier message, or null
   */
  Scan search(@Nullable Message base, Instant now, long nanos) {
    Optional<Batch> behind =
        base == null
            ? Optional.empty()
            : partition
                .after(base.offset())
                .flatMap(cursor -> partition.resume(cursor, BATCH_SIZE));
    Batch first = behind.orElseGet(() -> readBatch(partition.horizon()));
    Scan floor = new Scan(partition.stream(), base, true, null, nanos);
    if (first.isEmpty()) {
      return readToEnd(first, floor, nanos);
    }
    Batch nearest = first;
    Instant quietSince = now.minus(RECENT);
    while (Duration.between(nearest.last().at(), quietSince).compareTo(LINEAR_SCAN_RANGE) > 0) {
      Instant middle = middle(nearest.last().at(), quietSince);
      Batch later = readBatch(partition.at(middle));
      if (later.isEmpty()) {
        quietSince = middle;
      } else {
        nearest = later;
      }
    }
    return readToEnd(nearest, floor, nanos);
  }

  private static Instant middle(Instant from, Instant to) {
    return from.plus(Duration.between(from, to).dividedBy(2));
  }

  /**
   * Reads to the end, unless the first batch is complete. That saves one of the five reads per
   * second that all readers share. The next scan picks up any remaining messages.
   */
  private Scan recent(Batch from, @Nullable Scan last, long nanos) {
    return !from.isEmpty() && from.isComplete(BATCH_SIZE)
        ? new Scan(partition.stream(), from.last(), true, from.next(), nanos)
        : readToEnd(from, last, nanos);
  }

  /** Reads to the end. */
  private Scan readToEnd(Batch from, @Nullable Scan last, long nanos) {
    Message newest = last == null ? null : last.newest();
    Batch batch = from;
    for (int reads = 1; !batch.isEmpty(); reads++) {
      newest = batch.last();
      if (reads == MAX_READS) {
        throw new CloudUnavailableException(
            partition + " has more messages than " + MAX_READS + " reads can fetch");
      }
      batch = readBatch(batch.next());
    }
    boolean whole = last != null || newest != null;
    return new Scan(partition.stream(), newest, whole, batch.next(), nanos);
  }

  private Batch readBatch(String cursor) {
    return partition.read(cursor, BATCH_SIZE);
  }
}
