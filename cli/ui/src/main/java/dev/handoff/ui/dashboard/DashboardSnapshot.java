package dev.handoff.ui.dashboard;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one poll of the cluster.
 *
 * @param number the sequence number of this poll
 * @param at the time of the poll, on the local clock
 * @param state the most recently read state, or null if none has been read yet
 * @param stateNumber the number of the poll that read {@code state}, or 0 if there is no state yet
 * @param beatTraces the recent heartbeats of each node
 * @param error why this poll failed, or null if it succeeded
 * @param pollInterval the delay until the next poll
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

  /** Returns the empty snapshot that is used before the first poll. */
  static DashboardSnapshot initial(Instant at) {
    return new DashboardSnapshot(0, at, null, 0, List.of(), null, Duration.ZERO);
  }
}
