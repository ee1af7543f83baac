package dev.handoff.beacon.metrics;

import java.util.HashMap;
import java.util.Map;

/** Counts the starts and monitor runs of one service since the beacon started. */
final class ServiceCount {

  long starts;
  long restarts;

  /**
   * The service's failure counter at its last start, or at the beacon's start if it has not been
   * started since. A start with a higher counter is counted as a restart.
   */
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
