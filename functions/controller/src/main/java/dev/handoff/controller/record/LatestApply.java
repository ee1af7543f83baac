package dev.handoff.controller.record;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.text.PlainText;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The latest change of the spec. It is stored so that an alert about a subsequent failure can
 * mention the change.
 *
 * @param by the caller, or null if unknown
 * @param changes a one-line summary of at most 300 characters, which names the changed keys but not
 *     their values
 */
public record LatestApply(Instant at, @Nullable String by, String changes) {

  /**
   * Returns the spec change that an event reports, or null if the event is not a spec change of an
   * existing cluster.
   */
  static @Nullable LatestApply of(Instant at, ClusterEvent event) {
    return event instanceof ClusterEvent.SpecApplied applied && applied.created() == null
        ? new LatestApply(
            at, applied.by(), PlainText.line(String.join("; ", applied.changes()), 300))
        : null;
  }
}
