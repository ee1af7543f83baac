package dev.handoff.oci.attempt;

import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.Time;
import dev.handoff.oci.client.OciClients;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Creates a {@link RetryScope} for each OCI operation. Each scope has its own deadline for retries.
 */
public final class RetryPolicy {

  private final OciTimeouts limits;
  private final Time time;
  private final AttemptTimeout timeout = new AttemptTimeout(OciClients.READ_TIMEOUT);

  public RetryPolicy(OciTimeouts limits, Time time) {
    this.limits = limits;
    this.time = time;
  }

  /**
   * Returns a new retry scope for a mutating operation.
   *
   * @param isEvaluationCurrent returns whether this evaluation is still the newest. It is checked
   *     before each mutating attempt, and the operation ends if it returns false
   */
  public RetryScope newChangeScope(BooleanSupplier isEvaluationCurrent) {
    return new RetryScope(
        time, timeout, limits.changeRetryLimit(), Integer.MAX_VALUE, isEvaluationCurrent);
  }

  /** Returns a new retry scope for a read-only operation. */
  public RetryScope newReadScope() {
    return new RetryScope(
        time,
        timeout,
        limits.readRetryLimit(),
        Integer.MAX_VALUE,
        RetryPolicy::rejectChangeInReadScope);
  }

  /** Returns a new scope for a best-effort read, which is not retried. */
  public RetryScope newSingleAttemptScope() {
    return new RetryScope(
        time, timeout, Duration.ZERO, Integer.MAX_VALUE, RetryPolicy::rejectChangeInReadScope);
  }

  /**
   * Returns the timeout for an attempt that starts now. The timeout is longer while OCI is
   * responding slowly.
   */
  public Duration attemptTimeout() {
    return timeout.timeoutAt(time.nanos());
  }

  /**
   * Returns how long the calls of an address move that starts now may still take effect, if they
   * are delayed.
   */
  public Duration maxEffectDelay() {
    return timeout.lateBound(limits.maxEffectDelay(), time.nanos());
  }

  /** Returns the poll interval for asynchronous changes. */
  public Duration pollInterval() {
    return limits.pollInterval();
  }

  private static boolean rejectChangeInReadScope() {
    throw new IllegalStateException("this retry scope is read-only");
  }
}
