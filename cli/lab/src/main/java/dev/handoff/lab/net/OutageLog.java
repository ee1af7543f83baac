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

  private long lastGood;
  private long steadySince;
  private long largest;
  private long largestEnd;
  private long answers;

  /**
   * Creates an empty log.
   *
   * @param now start of the client and of the first gap
   */
  public OutageLog(long now) {
    lastGood = now;
    steadySince = now;
  }

  /** Records a successful response. Ignores one that is reported out of order. */
  public synchronized void recordSuccess(long at) {
    if (at <= lastGood && answers > 0) {
      return;
    }
    long gap = at - lastGood;
    if (gap > largest) {
      largest = gap;
      largestEnd = at;
    }
    if (gap > STEADY_NANOS || answers == 0) {
      steadySince = at;
    }
    lastGood = at;
    answers++;
  }

  /**
   * Resets the steady time and all closed gaps before a fault. If there has been no response yet,
   * the open gap starts now.
   */
  public synchronized void mark(long now) {
    largest = 0;
    lastGood = answers == 0 ? now : lastGood;
    steadySince = Math.max(steadySince, now);
  }

  /** Returns the largest gap since the last {@link #mark}, including the open one. */
  public synchronized Duration largest(long now) {
    return Duration.ofNanos(Math.max(largest, now - lastGood));
  }

  /** Returns how long ago the largest closed gap since the last {@link #mark} has ended. */
  public synchronized Duration sinceLargest(long now) {
    return Duration.ofNanos(now - largestEnd);
  }

  /**
   * Returns how long responses have arrived without a noticeable pause, at most since the last
   * {@link #mark}. Returns zero in a gap.
   */
  public synchronized Duration steadyFor(long now) {
    return answers == 0 || now - lastGood > STEADY_NANOS
        ? Duration.ZERO
        : Duration.ofNanos(now - steadySince);
  }

  /** Longer than any pause between two requests of a healthy loop on a busy machine. */
  private static final long STEADY_NANOS = 100_000_000;
}
