package dev.handoff.controller.port;

import java.time.Duration;
import java.time.Instant;

/** Provides the clocks and pauses of an evaluation. Simulations supply their own implementation. */
public interface Time {

  /** Returns the current wall-clock time. */
  Instant now();

  /** Returns the time of a monotonic clock, in nanoseconds from an arbitrary origin. */
  long nanos();

  /** Blocks the calling thread for the given duration. */
  void pause(Duration duration);
}
