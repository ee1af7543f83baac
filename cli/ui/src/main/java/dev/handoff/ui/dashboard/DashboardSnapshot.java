package dev.handoff.ui.dashboard;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one poll.
 *
 * @param number counts polls
 * @param at time of the poll on the local clock
 * @param state the newest state; null if there is none yet
 * @param stateNumber the poll that read it; zero if none
 * @param beatTraces the beats of each node
 * @param error why this poll failed; null on success
 * @param pollInterval delay until the next poll
 */
record DashboardSnapshot(
    long number,
    Instant at,
    @Nullable DashboardState state,
    long stateNumber,
    List<BeatTrace> beatTraces,
    @Nullable String error,
    Duration pollInterval) {

  DashboardSnapshot {
    beatTraces = List.copyOf(beatTraces);
  }

  /** Returns the initial snapshot. */
  static DashboardSnapshot initial(Instant at) {
    return new DashboardSnapshot(0, at, null, 0, List.of(), null, Duration.ZERO);
  }
}
