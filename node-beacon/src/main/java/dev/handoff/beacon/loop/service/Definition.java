package dev.handoff.beacon.loop.service;

import dev.handoff.events.spec.Service;
import org.jspecify.annotations.Nullable;

/**
 * The definition with which a service currently runs, and any pending definition that will replace
 * it.
 *
 * <p>A pending definition applies only once the service is down. For example, if a plan changes the
 * unit of a running service, a stop with the new definition would miss the old unit and leave it
 * running forever.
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

  /** Returns the service's definition in the newest plan, even if it does not apply yet. */
  Service newest() {
    return pending == null ? current : pending;
  }

  boolean hasPending() {
    return pending != null;
  }

  /** Applies a definition immediately, and discards any pending definition. */
  void replace(Service newDefinition) {
    current = newDefinition;
    pending = null;
  }

  /**
   * Stores a definition as pending, until {@link #applyPending} applies it after the service has
   * stopped.
   */
  void replaceOnceStopped(Service newDefinition) {
    pending = newDefinition;
  }

  /** Applies the pending definition, and returns whether there was one. */
  boolean applyPending() {
    if (pending == null) {
      return false;
    }
    replace(pending);
    return true;
  }
}
