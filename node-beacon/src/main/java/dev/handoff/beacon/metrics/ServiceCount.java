package dev.handoff.beacon.metrics;

import java.util.HashMap;
import java.util.Map;

/** Starts and monitor runs of one service since the beacon started. */
final class ServiceCount {

  long starts;
  long restarts;

  /** The failure counter at the last start, or when the beacon started. */
  long failuresAtLastStart;

  final Map<MonitorLabels, RunCount> monitors = new HashMap<>();

  ServiceCount(long failuresAtLastStart) {
    this.failuresAtLastStart = failuresAtLastStart;
  }

  void recordStart(long failures) {
    starts++;
    if (failures > failuresAtLastStart) {
      restarts++;
    }
    failuresAtLastStart = failures;
  }
}
