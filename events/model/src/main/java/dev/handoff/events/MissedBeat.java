package dev.handoff.events;

import java.time.Duration;

/**
 * A watcher's report that a peer's beats have stopped. It is only evidence: the controller checks
 * for itself.
 *
 * @param node the peer
 * @param boot and {@code sequence}: the last beat that was seen
 * @param silentFor how long that has been so on the watcher's monotonic clock, from zero to {@link
 *     #MAX_SILENCE}
 */
public record MissedBeat(String node, String boot, long sequence, Duration silentFor) {

  /** A longer reported silence is clipped to this. */
  public static final Duration MAX_SILENCE = Duration.ofDays(366);

  public MissedBeat {
    if (silentFor.isNegative()) {
      silentFor = Duration.ZERO;
    } else if (silentFor.compareTo(MAX_SILENCE) > 0) {
      silentFor = MAX_SILENCE;
    }
  }
}
