package dev.handoff.beacon.metrics;

import dev.handoff.beacon.loop.message.TaskResult;

/** Counts the runs of one monitor, backup check or outside check, by result. */
final class RunCount {
  long ok;
  long failed;
  long unknown;

  /** How long the newest run took. */
  long lastDurationNanos;

  void recordRun(TaskResult outcome, long durationNanos) {
    switch (outcome) {
      case TaskResult.Ok _ -> ok++;
      case TaskResult.Failed _ -> failed++;
      case TaskResult.Unknown _ -> unknown++;
    }
    lastDurationNanos = durationNanos;
  }
}
