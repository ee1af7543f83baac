package dev.handoff.controller.port;

import java.time.Duration;
import java.time.Instant;

/** The clocks of the code around the pure core. Simulations supply their own. */
public interface Time {

  /** The wall clock. */
  Instant now();

  /** A monotonic clock, in nanoseconds from an arbitrary start. */
  long nanos();

  /** Waits. */
  void pause(Duration duration);
}
