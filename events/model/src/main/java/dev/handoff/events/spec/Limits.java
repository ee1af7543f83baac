package dev.handoff.events.spec;

import java.time.Duration;

/**
 * The limits against flapping. After {@code maxMoves} automatic moves within {@code window}, a
 * group is at the move limit: it still fails over, but does not move to a node that is merely
 * better.
 *
 * @param window is also the first pause after a failed start
 * @param failbackDelay how long a node must have been ready before a group that serves moves there
 *     unasked, or a route leaves its gateway for it. It is keepalived's {@code preempt_delay}
 */
public record Limits(int maxMoves, Duration window, Duration failbackDelay) {

  public static final Limits DEFAULT = new Limits(3, Duration.ofHours(1), Duration.ofMinutes(1));
}
