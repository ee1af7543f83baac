package dev.handoff.events.spec;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How often nodes send beats, and how long they may send none.
 *
 * @param interval between two ordinary beats, at least 100 ms
 * @param timeout silence after which a node counts as lost, at least two intervals
 * @param link null: the beacons use only the store
 */
public record BeatSpec(Duration interval, Duration timeout, @Nullable LinkSpec link) {

  public static final BeatSpec DEFAULT =
      BeatSpec.withoutLink(Duration.ofSeconds(2), Duration.ofSeconds(8));

  private static final Duration MAX_QUIET_INTERVAL = Duration.ofSeconds(10);

  /** Returns the heartbeat timing of a cluster that has no peer link. */
  public static BeatSpec withoutLink(Duration interval, Duration timeout) {
    return new BeatSpec(interval, timeout, null);
  }

  /**
   * Returns how much later than usual a beat may come while the link is healthy. Such beats are
   * five intervals apart, but at most 10 s. Zero without a link.
   */
  public Duration quietDelay() {
    Duration maxDelay = MAX_QUIET_INTERVAL.minus(interval);
    return link == null || maxDelay.isNegative()
        ? Duration.ZERO
        : Collections.min(List.of(interval.multipliedBy(4), maxDelay));
  }

  /**
   * Returns the time that a node has from an order until its report: the work itself, one beat to
   * fetch the order, one to report, and two seconds for the calls.
   */
  public Duration timeToReport(Duration workDuration) {
    return workDuration.plus(interval.multipliedBy(2)).plusSeconds(2);
  }
}
