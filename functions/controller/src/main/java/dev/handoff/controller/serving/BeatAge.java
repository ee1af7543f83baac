package dev.handoff.controller.serving;

import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import java.time.Instant;

/**
 * How old a node's newest beat is. The node's clock may be wrong, so there is a second estimate:
 * the time when the controller last noted a beat, plus one interval for each beat since.
 *
 * @param reported by the node's clock; negative if that clock is ahead
 * @param certain the age that both estimates reach
 * @param overdue whether the beat may be too old to describe the node
 */
record BeatAge(Duration reported, Duration certain, boolean overdue) {

  /** A node may write any sequence number; this bound prevents an overflow. */
  private static final long MAX_COUNTED_BEATS = 1_000_000;

  static BeatAge of(Beat beat, NodeRecord node, BeatSpec spec, Instant now) {
    Duration reported = Duration.between(beat.sent(), now);
    Duration certain = reported;
    boolean unreachable = node.hasSeen(beat) && node.presence() == NodeRecord.Presence.UNREACHABLE;
    LastBeat noted = node.lastBeat();
    if (noted != null && noted.boot().equals(beat.boot())) {
      long later = Math.clamp(beat.sequence() - noted.sequence(), 0, MAX_COUNTED_BEATS);
      Duration counted =
          Duration.between(noted.since(), now)
              .minus(spec.interval().plus(spec.quietDelay()).multipliedBy(later));
      if (later == 0) {
        reported = longer(reported, counted);
      }
      certain = counted.compareTo(reported) < 0 ? counted : reported;
    }
    // With the link a node can be declared lost long before the beat timeout.
    Duration measured = beat.link() == null ? spec.timeout() : Duration.ZERO;
    return unreachable
        ? new BeatAge(longer(reported, measured), longer(certain, measured), true)
        : new BeatAge(
            reported,
            certain,
            reported.abs().compareTo(spec.timeout().plus(beat.quietDelay(spec))) >= 0);
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
