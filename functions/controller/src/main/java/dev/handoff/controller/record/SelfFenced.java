package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A node whose beats report {@linkplain SelfFencingState self-fencing}.
 *
 * <p>After an outage of the store every node reports it, and recovers by itself within {@code
 * heartbeat.timeout}. If beats go on saying so for longer, the node can write to the store but gets
 * no replies in time, and will not serve. The time is measured on the node's own monotonic clock.
 *
 * @param since the uptime in the first such beat that the controller has seen
 * @param lasts whether it has lasted for longer than a recovery takes
 */
public record SelfFenced(Duration since, boolean lasts) {

  /**
   * Returns the state after a beat; null: the node is not self-fenced.
   *
   * @param before the state after the previous beat of the same boot; null: not self-fenced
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
