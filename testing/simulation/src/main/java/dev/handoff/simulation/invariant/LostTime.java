package dev.handoff.simulation.invariant;

import java.time.Duration;

/**
 * The time that clients went without service, summed over their addresses. Each time after {@code
 * total} is a part of it.
 *
 * @param outages how many there were
 * @param withNode a node was there on which the services would have worked
 * @param unhindered such a node was also permitted and in contact, and the store, the functions and
 *     the cloud worked. Only Handoff's own timeouts and rules, and the start, took this time
 * @param withOwner Handoff had taken the service from an owner that could have gone on
 */
public record LostTime(
    long outages, Duration total, Duration withNode, Duration unhindered, Duration withOwner) {

  public static final LostTime NONE =
      new LostTime(0, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);

  /** Returns the sum of both. */
  public LostTime plus(LostTime other) {
    return new LostTime(
        outages + other.outages,
        total.plus(other.total),
        withNode.plus(other.withNode),
        unhindered.plus(other.unhindered),
        withOwner.plus(other.withOwner));
  }
}
