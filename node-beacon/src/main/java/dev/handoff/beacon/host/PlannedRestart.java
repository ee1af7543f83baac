package dev.handoff.beacon.host;

import dev.handoff.events.spec.Service;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a unit's failure from an intentional restart by an operator, needrestart or a
 * package script. Uses the beacon's stop and start timeouts.
 */
final class PlannedRestart {

  private final long watchedSince;
  private final BooleanSupplier installing;
  private @Nullable Long downSince;

  /**
   * Starts tracking a running unit.
   *
   * @param now monotonic nanoseconds, as all times here
   * @param installing whether a package manager runs
   */
  PlannedRestart(long now, BooleanSupplier installing) {
    this.watchedSince = now;
    this.installing = installing;
  }

  /** Takes an observation, and returns whether a failed check is to be expected now. */
  synchronized boolean observe(Service service, UnitProperties unit, long now) {
    if (unit.isActive()) {
      downSince = null;
      return unit.activeSince() > watchedSince
          && now - unit.activeSince() < service.startTimeout().toNanos();
    }
    long since = downSince == null ? now : downSince;
    downSince = since;
    return now - since < service.stopTimeout().plus(service.startTimeout()).toNanos()
        && (unit.hasJob() || (unit.text("Result").equals("success") && installing.getAsBoolean()));
  }

  /**
   * Returns whether the unit was first observed down less than the stop timeout ago. systemd cannot
   * answer this, because it unloads a stopped unit together with its timestamps.
   */
  synchronized boolean hasJustStopped(Service service, long now) {
    return downSince != null && now - downSince < service.stopTimeout().toNanos();
  }
}
