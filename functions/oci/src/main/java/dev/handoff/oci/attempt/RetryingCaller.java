package dev.handoff.oci.attempt;

import com.oracle.bmc.model.BmcException;
import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Time;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries calls that are safe to repeat: reads and conditional writes. For retryable errors, see
 * API Errors (docs.oracle.com/en-us/iaas/Content/API/References/apierrors.htm), column "Retry".
 */
public final class RetryingCaller {

  /**
   * The most attempts of a call. Their pauses add up to more than a second, the window in which
   * Streaming throttles reads.
   */
  private static final int MAX_ATTEMPTS = 6;

  /** No retry starts after this time, because a blocked evaluation cannot fail over. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(4);

  private static final int OPERATOR_ROUNDS = 3;

  private final Time time;

  /** How often a throttled call gets all its attempts. */
  private final int maxRounds;

  public RetryingCaller(Time time) {
    this(time, 1);
  }

  private RetryingCaller(Time time, int maxRounds) {
    this.time = time;
    this.maxRounds = maxRounds;
  }

  /**
   * Returns a caller that keeps trying a throttled call for up to about nine seconds. After a
   * handover, the beacons and their evaluations can use up a stream's five reads a second for a
   * while. An evaluation is simply repeated then, but a command would be refused.
   */
  public static RetryingCaller forOperators(Time time) {
    return new RetryingCaller(time, OPERATOR_ROUNDS);
  }

  /**
   * Makes a call with retries.
   *
   * @param description describes the call in error messages: "reading the object x"
   * @throws CloudUnavailableException if the call was refused or got no response; in the latter
   *     case it may have been applied. Its cause is the SDK's last error
   */
  public <T> T callWithRetries(String description, Supplier<T> call) {
    return callAllowingError(refusal -> false, description, call)
        .orElseThrow(() -> new IllegalStateException(description + ": no refusal was expected"));
  }

  /**
   * Like {@link #callWithRetries}, but allows an expected error.
   *
   * @return empty on that error
   * @throws CloudUnavailableException if the call fails with another error, and retries do not help
   */
  public <T> Optional<T> callAllowingError(
      Predicate<BmcException> isExpectedError, String description, Supplier<T> call) {
    for (int round = 1; ; round++) {
      try {
        return runRetryRound(isExpectedError, description, call);
      } catch (CloudUnavailableException e) {
        if (round == maxRounds
            || !(e.getCause() instanceof BmcException last)
            || last.getStatusCode() != FailedAttempt.THROTTLED) {
          throw e;
        }
      }
    }
  }

  private <T> Optional<T> runRetryRound(
      Predicate<BmcException> isExpectedError, String description, Supplier<T> call) {
    // The clients of the store and of the topic keep their one limit.
    var fixedTimeout = new AttemptTimeout(AttemptTimeout.LONGEST);
    RetryScope scope = new RetryScope(time, fixedTimeout, RETRY_TIMEOUT, MAX_ATTEMPTS, () -> true);
    List<BmcException> errors = new ArrayList<>();
    Supplier<Optional<T>> attempt =
        () -> {
          try {
            return Optional.of(call.get());
          } catch (BmcException e) {
            if (isExpectedError.test(e)) {
              return Optional.empty();
            }
            errors.add(e);
            throw e;
          }
        };
    return switch (scope.read(description, attempt)) {
      case OciResult.Done<Optional<T>> done -> done.value();
      case OciResult.Failed<Optional<T>> failed ->
          throw errors.isEmpty()
              ? new CloudUnavailableException(failed.detail())
              : new CloudUnavailableException(failed.detail(), errors.getLast());
    };
  }

  /**
   * Returns a required response field. A response without it came from another server, such as a
   * proxy, and counts as no response.
   *
   * @throws UncheckedIOException if it is missing
   */
  public static <T> T requireField(@Nullable T value, String name) {
    if (value == null) {
      throw new UncheckedIOException(new IOException("the answer has no " + name));
    }
    return value;
  }
}
