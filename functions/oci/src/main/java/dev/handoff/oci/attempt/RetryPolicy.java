package dev.handoff.oci.attempt;

import dev.handoff.controller.port.Time;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Creates retry scopes, each with its own deadline. */
public final class RetryPolicy {

  private final OciTimeouts limits;
  private final Time time;

  public RetryPolicy(OciTimeouts limits, Time time) {
    this.limits = limits;
    this.time = time;
  }

  /**
   * Starts a mutating operation.
   *
   * @param current checked before each mutating attempt; false ends the operation
   */
  public RetryScope changing(BooleanSupplier current) {
    return new RetryScope(time, limits.change(), current, random());
  }

  /** Starts a read-only operation. */
  public RetryScope reading() {
    return new RetryScope(time, limits.read(), RetryPolicy::mayNotChange, random());
  }

  /** Starts a best-effort read without retries. */
  public RetryScope readingOnce() {
    return new RetryScope(time, Duration.ZERO, RetryPolicy::mayNotChange, random());
  }

  /** Returns the poll interval for asynchronous changes. */
  public Duration pollInterval() {
    return limits.look();
  }

  private static boolean mayNotChange() {
    throw new IllegalStateException("this retry scope is read-only");
  }

  private static RandomGenerator random() {
    return ThreadLocalRandom.current();
  }
}
