package dev.handoff.beacon.host.systemd;

import dev.handoff.events.spec.Service;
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

  /** Takes an observation, and returns whether a failed check is to be expected now. */
  synchronized boolean observe(Service service, UnitProperties unit, long nowNanos) {
    if (unit.isActive()) {
      downSince = null;
      return unit.activeSince() > watchedSinceNanos
          && nowNanos - unit.activeSince() < service.startTimeout().toNanos();
    }
    long sinceNanos = downSince == null ? nowNanos : downSince;
    downSince = sinceNanos;
    return nowNanos - sinceNanos < service.stopTimeout().plus(service.startTimeout()).toNanos()
        && (unit.hasJob() || (unit.text("Result").equals("success") && installing.getAsBoolean()));
  }

  /**
   * Returns whether the unit was first observed down less than the stop timeout ago. systemd cannot
   * answer this, because it unloads a stopped unit together with its timestamps.
   */
  synchronized boolean hasJustStopped(Service service, long nowNanos) {
    return downSince != null && nowNanos - downSince < service.stopTimeout().toNanos();
  }
}
