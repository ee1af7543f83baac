package dev.handoff.beacon.loop.message;

import org.jspecify.annotations.Nullable;

/** The state of a service before the beacon acts on it. */
public sealed interface InspectionResult {

  /** The service runs. */
  record Runs() implements InspectionResult {}

  /**
   * The service is fully stopped.
   *
   * @param obstacle why it could not be started; null: no reason is known
   * @param unchecked why its backup check was not made; null: it was, or it has none
   * @param warning what its backup check warned of although it passed; null: nothing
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
   * The service's supervisor is starting or stopping it, and accepts a start or a stop meanwhile.
   */
  record InTransition() implements InspectionResult {}

  /** The service's state is unknown. */
  record Unclear(String detail) implements InspectionResult {}
}
