package dev.handoff.beacon.metrics;

import java.util.HashMap;
import java.util.Map;

/** Counts the starts and monitor runs of one service since the beacon started. */
final class ServiceCount {

  long starts;
  long restarts;

  /**
   * The service's failure count at its last start, or at this object's creation if the service has
   * not been started since. If the count is higher at the next start, that start is counted as a
   * restart.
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
