package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.time.Nanos;
import java.time.Duration;

/**
 * Schedules the failing checks of a service that the beacon verifies without having started it. The
 * pauses double up to the monitor's own interval, and one check runs just before the start timeout.
 * For example, with a timeout and an interval of 60 s, checks run after 0, 2, 6, 14, 30 and 58 s.
 *
 * <p>With the interval alone, one failed check could decide the verification, and after a boot the
 * group would wait for a whole interval.
 *
 * @param startNanos when the verification began
 */
record CheckBackoff(long startNanos, Duration startTimeout) {

  /** The first pause, and the time that is left for the last check. */
  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(2);

  /** Returns when to repeat a check that has failed, given the time at which it began. */
  long nextRunNanos(long lastRunNanos, Duration interval) {
    long pauseNanos = lastRunNanos - startNanos + Nanos.of(SHORTEST_PAUSE);
    long nextNanos = Nanos.after(lastRunNanos, Math.min(Nanos.of(interval), pauseNanos));
    long lastChanceNanos = Nanos.after(startNanos, startTimeout) - Nanos.of(SHORTEST_PAUSE);
    return lastRunNanos < lastChanceNanos ? Math.min(nextNanos, lastChanceNanos) : nextNanos;
  }
}
