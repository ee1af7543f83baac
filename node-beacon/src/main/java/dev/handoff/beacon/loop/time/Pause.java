package dev.handoff.beacon.loop.time;

import java.time.Duration;

/**
 * A late wake-up, because the machine or the beacon was stopped, suspended or starved.
 *
 * @param atLeastNanos how late, in nanoseconds; zero or less if on time
 * @param atMostNanos time since the beacon last ran. The pause may have begun at any point in it
 */
public record Pause(long atLeastNanos, long atMostNanos) {

  /** Shorter delays only mean a busy machine. */
  static final Duration MIN_LENGTH = Duration.ofMillis(200);

  /** Returns whether the pause is significant for this timeout. */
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
