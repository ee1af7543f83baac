package dev.handoff.events.spec;

import java.time.Duration;

/**
 * The limits against flapping. After {@code maxMoves} automatic moves within {@code window}, a
 * group is at the move limit: it does not move to a node that merely has a higher score, and fails
 * over only after a short wait for its owner.
 *
 * @param window the period in which moves are counted. It is also the initial backoff after a
 *     failed start
 * @param failbackDelay how long a node must have been ready before a working group moves to it
 *     automatically, or before a route returns to it from the fallback gateway. This corresponds to
 *     keepalived's {@code preempt_delay}
 */
public record Limits(int maxMoves, Duration window, Duration failbackDelay) {

  public static final Limits DEFAULT = new Limits(3, Duration.ofHours(1), Duration.ofMinutes(1));
}
