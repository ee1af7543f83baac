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
  private final BooleanSupplier installing;
  private @Nullable Long downSince;
  private boolean upgrading;

  /** When the latest passing run of each check began. */
  private final Map<Monitor.Check, Long> passedAtNanos = new HashMap<>();

  /**
   * Starts tracking a running unit.
   *
   * @param nowNanos monotonic nanoseconds, as all times here
   * @param installing whether a package manager runs
   */
  PlannedRestart(long nowNanos, BooleanSupplier installing) {
    this.watchedSinceNanos = nowNanos;
    this.installing = installing;
  }

  /**
   * Takes an observation, and returns whether a failed check is to be expected now.
   *
   * @param crashed whether a run has failed, although the unit's state may no longer show that
   */
  synchronized boolean observe(
      Service service, UnitProperties unit, boolean crashed, long nowNanos) {
    if (unit.isActive()) {
      downSince = null;
      upgrading = false;
      return !crashed
          && unit.activeSince() > watchedSinceNanos
          && nowNanos - unit.activeSince() < service.startTimeout().toNanos();
    }
    downSince = downSince == null ? nowNanos : downSince;
    boolean byPackage =
        !crashed
            && (upgrading || unit.text("Result").equals("success"))
            && installing.getAsBoolean();
    upgrading = byPackage && !unit.triggers().isEmpty();
    return isInTime(service, nowNanos) && (byPackage || (unit.hasJob() && !crashed));
  }

  /**
   * Returns whether a failed run says nothing about the service. A client makes {@code
   * mariadb.socket} start MariaDB in the middle of its upgrade, and the package's next script
   * interrupts that start. systemd takes this for a failure.
   */
  synchronized boolean excusesFailedStarts(Service service, long nowNanos) {
    return upgrading && isInTime(service, nowNanos);
  }

  /** Notes that a check which began at this time has passed. */
  synchronized void notePass(Monitor.Check check, long beganNanos) {
    passedAtNanos.put(check, beganNanos);
  }

  /**
   * Returns whether a check has passed since the unit last became active. The restart is then over
   * for that check. A pass of the old process does not count, even while it stops.
   */
  synchronized boolean hasPassed(Monitor.Check check, UnitProperties unit) {
    return unit.isActive()
        && passedAtNanos.getOrDefault(check, Long.MIN_VALUE) > unit.activeSince();
  }

  private boolean isInTime(Service service, long nowNanos) {
    return downSince != null
        && nowNanos - downSince < service.stopTimeout().plus(service.startTimeout()).toNanos();
  }

  /**
   * Returns whether the unit was first observed down less than the stop timeout ago. systemd cannot
   * answer this, because it unloads a stopped unit together with its timestamps.
   */
  synchronized boolean hasJustStopped(Service service, long nowNanos) {
    return downSince != null && nowNanos - downSince < service.stopTimeout().toNanos();
  }
}
