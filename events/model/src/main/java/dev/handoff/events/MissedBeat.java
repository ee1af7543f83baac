package dev.handoff.events;

import dev.handoff.events.text.PlainText;
import java.time.Duration;

/**
 * A watcher's report that a peer's beats have stopped. It is only evidence: the controller checks
 * for itself.
 *
 * @param node the peer
 * @param boot and {@code sequence}: the last beat that was seen
 * @param unreachableFor how long that has been so on the watcher's monotonic clock, from zero to
 *     {@link #MAX_SILENCE}
 */
public record MissedBeat(String node, String boot, long sequence, Duration unreachableFor) {

  /** A longer reported silence is clipped to this. */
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
