package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node whose heartbeats report {@linkplain SelfFencingState self-fencing}.
 *
 * <p>After an outage of the store, every node reports self-fencing and recovers by itself within
 * {@code heartbeat.timeout}. If a node reports self-fencing for longer, it can write to the store
 * but gets no replies in time, and will not serve. The duration is measured on the node's own
 * monotonic clock.
 *
 * @param since the node's uptime in the first heartbeat with self-fencing that the controller has
 *     seen
 * @param lasts whether self-fencing has lasted longer than a normal recovery takes
 */
public record SelfFenced(Duration since, boolean lasts) {

  /**
   * Returns the self-fencing state after a heartbeat, or null if the node is not self-fenced.
   *
   * @param before the state after the previous heartbeat of the same boot, or null if the node was
   *     not self-fenced then
   */
  public static @Nullable SelfFenced afterBeat(
      @Nullable SelfFenced before, Beat beat, BeatSpec timing) {
    if (!beat.beacon().isSelfFenced()) {
      return null;
    }
    Duration since = before == null ? beat.uptime() : before.since;
    Duration recovery = timing.timeout().plus(timing.interval());
    return new SelfFenced(since, beat.uptime().minus(since).compareTo(recovery) >= 0);
  }
}
