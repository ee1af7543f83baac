package dev.handoff.events.spec;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat settings of a cluster.
 *
 * @param interval the time between two regular heartbeats, at least 100 ms
 * @param timeout the time without a heartbeat after which a node is considered lost, at least two
 *     intervals
 * @param link the settings of the peer link, or null if the beacons communicate only through the
 *     store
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
   * Returns the extra time, beyond one interval, that a node may wait between heartbeats while the
   * peer link is healthy, or zero if there is no peer link. With a healthy link, the interval is
   * stretched fivefold, but not beyond 10 s.
   */
  public Duration quietDelay() {
    Duration maxDelay = MAX_QUIET_INTERVAL.minus(interval);
    return link == null || maxDelay.isNegative()
        ? Duration.ZERO
        : Collections.min(List.of(interval.multipliedBy(4), maxDelay));
  }

  /**
   * Returns the time that a node is allowed for carrying out an order and reporting the result. It
   * is the sum of the work itself, one heartbeat interval to fetch the order, one interval to
   * report, and two seconds for the store calls.
   */
  public Duration timeToReport(Duration workDuration) {
    return workDuration.plus(interval.multipliedBy(2)).plusSeconds(2);
  }
}
