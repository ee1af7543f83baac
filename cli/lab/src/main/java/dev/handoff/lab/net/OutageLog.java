package dev.handoff.lab.net;

import java.time.Duration;

/**
 * Tracks how long a client had no successful response. The caller supplies nanoseconds from one
 * monotonic clock.
 *
 * <p>A gap is the time between two successful responses. An outage is therefore measured from the
 * last successful response before a fault, and not from the fault itself. A gap that has not ended
 * yet is measured up to the current time.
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
   * @param nowNanos the time at which the client starts, which is also the start of the first gap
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
   * Starts a new measurement, before a fault is injected. Forgets the gaps that have ended, and
   * resets {@link #steadyFor}. If there has been no successful response yet, the current gap starts
   * now.
   */
  public synchronized void startMeasurement(long nowNanos) {
    largestGapNanos = 0;
    lastSuccessNanos = successCount == 0 ? nowNanos : lastSuccessNanos;
    steadySinceNanos = Math.max(steadySinceNanos, nowNanos);
  }

  /**
   * Returns the longest time without a successful response since the last {@link
   * #startMeasurement}, including a gap that has not ended yet.
   */
  public synchronized Duration largestGap(long nowNanos) {
    return Duration.ofNanos(Math.max(largestGapNanos, nowNanos - lastSuccessNanos));
  }

  /**
   * Returns the time since the end of the largest completed gap after the last {@link
   * #startMeasurement}.
   */
  public synchronized Duration timeSinceLargestGap(long nowNanos) {
    return Duration.ofNanos(nowNanos - largestGapEndNanos);
  }

  /**
   * Returns how long responses have arrived without a noticeable pause, at most since the last
   * {@link #startMeasurement}. Returns zero during an outage.
   */
  public synchronized Duration steadyFor(long nowNanos) {
    return successCount == 0 || nowNanos - lastSuccessNanos > MAX_STEADY_GAP_NANOS
        ? Duration.ZERO
        : Duration.ofNanos(nowNanos - steadySinceNanos);
  }

  /**
   * The longest pause between responses that is not treated as an outage. It exceeds any pause
   * between two requests of a healthy client on a busy machine.
   */
  private static final long MAX_STEADY_GAP_NANOS = 100_000_000;
}
