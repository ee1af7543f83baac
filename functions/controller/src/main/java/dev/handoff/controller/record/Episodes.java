package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the past occurrences (episodes) of a condition, each of which was too short to raise
 * a warning. An ongoing episode is an {@link ActiveWarning} instead.
 *
 * @param lasted the total duration of the episodes
 * @param delay the longest alert delay that applied to any of the episodes
 * @param ended when the last episode ended
 * @param raised when the last alert about the total duration was raised, or null if there has been
 *     none
 */
public record Episodes(
    Warning warning, Duration lasted, Duration delay, Instant ended, @Nullable Instant raised) {

  public Episodes withLasted(Duration total) {
    return new Episodes(warning, total, delay, ended, raised);
  }
}
