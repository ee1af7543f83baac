package dev.handoff.lab.net;

import java.time.Duration;

/**
 * Tracks how long a client had no successful response. The caller supplies nanoseconds from one
 * monotonic clock.
 *
 * <p>A gap is the time between two successful responses. It starts at the last one before a fault,
 * so a fault only restarts the search for the largest gap. An open gap counts with its length so
 * far.
 */
public final class OutageLog {

  private long lastSuccessNanos;
  private long steadySinceNanos;
  private long largestGapNanos;
  private long largestGapEndNanos;
  private long successCount;

  /**
   * Creates an empty log.
   *
   * @param nowNanos start of the client and of the first gap
   */
  public OutageLog(long nowNanos) {
    lastSuccessNanos = nowNanos;
    steadySinceNanos = nowNanos;
  }

  /** Records a successful response. Ignores one that is reported out of order. */
  public synchronized void recordSuccess(long atNanos) {
    if (atNanos <= lastSuccessNanos && successCount > 0) {
      return;
    }
    long gap = atNanos - lastSuccessNanos;
    if (gap > largestGapNanos) {
      largestGapNanos = gap;
      largestGapEndNanos = atNanos;
    }
    if (gap > MAX_STEADY_GAP_NANOS || successCount == 0) {
      steadySinceNanos = atNanos;
    }
    lastSuccessNanos = atNanos;
    successCount++;
  }

  /**
   * Resets the steady time and all closed gaps before a fault. If there has been no response yet,
   * the open gap starts now.
   */
  public synchronized void startMeasurement(long nowNanos) {
    largestGapNanos = 0;
    lastSuccessNanos = successCount == 0 ? nowNanos : lastSuccessNanos;
    steadySinceNanos = Math.max(steadySinceNanos, nowNanos);
  }

  /** Returns the largest gap since the last {@link #startMeasurement}, including the open one. */
  public synchronized Duration largestGap(long nowNanos) {
    return Duration.ofNanos(Math.max(largestGapNanos, nowNanos - lastSuccessNanos));
  }

  /**
   * Returns how long ago the largest closed gap since the last {@link #startMeasurement} has ended.
   */
  public synchronized Duration timeSinceLargestGap(long nowNanos) {
    return Duration.ofNanos(nowNanos - largestGapEndNanos);
  }

  /**
   * Returns how long responses have arrived without a noticeable pause, at most since the last
   * {@link #startMeasurement}. Returns zero in a gap.
   */
  public synchronized Duration steadyFor(long nowNanos) {
    return successCount == 0 || nowNanos - lastSuccessNanos > MAX_STEADY_GAP_NANOS
        ? Duration.ZERO
        : Duration.ofNanos(nowNanos - steadySinceNanos);
  }

  /** Longer than any pause between two requests of a healthy loop on a busy machine. */
  private static final long MAX_STEADY_GAP_NANOS = 100_000_000;
}
