package dev.handoff.beacon.loop.time;

import java.time.Duration;

/**
 * A period in which the beacon did not run, because the machine or the process was stopped,
 * suspended or starved of CPU. It is detected from a late wake-up, so only bounds of its length are
 * known.
 *
 * @param atLeastNanos how late the wake-up was, in nanoseconds, or zero or less if it was on time
 * @param atMostNanos the time since the beacon last ran, because the pause may have started at any
 *     point since then
 */
public record Pause(long atLeastNanos, long atMostNanos) {

  /**
   * The delay of a wake-up above which the beacon is considered to have been paused. Shorter delays
   * are normal on a busy machine.
   */
  static final Duration MIN_LENGTH = Duration.ofMillis(200);

  /** Returns whether the pause is long enough that the given timeout should be extended. */
  public boolean isSignificantFor(Duration timeout) {
    return atLeastNanos > Math.min(Nanos.of(MIN_LENGTH), Nanos.of(timeout) / 4);
  }

  /**
   * Returns whether the pause may have made this timeout expire in another program, whose clock
   * kept running.
   */
  public boolean mayHaveExhausted(Duration timeout) {
    return atLeastNanos > Nanos.of(timeout) / 4;
  }
}
