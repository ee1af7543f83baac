package dev.handoff.oci.attempt;

import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.Time;
import dev.handoff.oci.client.OciClients;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Creates retry scopes, each with its own deadline. */
public final class RetryPolicy {

  private final OciTimeouts limits;
  private final Time time;
  private final AttemptTimeout timeout = new AttemptTimeout(OciClients.READ_TIMEOUT);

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
    return new RetryScope(time, timeout, limits.change(), Integer.MAX_VALUE, current);
  }

  /** Starts a read-only operation. */
  public RetryScope reading() {
    return new RetryScope(
        time, timeout, limits.read(), Integer.MAX_VALUE, RetryPolicy::mayNotChange);
  }

  /** Starts a best-effort read without retries. */
  public RetryScope readingOnce() {
    return new RetryScope(
        time, timeout, Duration.ZERO, Integer.MAX_VALUE, RetryPolicy::mayNotChange);
  }

  /** Returns the limit for an attempt that begins now. It is longer while the cloud is slow. */
  public Duration attemptLimit() {
    return timeout.limit(time.nanos());
  }

  /** Returns for how long the calls of a move that begins now may take effect. */
  public Duration lateBound() {
    return timeout.lateBound(limits.late(), time.nanos());
  }

  /** Returns the poll interval for asynchronous changes. */
  public Duration pollInterval() {
    return limits.poll();
  }

  private static boolean mayNotChange() {
    throw new IllegalStateException("this retry scope is read-only");
  }
}
