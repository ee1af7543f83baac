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
   * @param isEvaluationCurrent checked before each mutating attempt; false ends the operation
   */
  public RetryScope newChangeScope(BooleanSupplier isEvaluationCurrent) {
    return new RetryScope(
        time, timeout, limits.changeRetryLimit(), Integer.MAX_VALUE, isEvaluationCurrent);
  }

  /** Starts a read-only operation. */
  public RetryScope newReadScope() {
    return new RetryScope(
        time,
        timeout,
        limits.readRetryLimit(),
        Integer.MAX_VALUE,
        RetryPolicy::rejectChangeInReadScope);
  }

  /** Starts a best-effort read without retries. */
  public RetryScope newSingleAttemptScope() {
    return new RetryScope(
        time, timeout, Duration.ZERO, Integer.MAX_VALUE, RetryPolicy::rejectChangeInReadScope);
  }

  /** Returns the limit for an attempt that begins now. It is longer while the cloud is slow. */
  public Duration attemptTimeout() {
    return timeout.timeoutAt(time.nanos());
  }

  /** Returns for how long the calls of a move that begins now may take effect. */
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
