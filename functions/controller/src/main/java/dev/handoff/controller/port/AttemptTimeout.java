package dev.handoff.controller.port;

import java.time.Duration;

/**
 * An adaptive timeout for one attempt to call the cloud. The timeout is normally short, so that a
 * dead connection wastes little time. But clouds are often slow just when nodes fail, and a fixed
 * short timeout could then fail every attempt. So after an attempt has reached the short timeout,
 * later attempts get {@link #LONGEST}, until no attempt has been slow for two minutes.
 *
 * <p>One instance serves all evaluations of a process. Times are nanoseconds of one monotonic
 * clock. The class is thread-safe.
 */
public final class AttemptTimeout {

  /** The timeout of an attempt while the cloud is slow. */
  public static final Duration LONGEST = Duration.ofSeconds(10);

  /**
   * How long the timeout stays extended after a slow attempt. The period covers two scheduled
   * evaluations, because they may be the only callers.
   */
  private static final Duration EXTENSION_PERIOD = Duration.ofMinutes(2);

  private final Duration normalTimeout;
  private boolean wasSlow;
  private long lastSlowAttemptNanos;

  /** Creates a timeout that starts at its normal value, which must not exceed {@link #LONGEST}. */
  public AttemptTimeout(Duration normalTimeout) {
    this.normalTimeout = normalTimeout;
  }

  /** Returns the timeout for an attempt that starts now. */
  public Duration timeoutAt(long nowNanos) {
    return isExtended(nowNanos) ? LONGEST : normalTimeout;
  }

  /**
   * Returns whether the timeout is extended because a recent attempt was slow. The check uses the
   * absolute time difference, because restoring the process from a snapshot may set the clock back.
   */
  public synchronized boolean isExtended(long nowNanos) {
    return wasSlow && Math.abs(nowNanos - lastSlowAttemptNanos) < EXTENSION_PERIOD.toNanos();
  }

  /**
   * Records the duration of a finished attempt, whether or not the cloud answered.
   *
   * @return whether the attempt took at least the normal timeout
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
   * Returns how long the calls of an address move may still take effect; see {@link
   * Addresses#lateBound}. The bound grows with the timeout, because a move may start with a read,
   * which takes longer while the cloud is slow.
   *
   * @param normalBound the bound that applies with the normal timeout
   */
  public Duration lateBound(Duration normalBound, long nowNanos) {
    return normalBound.plus(timeoutAt(nowNanos)).minus(normalTimeout);
  }
}
