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
 * @param scene the newest state; null if there is none yet
 * @param sceneNumber the poll that read it; zero if none
 * @param strips the beats of each node
 * @param trouble why this poll failed; null on success
 * @param pace delay until the next poll
 */
record DashboardSnapshot(
    long number,
    Instant at,
    @Nullable DashboardState scene,
    long sceneNumber,
    List<BeatTrace> strips,
    @Nullable String trouble,
    Duration pace) {

  DashboardSnapshot {
    strips = List.copyOf(strips);
  }

  /** Returns the initial snapshot. */
  static DashboardSnapshot none(Instant at) {
    return new DashboardSnapshot(0, at, null, 0, List.of(), null, Duration.ZERO);
  }
}
