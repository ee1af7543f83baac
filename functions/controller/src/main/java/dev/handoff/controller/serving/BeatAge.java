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
 * @param lowerBound the age that both estimates reach
 * @param overdue whether the beat may be too old to describe the node
 */
record BeatAge(Duration reported, Duration lowerBound, boolean overdue) {

  /** A node may write any sequence number; this bound prevents an overflow. */
  private static final long MAX_COUNTED_BEATS = 1_000_000;

  static BeatAge of(Beat beat, NodeRecord node, BeatSpec spec, Instant now) {
    Duration reported = Duration.between(beat.sent(), now);
    Duration lowerBound = reported;
    boolean unreachable = node.hasSeen(beat) && node.presence() == NodeRecord.Presence.UNREACHABLE;
    LastBeat recorded = node.lastBeat();
    if (recorded != null && recorded.boot().equals(beat.boot())) {
      long beatsSinceRecorded =
          Math.clamp(beat.sequence() - recorded.sequence(), 0, MAX_COUNTED_BEATS);
      Duration ageBySequence =
          Duration.between(recorded.since(), now)
              .minus(spec.interval().plus(spec.quietDelay()).multipliedBy(beatsSinceRecorded));
      if (beatsSinceRecorded == 0) {
        reported = max(reported, ageBySequence);
      }
      lowerBound = ageBySequence.compareTo(reported) < 0 ? ageBySequence : reported;
    }
    // With the link a node can be declared lost long before the beat timeout.
    Duration minAgeIfUnreachable = beat.link() == null ? spec.timeout() : Duration.ZERO;
    return unreachable
        ? new BeatAge(
            max(reported, minAgeIfUnreachable), max(lowerBound, minAgeIfUnreachable), true)
        : new BeatAge(
            reported,
            lowerBound,
            reported.abs().compareTo(spec.timeout().plus(beat.quietDelay(spec))) >= 0);
  }

  private static Duration max(Duration first, Duration second) {
    return first.compareTo(second) > 0 ? first : second;
  }
}
