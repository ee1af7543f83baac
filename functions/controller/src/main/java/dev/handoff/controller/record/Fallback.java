package dev.handoff.controller.record;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group whose routes fall back to their NAT gateways. Handovers do not move these
 * routes during the fallback.
 *
 * @param nextCallAt the earliest time for the next call that changes the routes. Until then, the
 *     previous call may still take effect
 * @param healthySince the time since which the owner has served without a failure, or null if there
 *     is no healthy owner
 */
public record Fallback(State state, Instant nextCallAt, @Nullable Instant healthySince) {

  /** The progress of pointing the routes to their NAT gateways. */
  public enum State {
    MOVING,
    REFUSED,
    ARRIVED
  }

  public Fallback withState(State next) {
    return new Fallback(next, nextCallAt, healthySince);
  }

  public Fallback withNextCallAt(Instant time) {
    return new Fallback(state, time, healthySince);
  }

  public Fallback withHealthySince(@Nullable Instant time) {
    return new Fallback(state, nextCallAt, time);
  }
}
