package dev.handoff.events.spec;

import java.time.Duration;

/**
 * How often nodes send beats, and how long they may be silent.
 *
 * @param interval between two ordinary beats, at least 100 ms
 * @param timeout silence after which a node counts as lost, at least two intervals
 */
public record BeatSpec(Duration interval, Duration timeout) {

  public static final BeatSpec DEFAULT = new BeatSpec(Duration.ofSeconds(2), Duration.ofSeconds(8));

  /**
   * Returns the time that a node has from an order until its report: the work itself, one beat to
   * fetch the order, one to report, and two seconds for the calls.
   */
  public Duration timeToReport(Duration work) {
    return work.plus(interval.multipliedBy(2)).plusSeconds(2);
  }
}
