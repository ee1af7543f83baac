package dev.handoff.oci.attempt;

import com.oracle.bmc.model.BmcException;
import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.address.ChangeResult;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A sequence of OCI calls with a shared deadline. Retries transient errors with backoff and jitter.
 * Tracks whether a mutating call got a server error or no response. Not thread-safe.
 */
public final class RetryScope {

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

  private final Time time;
  private final AttemptTimeout timeout;
  private final long startNanos;
  private final Duration retryTimeLimit;
  private final BooleanSupplier isEvaluationCurrent;
  private final int maxAttempts;
  private boolean outcomeUnknown;
  private boolean anyChangeSucceeded;

  RetryScope(
      Time time,
      AttemptTimeout timeout,
      Duration retryTimeLimit,
      int maxAttempts,
      BooleanSupplier isEvaluationCurrent) {
    this(time, timeout, time.nanos(), retryTimeLimit, maxAttempts, isEvaluationCurrent);
  }

  private RetryScope(
      Time time,
      AttemptTimeout timeout,
      long startNanos,
      Duration retryTimeLimit,
      int maxAttempts,
      BooleanSupplier isEvaluationCurrent) {
    this.time = time;
    this.timeout = timeout;
    this.startNanos = startNanos;
    this.retryTimeLimit = retryTimeLimit;
    this.isEvaluationCurrent = isEvaluationCurrent;
    this.maxAttempts = maxAttempts;
  }

  /**
   * Returns a new scope that has the same deadline as this scope, but tracks the outcome of its own
   * mutating calls separately.
   */
  public RetryScope newChildScope() {
    return new RetryScope(
        time, timeout, startNanos, retryTimeLimit, maxAttempts, isEvaluationCurrent);
  }

  /**
   * Makes an update that is conditional on an ETag. Checks before each attempt that this evaluation
   * is still the newest. If the update gets a temporary server error or no response, returns {@link
   * OciResult.Stale} instead of retrying, because reading the resource again shows whether the
   * update was applied.
   *
   * @param action the OCI operation name
   */
  public <T> OciResult<T> updateConditionally(String action, Supplier<T> call) {
    return callWithRetries(action, call, CallKind.UPDATE);
  }

  /**
   * Makes an unconditional mutating call, and retries temporary errors and missing responses until
   * the deadline. Checks before each attempt that this evaluation is still the newest.
   *
   * @param action the OCI operation name
   */
  public <T> OciResult<T> changeUnconditionally(String action, Supplier<T> call) {
    return callWithRetries(action, call, CallKind.CHANGE);
  }

  /**
   * Makes a read-only call, and retries temporary errors until the deadline.
   *
   * @param action the OCI operation name
   */
  public <T> OciResult<T> read(String action, Supplier<T> call) {
    return callWithRetries(action, call, CallKind.READ);
  }

  private enum CallKind {
    READ,
    UPDATE,
    CHANGE
  }

  private <T> OciResult<T> callWithRetries(String action, Supplier<T> call, CallKind kind) {
    boolean isMutating = kind != CallKind.READ;
    for (int attempt = 1; ; attempt++) {
      if (isMutating && !isEvaluationCurrent.getAsBoolean()) {
        return new OciResult.NotCurrent<>();
      }
      FailedAttempt failure;
      long attemptStartNanos = time.nanos();
      try {
        T answer = call.get();
        anyChangeSucceeded |= isMutating;
        return new OciResult.Done<>(answer);
      } catch (BmcException e) {
        failure = FailedAttempt.of(e);
      } catch (UncheckedIOException e) {
        failure = FailedAttempt.of(e);
      } finally {
        timeout.recordAttempt(attemptStartNanos, time.nanos());
      }
      String detail = failure.describe(action);
      if (failure.isStale()) {
        return new OciResult.Stale<>(detail);
      }
      if (!failure.isTemporary()) {
        return new OciResult.Refused<>(failure.status(), failure.code(), detail);
      }
      boolean unanswered = isMutating && !failure.definitelyHadNoEffect();
      outcomeUnknown |= unanswered;
      if (unanswered && kind == CallKind.UPDATE) {
        return new OciResult.Stale<>(detail);
      }
      if (attempt == maxAttempts || !tryPause(backoffDelay(attempt))) {
        return new OciResult.GivenUp<>(detail + ", after " + attempt + " attempts");
      }
    }
  }

  /**
   * Sleeps for the backoff delay before a retry, unless the delay would pass the scope's deadline.
   *
   * @param attempt the number of attempts so far
   * @return true after sleeping, or false immediately if there is not enough time left
   */
  public boolean tryBackOff(int attempt) {
    return tryPause(backoffDelay(attempt));
  }

  /**
   * Sleeps for the given duration, unless that would pass the scope's deadline.
   *
   * @return true after sleeping, or false immediately if there is not enough time left
   */
  public boolean tryPause(Duration duration) {
    if (time.nanos() - startNanos + duration.toNanos() >= retryTimeLimit.toNanos()) {
      return false;
    }
    time.pause(duration);
    return true;
  }

  /**
   * Returns the exponential backoff delay after the given attempt. Half of the delay is random, so
   * that throttled callers do not all retry at the same time.
   */
  private Duration backoffDelay(int attempt) {
    long maxDelayNanos =
        Math.min(
            MAX_BACKOFF.toNanos(), INITIAL_BACKOFF.toNanos() << Math.min(attempt - 1, Byte.SIZE));
    return Duration.ofNanos(
        maxDelayNanos / 2 + ThreadLocalRandom.current().nextLong(maxDelayNanos / 2 + 1));
  }

  /**
   * Returns whether a mutating call in this scope got a server error or no response. That call may
   * have been applied, or may still be applied later.
   */
  public boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }

  /** Converts the last result of the calls in this scope to the result of the whole change. */
  public ChangeResult toChangeResult(OciResult<?> lastResult) {
    return switch (lastResult) {
      case OciResult.Done<?> _ -> new ChangeResult.Done();
      case OciResult.Refused<?>(_, String code, String detail) ->
          new ChangeResult.Refused(code, detail, outcomeUnknown);
      case OciResult.Stale<?>(String detail) -> new ChangeResult.GivenUp(detail, outcomeUnknown);
      case OciResult.GivenUp<?>(String detail) -> new ChangeResult.GivenUp(detail, outcomeUnknown);
      // Report GivenUp if an earlier mutating call in this scope succeeded, because NotCurrent
      // would make the caller assume that nothing has changed.
      case OciResult.NotCurrent<?> _ when anyChangeSucceeded ->
          new ChangeResult.GivenUp(
              "half-way through, a newer evaluation took over", outcomeUnknown);
      case OciResult.NotCurrent<?> _ -> new ChangeResult.NotCurrent(outcomeUnknown);
    };
  }
}
