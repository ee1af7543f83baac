package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.time.Nanos;
import java.time.Duration;

/**
 * Exponential restart backoff. The first restart is immediate. Then the delay doubles from {@link
 * #FIRST_DELAY} up to {@link #MAX_DELAY}. The doubling begins anew after the service has run for
 * {@link #USEFUL_RUN_TIME}.
 *
 * <p>A process that is still alive may have to wait longer: see {@link #earliestLiveRestartNanos}.
 * Only a run of {@link #STABLE_RUN_TIME} cancels that wait.
 */
public final class RestartBackoff {

  static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  static final Duration MAX_DELAY = Duration.ofSeconds(30);

  /**
   * The length of a run that has served clients, so that the next restart is worth making at once.
   * Otherwise a proxy that a request crashes every half minute would be down for half of the time.
   */
  static final Duration USEFUL_RUN_TIME = Duration.ofSeconds(10);

  public static final Duration STABLE_RUN_TIME = Duration.ofSeconds(60);

  /**
   * The delay before a process that is alive but still unhealthy after a restart is restarted
   * again. A hung service may be down for this long, so the value must stay well below the five
   * minutes within which Handoff guarantees recovery.
   */
  static final Duration LIVE_PROCESS_RESTART_DELAY = Duration.ofMinutes(3);

  private int consecutiveFailures;
  private long earliestRestartNanos;
  private long earliestLiveRestartNanos;

  /**
   * Records that the service's process was restarted after a failure, which starts the {@link
   * #LIVE_PROCESS_RESTART_DELAY}. Call this method only for a process whose exit the beacon would
   * notice.
   */
  void onProcessRestarted(long nowNanos) {
    earliestLiveRestartNanos = Nanos.after(nowNanos, LIVE_PROCESS_RESTART_DELAY);
  }

  /**
   * Cancels the longer restart delay for a live process, because the process has exited and a
   * restart can no longer interrupt any client.
   */
  void onProcessExited() {
    earliestLiveRestartNanos = 0;
  }

  /**
   * Records a failure, and computes the time of the next restart.
   *
   * @param ranForNanos how long the service had been running, in nanoseconds, or zero if it never
   *     came up
   */
  void recordFailure(long nowNanos, long ranForNanos) {
    if (ranForNanos >= Nanos.of(STABLE_RUN_TIME)) {
      reset();
    } else if (ranForNanos >= Nanos.of(USEFUL_RUN_TIME)) {
      consecutiveFailures = 0;
    }
    consecutiveFailures++;
    earliestRestartNanos = Nanos.after(nowNanos, backoffDelayNanos(consecutiveFailures));
  }

  /** Postpones the next restart until at least the given duration from now. */
  void postponeRestart(long nowNanos, Duration minDelay) {
    earliestRestartNanos = Math.max(earliestRestartNanos, Nanos.after(nowNanos, minDelay));
  }

  /** Resets the backoff after a cleanup or a deliberate stop. */
  void reset() {
    consecutiveFailures = 0;
    earliestRestartNanos = 0;
    earliestLiveRestartNanos = 0;
  }

  /** Returns the earliest time at which the service may be restarted. */
  long earliestRestartNanos() {
    return earliestRestartNanos;
  }

  /**
   * Returns the earliest time to restart a process that is alive, but still unhealthy after its
   * last restart.
   *
   * <p>This delay is longer because the beacon cannot distinguish an overloaded server from a hung
   * one. For example, nginx at its connection limit rejects the monitor's request, and each restart
   * would break all downloads.
   */
  long earliestLiveRestartNanos() {
    return Math.max(earliestRestartNanos, earliestLiveRestartNanos);
  }

  private static long backoffDelayNanos(int failureCount) {
    if (failureCount <= 1) {
      return 0;
    }
    // Cap the shift at 10 to avoid an overflow. Ten doublings already exceed the maximum delay.
    long doubledNanos = Nanos.of(FIRST_DELAY) << Math.min(failureCount - 2, 10);
    return Math.min(doubledNanos, Nanos.of(MAX_DELAY));
  }
}
