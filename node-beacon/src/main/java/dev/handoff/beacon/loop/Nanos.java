package dev.handoff.beacon.loop;

import java.time.Duration;

/**
 * Arithmetic on the loop's time: nanoseconds of monotonic machine uptime. Nothing overflows: {@link
 * #NEVER} is later than every other moment, and stays so.
 */
final class Nanos {

  static final long NEVER = Long.MAX_VALUE;

  private Nanos() {}

  /** Converts a duration. More than 292 years counts as infinite. */
  static long of(Duration duration) {
    try {
      return duration.toNanos();
    } catch (ArithmeticException e) {
      return duration.isNegative() ? 0 : NEVER;
    }
  }

  /** Adds {@code delay} to {@code moment}. Both must be zero or more. */
  static long after(long moment, long delay) {
    long sum = moment + delay;
    return sum < 0 ? NEVER : sum;
  }

  static long after(long moment, Duration delay) {
    return after(moment, of(delay));
  }
}
