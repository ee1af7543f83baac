package dev.handoff.controller.record;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group whose routes belong to their NAT gateways. Handovers leave these routes
 * alone meanwhile.
 *
 * @param nextCallAt until then an earlier call may still take effect, so no other is made
 * @param healthySince since when the owner has served without a failure; null: it does not
 */
public record Fallback(State state, Instant nextCallAt, @Nullable Instant healthySince) {

  /** Whether the routes have reached the gateways. */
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
