package dev.handoff.beacon.loop.time;

import java.time.Duration;

/**
 * Arithmetic on the loop's time, which is monotonic machine uptime in nanoseconds. Instead of
 * overflowing, results saturate at {@link #NEVER}, which is later than every other time.
 */
public final class Nanos {

  public static final long NEVER = Long.MAX_VALUE;

  private Nanos() {}

  /**
   * Returns a duration in nanoseconds, or {@link #NEVER} if it is too long for a {@code long}
   * (about 292 years).
   */
  public static long of(Duration duration) {
    try {
      return duration.toNanos();
    } catch (ArithmeticException e) {
      return duration.isNegative() ? 0 : NEVER;
    }
  }

  /**
   * Returns the sum of a time and a delay, or {@link #NEVER} if the sum overflows. Neither argument
   * may be negative.
   */
  public static long after(long momentNanos, long delayNanos) {
    long sumNanos = momentNanos + delayNanos;
    return sumNanos < 0 ? NEVER : sumNanos;
  }

  public static long after(long momentNanos, Duration delay) {
    return after(momentNanos, of(delay));
  }
}
