package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.time.Nanos;
import java.time.Duration;

/**
 * Exponential restart backoff. The first restart is immediate. Then the delay doubles from {@link
 * #FIRST_DELAY} up to {@link #MAX_DELAY}. It resets after the service has run for {@link #STABLE}.
 */
public final class RestartBackoff {

  static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  static final Duration MAX_DELAY = Duration.ofSeconds(30);
  public static final Duration STABLE = Duration.ofSeconds(60);

  private int inARow;
  private long notBeforeNanos;

  /**
   * Notes a failure.
   *
   * @param ranForNanos how long the service had run, in nanoseconds; zero if it never did
   */
  void failed(long nowNanos, long ranForNanos) {
    inARow = ranForNanos >= Nanos.of(STABLE) ? 1 : inARow + 1;
    notBeforeNanos = Nanos.after(nowNanos, delayNanos(inARow));
  }

  /** Delays the next attempt by at least this time. */
  void delay(long nowNanos, Duration time) {
    notBeforeNanos = Math.max(notBeforeNanos, Nanos.after(nowNanos, time));
  }

  /** Resets the backoff after a cleanup or a deliberate stop. */
  void reset() {
    inARow = 0;
    notBeforeNanos = 0;
  }

  /** Returns the earliest time for the next attempt. */
  long notBeforeNanos() {
    return notBeforeNanos;
  }

  private static long delayNanos(int failures) {
    if (failures <= 1) {
      return 0;
    }
    // A shift of 10 already exceeds the maximum delay.
    long doubledNanos = Nanos.of(FIRST_DELAY) << Math.min(failures - 2, 10);
    return Math.min(doubledNanos, Nanos.of(MAX_DELAY));
  }
}
