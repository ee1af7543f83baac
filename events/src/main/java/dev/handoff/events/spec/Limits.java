package dev.handoff.events.spec;

import java.time.Duration;

/**
 * The limit against flapping. After {@code maxMoves} automatic moves within {@code window}, a group
 * is parked: it still fails over, but does not move to a node that is merely better.
 */
public record Limits(int maxMoves, Duration window) {

  public static final Limits DEFAULT = new Limits(3, Duration.ofHours(1));
}
