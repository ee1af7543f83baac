package dev.handoff.beacon.loop.time;

import java.time.Duration;

/**
 * Arithmetic on the loop's time: nanoseconds of monotonic machine uptime. Nothing overflows: {@link
 * #NEVER} is later than every other moment, and stays so.
 */
public final class Nanos {

  public static final long NEVER = Long.MAX_VALUE;

  private Nanos() {}

  /** Converts a duration. More than 292 years counts as infinite. */
  public static long of(Duration duration) {
    try {
      return duration.toNanos();
    } catch (ArithmeticException e) {
      return duration.isNegative() ? 0 : NEVER;
    }
  }

  /** Adds {@code delayNanos} to {@code momentNanos}. Both must be zero or more. */
  public static long after(long momentNanos, long delayNanos) {
    long sumNanos = momentNanos + delayNanos;
    return sumNanos < 0 ? NEVER : sumNanos;
  }

  public static long after(long momentNanos, Duration delay) {
    return after(momentNanos, of(delay));
  }
}
