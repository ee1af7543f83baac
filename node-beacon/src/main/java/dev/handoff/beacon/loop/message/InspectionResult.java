package dev.handoff.beacon.loop.message;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The state of a service before the beacon acts on it. */
public sealed interface InspectionResult {

  /**
   * The service is running, but may not have finished its start.
   *
   * @param age how long ago the service was started, or null if that is unknown
   */
  record Runs(@Nullable Duration age) implements InspectionResult {}

  /**
   * The service is fully stopped.
   *
   * @param obstacle why the service would be unable to start, or null if no reason is known
   * @param unchecked why the service's {@code backup-check} could not run, or null if it ran or the
   *     service has none
   * @param warning the warning of a {@code backup-check} that passed, or null if there was no
   *     warning
   */
  record IsStopped(@Nullable String obstacle, @Nullable String unchecked, @Nullable String warning)
      implements InspectionResult {
    /**
     * Returns the result for a stopped service without an obstacle, a skipped check or a warning.
     */
    public static IsStopped withoutFindings() {
      return new IsStopped(null, null, null);
    }
  }

  /**
   * The service is neither running nor known to be stopped, for example because systemd is starting
   * or stopping it. The beacon may request a start or a stop without waiting for that to finish.
   */
  record InTransition() implements InspectionResult {}

  /** The service's state is unknown. */
  record Unclear(String detail) implements InspectionResult {}
}
