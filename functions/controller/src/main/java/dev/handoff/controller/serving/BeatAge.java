package dev.handoff.controller.serving;

import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import java.time.Instant;

/**
 * The age of a node's latest heartbeat. The node's clock may be wrong, so the age is estimated in
 * two ways. The first estimate uses the heartbeat's timestamp. The second uses the time when the
 * controller last recorded a heartbeat, plus one interval for each heartbeat since then.
 *
 * @param reported the age according to the timestamp, which is negative if the node's clock is
 *     ahead. It is increased if the record proves that the heartbeat is older
 * @param lowerBound the smaller of the two estimates
 * @param overdue whether the heartbeat may be too old to show the node's current state
 */
record BeatAge(Duration reported, Duration lowerBound, boolean overdue) {

  /**
   * The maximum number of heartbeats that the age estimate infers from sequence numbers. The limit
   * prevents an overflow, because a node can write any sequence number.
   */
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
    // An unreachable node's heartbeat is at least one heartbeat timeout old. Do not assume this
    // minimum with the peer link, which can declare a node unreachable much sooner.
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
