package dev.handoff.beacon.host.systemd;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a unit's failure from an intentional restart by an operator, needrestart or a
 * package script. Uses the beacon's stop and start timeouts.
 */
final class PlannedRestart {

  private final long watchedSinceNanos;
  private final BooleanSupplier isPackageManagerRunning;
  private @Nullable Long downSinceNanos;
  private boolean upgradingTriggeredUnit;

  /** When the latest passing run of each check began. */
  private final Map<Monitor.Check, Long> passedAtNanos = new HashMap<>();

  /**
   * Starts tracking a running unit.
   *
   * @param nowNanos monotonic nanoseconds, as all times here
   * @param isPackageManagerRunning whether a package manager runs
   */
  PlannedRestart(long nowNanos, BooleanSupplier isPackageManagerRunning) {
    this.watchedSinceNanos = nowNanos;
    this.isPackageManagerRunning = isPackageManagerRunning;
  }

  /**
   * Takes an observation, and returns whether a failed check is to be expected now.
   *
   * @param crashed whether a run has failed, although the unit's state may no longer show that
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
   * Returns whether a failed run says nothing about the service. A client makes {@code
   * mariadb.socket} start MariaDB in the middle of its upgrade, and the package's next script
   * interrupts that start. systemd takes this for a failure.
   */
  synchronized boolean shouldIgnoreFailedStarts(Service service, long nowNanos) {
    return upgradingTriggeredUnit && isWithinRestartTimeout(service, nowNanos);
  }

  /** Notes that a check which began at this time has passed. */
  synchronized void recordPassedCheck(Monitor.Check check, long startNanos) {
    passedAtNanos.put(check, startNanos);
  }

  /**
   * Returns whether a check has passed since the unit last became active. The restart is then over
   * for that check. A pass of the old process does not count, even while it stops.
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
   * Returns whether the unit was first observed down less than the stop timeout ago. systemd cannot
   * answer this, because it unloads a stopped unit together with its timestamps.
   */
  synchronized boolean hasJustStopped(Service service, long nowNanos) {
    return downSinceNanos != null && nowNanos - downSinceNanos < service.stopTimeout().toNanos();
  }
}
