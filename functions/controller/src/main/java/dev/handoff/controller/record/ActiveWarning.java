package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A warning whose condition holds.
 *
 * @param since when an evaluation first saw the condition
 * @param raised when it was last alerted; null: not yet
 * @param occurrences the most recent times that it happened, for a condition that is a series of
 *     events
 */
public record ActiveWarning(
    Warning warning, Instant since, @Nullable Instant raised, List<Instant> occurrences) {
  public ActiveWarning {
    occurrences = List.copyOf(occurrences);
  }
}
