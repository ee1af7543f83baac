package dev.handoff.beacon.metrics;

import dev.handoff.beacon.loop.message.TaskResult;
import java.util.Map;
import java.util.TreeMap;

/** Starts and monitor runs of one service since the beacon started. */
final class ServiceCount {

  long starts;
  long restarts;

  /** The failure counter at the last start, or when the beacon started. */
  long failuresBefore;

  /** Keyed by 1-based position in the spec. */
  final Map<Integer, MonitorCount> monitors = new TreeMap<>();

  ServiceCount(long failuresBefore) {
    this.failuresBefore = failuresBefore;
  }

  void started(long failures) {
    starts++;
    if (failures > failuresBefore) {
      restarts++;
    }
    failuresBefore = failures;
  }

  /** The runs of one monitor. */
  static final class MonitorCount {
    final String check;
    long ok;
    long failed;
    long unknown;

    /** How long the newest run took, in nanoseconds. */
    long last;

    MonitorCount(String check) {
      this.check = check;
    }

    void ended(TaskResult outcome, long tookNanos) {
      switch (outcome) {
        case TaskResult.Ok _ -> ok++;
        case TaskResult.Failed _ -> failed++;
        case TaskResult.Unknown _ -> unknown++;
      }
      last = tookNanos;
    }
  }
}
