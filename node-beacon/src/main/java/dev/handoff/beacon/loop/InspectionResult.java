package dev.handoff.beacon.loop;

import org.jspecify.annotations.Nullable;

/** What looking at a service, before anything was done to it, has shown. */
public sealed interface InspectionResult {

  /** It runs. */
  record Runs() implements InspectionResult {}

  /**
   * Nothing of it runs.
   *
   * @param obstacle why it could not be started; null: no reason is known
   */
  record IsStopped(@Nullable String obstacle) implements InspectionResult {
    public IsStopped() {
      this(null);
    }
  }

  /** Its supervisor is starting or stopping it, and accepts a start or a stop meanwhile. */
  record InTransition() implements InspectionResult {}

  /** It could not be found out. */
  record Unclear(String detail) implements InspectionResult {}
}
