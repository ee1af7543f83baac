package dev.handoff.events;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The sum of one or more outages of a group.
 *
 * @param since the start of the first outage
 * @param until the end of the last outage
 * @param total the time in which the group was down, without the time between the outages
 */
public record Downtime(int outages, Instant since, Instant until, Duration total) {

  /** Returns the sum of the earlier outages, if there were any, and of one more. */
  public static Downtime sum(@Nullable Downtime earlier, ClusterEvent.OutageEnded outage) {
    return earlier == null
        ? new Downtime(1, outage.since(), outage.until(), outage.lasted())
        : new Downtime(
            earlier.outages + 1,
            earlier.since,
            outage.until(),
            earlier.total.plus(outage.lasted()));
  }
}
