package dev.handoff.beacon.metrics;

import java.util.HashMap;
import java.util.Map;

/** Starts and monitor runs of one service since the beacon started. */
final class ServiceCount {

  long starts;
  long restarts;

  /** The failure counter at the last start, or when the beacon started. */
  long failuresBefore;

  final Map<MonitorLabels, RunCount> monitors = new HashMap<>();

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
}
