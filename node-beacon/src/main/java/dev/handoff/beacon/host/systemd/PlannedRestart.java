package dev.handoff.beacon.host.systemd;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a unit's failure from an intentional restart by an operator, needrestart or a
 * package script. The service's stop and start timeouts limit how long a restart may take.
 */
final class PlannedRestart {

  private final long watchedSinceNanos;
  private final BooleanSupplier isPackageManagerRunning;
  private @Nullable Long downSinceNanos;
  private boolean upgradingTriggeredUnit;

  /** The start time of each health check's latest successful run, in monotonic nanoseconds. */
  private final Map<Monitor.Check, Long> passedAtNanos = new HashMap<>();

  /**
   * Starts tracking a running unit.
   *
   * @param nowNanos the current time in monotonic nanoseconds, like all times in this class
   * @param isPackageManagerRunning returns whether a package manager is running
   */
  PlannedRestart(long nowNanos, BooleanSupplier isPackageManagerRunning) {
    this.watchedSinceNanos = nowNanos;
    this.isPackageManagerRunning = isPackageManagerRunning;
  }

  /**
   * Records the unit's current state, and returns whether an intentional restart is in progress,
   * during which health checks are expected to fail.
   *
   * @param crashed whether the unit has crashed, even if its current state no longer shows the
   *     crash
   */
  synchronized boolean updateAndDetectRestart(
      Service service, UnitProperties unit, boolean crashed, long nowNanos) {
    if (unit.isActive()) {
      downSinceNanos = null;
      upgradingTriggeredUnit = false;
      return !crashed
          && unit.activeSinceNanos() > watchedSinceNanos
          && nowNanos - unit.activeSinceNanos() < service.startTimeout().toNanos();
    }
    downSinceNanos = downSinceNanos == null ? nowNanos : downSinceNanos;
    boolean stoppedByPackageManager =
        !crashed
            && (upgradingTriggeredUnit || unit.property("Result").equals("success"))
            && isPackageManagerRunning.getAsBoolean();
    upgradingTriggeredUnit = stoppedByPackageManager && !unit.triggeredBy().isEmpty();
    return isWithinRestartTimeout(service, nowNanos)
        && (stoppedByPackageManager || (unit.hasJob() && !crashed));
  }

  /**
   * Returns whether failed starts of the unit should be ignored because a package upgrade is in
   * progress.
   *
   * <p>For example, a client can make {@code mariadb.socket} start MariaDB in the middle of its
   * upgrade. The package's next script interrupts that start, and systemd records a failure
   * although the service is not broken.
   */
  synchronized boolean shouldIgnoreFailedStarts(Service service, long nowNanos) {
    return upgradingTriggeredUnit && isWithinRestartTimeout(service, nowNanos);
  }

  /** Records that a health check that started at the given time has passed. */
  synchronized void recordPassedCheck(Monitor.Check check, long startNanos) {
    passedAtNanos.put(check, startNanos);
  }

  /**
   * Returns whether the health check has passed since the unit last became active, in which case
   * the restart no longer excuses failures of that check. A success against the old process is
   * ignored, even if that process was already stopping.
   */
  synchronized boolean hasPassedSinceRestart(Monitor.Check check, UnitProperties unit) {
    return unit.isActive()
        && passedAtNanos.getOrDefault(check, Long.MIN_VALUE) > unit.activeSinceNanos();
  }

  private boolean isWithinRestartTimeout(Service service, long nowNanos) {
    return downSinceNanos != null
        && nowNanos - downSinceNanos < service.stopTimeout().plus(service.startTimeout()).toNanos();
  }

  /**
   * Returns whether the unit was first observed down less than the stop timeout ago. This class
   * tracks the time itself, because systemd unloads a stopped unit together with its timestamps.
   */
  synchronized boolean hasJustStopped(Service service, long nowNanos) {
    return downSinceNanos != null && nowNanos - downSinceNanos < service.stopTimeout().toNanos();
  }
}
