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
   * The maximum number of attempts in one round of retries. The pauses between the attempts add up
   * to more than one second, which is the window of OCI Streaming's read rate limit.
   */
  private static final int MAX_ATTEMPTS = 6;

  /**
   * The time after a round's first attempt beyond which no retry starts. It is short, because an
   * evaluation that is blocked in a call cannot perform a failover.
   */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(4);

  private static final int OPERATOR_ROUNDS = 3;

  private final Time time;

  /**
   * The maximum number of retry rounds for a call that stays throttled. Each round has up to {@link
   * #MAX_ATTEMPTS} attempts.
   */
  private final int maxRounds;

  public RetryingCaller(Time time) {
    this(time, 1);
  }

  private RetryingCaller(Time time, int maxRounds) {
    this.time = time;
    this.maxRounds = maxRounds;
  }

  /**
   * Returns an instance for operator commands, which retries a throttled call for up to about nine
   * seconds. After a handover, the beacons and the evaluations that they trigger can temporarily
   * use up a stream's limit of five reads per second. A throttled evaluation is repeated later
   * anyway, but an operator's command would fail.
   */
  public static RetryingCaller forOperators(Time time) {
    return new RetryingCaller(time, OPERATOR_ROUNDS);
  }

  /**
   * Makes a call with retries, and returns its result.
   *
   * @param description the description of the call in error messages, for example "reading the
   *     object x"
   * @throws CloudUnavailableException if the call was refused or got no response. A call without a
   *     response may still have been applied. The exception's cause is the SDK's last error
   */
  public <T> T callWithRetries(String description, Supplier<T> call) {
    return callAllowingError(refusal -> false, description, call)
        .orElseThrow(() -> new IllegalStateException(description + ": no refusal was expected"));
  }

  /**
   * Makes a call with retries, and tolerates the errors that match {@code isExpectedError}.
   *
   * @return the call's result, or empty if the call failed with an expected error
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
    // Create an AttemptTimeout only because RetryScope requires one. Its value has no effect,
    // because the state store's clients have a fixed timeout.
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
   * Returns the value of a required response field. A response without the field is treated as no
   * response, because it must have come from another server, such as a proxy.
   *
   * @throws UncheckedIOException if the field is missing
   */
  public static <T> T requireField(@Nullable T value, String name) {
    if (value == null) {
      throw new UncheckedIOException(new IOException("the answer has no " + name));
    }
    return value;
  }
}
