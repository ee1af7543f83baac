package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The past episodes of a condition, each of which was too short for a warning. A present episode is
 * an {@link ActiveWarning}.
 *
 * @param lasted their total time
 * @param delay the longest delay that applied to one of them
 * @param ended when the last one ended
 * @param raised when their total was last alerted; null: not yet
 */
public record Episodes(
    Warning warning, Duration lasted, Duration delay, Instant ended, @Nullable Instant raised) {}
