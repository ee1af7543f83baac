package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.time.Nanos;
import java.time.Duration;

/**
 * Exponential restart backoff. The first restart is immediate. Then the delay doubles from {@link
 * #FIRST_DELAY} up to {@link #MAX_DELAY}. It resets after the service has run for {@link #STABLE}.
 *
 * <p>A process that is still alive may have to wait longer: see {@link #liveNotBeforeNanos}.
 */
public final class RestartBackoff {

  static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  static final Duration MAX_DELAY = Duration.ofSeconds(30);
  public static final Duration STABLE = Duration.ofSeconds(60);

  /** A hang may last this long, so it must leave room within the five minutes of "Heals". */
  static final Duration LIVE_DELAY = Duration.ofMinutes(3);

  private int inARow;
  private long notBeforeNanos;
  private long liveNotBeforeNanos;

  /** Notes that a process, whose exit the beacon would notice, was started after a failure. */
  void processRestarted(long nowNanos) {
    liveNotBeforeNanos = Nanos.after(nowNanos, LIVE_DELAY);
  }

  /** Notes that the process is gone, so that a restart can interrupt no client. */
  void processExited() {
    liveNotBeforeNanos = 0;
  }

  /**
   * Notes a failure.
   *
   * @param ranForNanos how long the service had run, in nanoseconds; zero if it never did
   */
  void failed(long nowNanos, long ranForNanos) {
    if (ranForNanos >= Nanos.of(STABLE)) {
      reset();
    }
    inARow++;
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
    liveNotBeforeNanos = 0;
  }

  /** Returns the earliest time for the next attempt. */
  long notBeforeNanos() {
    return notBeforeNanos;
  }

  /**
   * Returns the earliest time to restart a live process whose last restart has not helped. For
   * example, nginx is at its connection limit and turns the monitor away. Each restart would break
   * all downloads, and nothing on the machine tells such a server from one that hangs.
   */
  long liveNotBeforeNanos() {
    return Math.max(notBeforeNanos, liveNotBeforeNanos);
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
