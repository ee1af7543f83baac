package dev.handoff.init.cost;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.LinkSpec;
import java.time.Duration;

/**
 * The calls that the nodes of an idle cluster make to the store in a month.
 *
 * @param nodes at least 1
 * @param interval the beat interval, positive
 * @param link whether the peer link is on and healthy
 */
record Traffic(int nodes, Duration interval, boolean link) {

  private static final int MAX_WATCHED_PEERS = 2;

  Traffic {
    if (nodes < 1 || !interval.isPositive()) {
      throw new IllegalArgumentException("the node count and the beat interval must be positive");
    }
  }

  Duration writeInterval() {
    var beat = new BeatSpec(interval, interval.multipliedBy(2), link ? LinkSpec.DEFAULT : null);
    return interval.plus(beat.quietDelay());
  }

  double writes() {
    return every(writeInterval());
  }

  double orderReads() {
    return every(interval);
  }

  double peerReads() {
    return link ? 0 : every(interval) * Math.min(MAX_WATCHED_PEERS, nodes - 1);
  }

  private double every(Duration period) {
    return nodes * (Cost.MONTH.toMillis() / (double) period.toMillis());
  }
}
