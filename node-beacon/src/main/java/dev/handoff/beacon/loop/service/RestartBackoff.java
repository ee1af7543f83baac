package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.time.Nanos;
import java.time.Duration;

/**
 * Exponential restart backoff. The first restart is immediate. Then the delay doubles from {@link
 * #FIRST_DELAY} up to {@link #MAX_DELAY}. It resets after the service has run for {@link
 * #STABLE_RUN_TIME}.
 *
 * <p>A process that is still alive may have to wait longer: see {@link #earliestLiveRestartNanos}.
 */
public final class RestartBackoff {

  static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  static final Duration MAX_DELAY = Duration.ofSeconds(30);
  public static final Duration STABLE_RUN_TIME = Duration.ofSeconds(60);

  /** A hang may last this long, so it must leave room within the five minutes of "Heals". */
  static final Duration LIVE_PROCESS_RESTART_DELAY = Duration.ofMinutes(3);

  private int consecutiveFailures;
  private long earliestRestartNanos;
  private long earliestLiveRestartNanos;

  /** Notes that a process, whose exit the beacon would notice, was started after a failure. */
  void onProcessRestarted(long nowNanos) {
    earliestLiveRestartNanos = Nanos.after(nowNanos, LIVE_PROCESS_RESTART_DELAY);
  }

  /** Notes that the process is gone, so that a restart can interrupt no client. */
  void onProcessExited() {
    earliestLiveRestartNanos = 0;
  }

  /**
   * Notes a failure.
   *
   * @param ranForNanos how long the service had run, in nanoseconds; zero if it never did
   */
  void recordFailure(long nowNanos, long ranForNanos) {
    if (ranForNanos >= Nanos.of(STABLE_RUN_TIME)) {
      reset();
    }
    consecutiveFailures++;
    earliestRestartNanos = Nanos.after(nowNanos, backoffDelayNanos(consecutiveFailures));
  }

  /** Delays the next attempt by at least this time. */
  void postponeRestart(long nowNanos, Duration minDelay) {
    earliestRestartNanos = Math.max(earliestRestartNanos, Nanos.after(nowNanos, minDelay));
  }

  /** Resets the backoff after a cleanup or a deliberate stop. */
  void reset() {
    consecutiveFailures = 0;
    earliestRestartNanos = 0;
    earliestLiveRestartNanos = 0;
  }

  /** Returns the earliest time for the next attempt. */
  long earliestRestartNanos() {
    return earliestRestartNanos;
  }

  /**
   * Returns the earliest time to restart a live process whose last restart has not helped. For
   * example, nginx is at its connection limit and turns the monitor away. Each restart would break
   * all downloads, and nothing on the machine tells such a server from one that hangs.
   */
  long earliestLiveRestartNanos() {
    return Math.max(earliestRestartNanos, earliestLiveRestartNanos);
  }

  private static long backoffDelayNanos(int failureCount) {
    if (failureCount <= 1) {
      return 0;
    }
    // A shift of 10 already exceeds the maximum delay.
    long doubledNanos = Nanos.of(FIRST_DELAY) << Math.min(failureCount - 2, 10);
    return Math.min(doubledNanos, Nanos.of(MAX_DELAY));
  }
}
