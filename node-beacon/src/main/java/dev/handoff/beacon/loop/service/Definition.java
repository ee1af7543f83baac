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
  private @Nullable Service successor;

  Definition(Service current) {
    this.current = current;
  }

  Service current() {
    return current;
  }

  /** Returns the definition of the newest plan. */
  Service newest() {
    return successor == null ? current : successor;
  }

  boolean hasSuccessor() {
    return successor != null;
  }

  /** Applies a definition at once, and discards one that waits. */
  void replace(Service next) {
    current = next;
    successor = null;
  }

  /** Keeps a definition until {@link #applySuccessor}. */
  void replaceOnceStopped(Service next) {
    successor = next;
  }

  /** Applies the definition that waits, and returns whether there was one. */
  boolean applySuccessor() {
    if (successor == null) {
      return false;
    }
    replace(successor);
    return true;
  }
}
