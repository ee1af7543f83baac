package dev.handoff.events;

import dev.handoff.events.text.PlainText;
import java.time.Duration;

/**
 * A node's report that a peer's heartbeats have stopped. The controller verifies the report before
 * it acts.
 *
 * @param node the name of the peer
 * @param boot the boot id in the peer's last observed heartbeat
 * @param sequence the sequence number of the peer's last observed heartbeat
 * @param unreachableFor the time without a new heartbeat, on the reporting node's monotonic clock,
 *     from zero to {@link #MAX_SILENCE}
 */
public record MissedBeat(String node, String boot, long sequence, Duration unreachableFor) {

  /** The upper limit of {@link #unreachableFor}. Longer durations are clamped to this value. */
  public static final Duration MAX_SILENCE = Duration.ofDays(366);

  public MissedBeat {
    node = PlainText.line(node, Beat.MAX_LENGTH);
    boot = PlainText.line(boot, Beat.MAX_LENGTH);
    if (unreachableFor.isNegative()) {
      unreachableFor = Duration.ZERO;
    } else if (unreachableFor.compareTo(MAX_SILENCE) > 0) {
      unreachableFor = MAX_SILENCE;
    }
  }
}
