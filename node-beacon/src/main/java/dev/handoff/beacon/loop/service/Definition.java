package dev.handoff.beacon.loop.service;

import dev.handoff.events.spec.Service;
import org.jspecify.annotations.Nullable;

/**
 * The definition under which a service runs, and the one that waits to replace it.
 *
 * <p>A plan changes the unit of a running service. A stop under the new definition would miss the
 * old unit, which would then run for ever. So the new one applies only once the service is down.
 */
final class Definition {

  private Service current;
  private @Nullable Service pending;

  Definition(Service current) {
    this.current = current;
  }

  Service current() {
    return current;
  }

  /** Returns the definition of the newest plan. */
  Service newest() {
    return pending == null ? current : pending;
  }

  boolean hasPending() {
    return pending != null;
  }

  /** Applies a definition at once, and discards one that waits. */
  void replace(Service newDefinition) {
    current = newDefinition;
    pending = null;
  }

  /** Keeps a definition until {@link #applyPending}. */
  void replaceOnceStopped(Service newDefinition) {
    pending = newDefinition;
  }

  /** Applies the definition that waits, and returns whether there was one. */
  boolean applyPending() {
    if (pending == null) {
      return false;
    }
    replace(pending);
    return true;
  }
}
