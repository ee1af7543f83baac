package dev.handoff.controller.port;

import java.time.Duration;

/**
 * How long an attempt to call the cloud may take. The limit is short, so that a dead connection
 * costs little. But clouds are slow just when nodes fail, and an answer that always comes a second
 * too late would be no answer at all. So once an attempt has used up the short limit, the following
 * ones get {@link #LONGEST}, until the cloud has been quick for two minutes.
 *
 * <p>One instance serves all evaluations of a process. Times are nanoseconds of one monotonic
 * clock. The class is thread-safe.
 */
public final class AttemptTimeout {

  /** The limit while the cloud is slow. */
  public static final Duration LONGEST = Duration.ofSeconds(10);

  /** This spans two runs of the schedule, which may be the only caller. */
  private static final Duration EXTENSION_PERIOD = Duration.ofMinutes(2);

  private final Duration normalTimeout;
  private boolean wasSlow;
  private long lastSlowAttemptNanos;

  /** Begins with the usual limit, which is at most {@link #LONGEST}. */
  public AttemptTimeout(Duration normalTimeout) {
    this.normalTimeout = normalTimeout;
  }

  /** Returns the limit of an attempt that begins now. */
  public Duration timeoutAt(long nowNanos) {
    return isExtended(nowNanos) ? LONGEST : normalTimeout;
  }

  /** Returns whether the cloud counts as slow. A restored snapshot may have set the clock back. */
  public synchronized boolean isExtended(long nowNanos) {
    return wasSlow && Math.abs(nowNanos - lastSlowAttemptNanos) < EXTENSION_PERIOD.toNanos();
  }

  /**
   * Notes the end of an attempt, with or without an answer.
   *
   * @return whether it took as long as the usual limit
   */
  public synchronized boolean recordAttempt(long startNanos, long nowNanos) {
    boolean isSlow = nowNanos - startNanos >= normalTimeout.toNanos();
    if (isSlow) {
      wasSlow = true;
      lastSlowAttemptNanos = nowNanos;
    }
    return isSlow;
  }

  /**
   * Returns for how long the calls of a move may take effect; see {@link Addresses#lateBound}. A
   * move may begin with a read, and that takes longer while the cloud is slow.
   *
   * @param normalBound the bound under the usual limit
   */
  public Duration lateBound(Duration normalBound, long nowNanos) {
    return normalBound.plus(timeoutAt(nowNanos)).minus(normalTimeout);
  }
}
