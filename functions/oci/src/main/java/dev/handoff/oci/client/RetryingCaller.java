package dev.handoff.oci.client;

import com.oracle.bmc.model.BmcException;
import dev.handoff.controller.port.CloudUnavailable;
import dev.handoff.controller.port.Time;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries calls that are safe to repeat: reads and conditional writes. For retryable errors, see
 * API Errors (docs.oracle.com/en-us/iaas/Content/API/References/apierrors.htm), column "Retry".
 */
public final class RetryingCaller {

  private static final int MAX_ATTEMPTS = 5;
  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(80);

  /** No retry starts after this time, because a blocked evaluation cannot fail over. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(4);

  private final Time time;

  public RetryingCaller(Time time) {
    this.time = time;
  }

  /**
   * Makes a call with retries.
   *
   * @param what describes the call in error messages: "reading the object x"
   * @throws CloudUnavailable if the call was refused or got no response; in the latter case it may
   *     have been applied
   */
  public <T> T make(String what, Supplier<T> call) {
    return unless(refusal -> false, what, call)
        .orElseThrow(() -> new IllegalStateException(what + ": no refusal was expected"));
  }

  /**
   * Like {@link #make}, but allows an expected error.
   *
   * @return empty on that error
   */
  public <T> Optional<T> unless(Predicate<BmcException> expected, String what, Supplier<T> call) {
    long start = time.nanos();
    for (int attempt = 1; ; attempt++) {
      RuntimeException failure;
      try {
        return Optional.of(call.get());
      } catch (BmcException e) {
        if (expected.test(e)) {
          return Optional.empty();
        }
        failure = e;
      } catch (UncheckedIOException e) {
        failure = e;
      }
      boolean late = time.nanos() - start > RETRY_TIMEOUT.toNanos();
      if (!isTransient(failure) || attempt == MAX_ATTEMPTS || late) {
        throw new CloudUnavailable(what + ": " + reason(failure), failure);
      }
      time.pause(pause(attempt));
    }
  }

  /**
   * Returns a required response field. A response without it came from another server, such as a
   * proxy, and counts as no response.
   *
   * @throws UncheckedIOException if it is missing
   */
  public static <T> T required(@Nullable T member, String name) {
    if (member == null) {
      throw new UncheckedIOException(new IOException("the answer has no " + name));
    }
    return member;
  }

  /** Returns an exponential backoff with up to 50% jitter, to spread out throttled callers. */
  private static Duration pause(int attempt) {
    long millis = INITIAL_BACKOFF.toMillis() << (attempt - 1);
    return Duration.ofMillis(millis + ThreadLocalRandom.current().nextLong(millis / 2));
  }

  /** Whether the failure is transient. */
  private static boolean isTransient(RuntimeException failure) {
    return !(failure instanceof BmcException refusal)
        || refusal.isTimeout()
        || refusal.isClientSide()
        || switch (refusal.getStatusCode()) {
          case 409 -> refusal.getServiceCode().startsWith("Concurrent");
          case 429 -> true;
          case 501 -> false;
          // Zero or less means no response.
          default -> refusal.getStatusCode() >= 500 || refusal.getStatusCode() <= 0;
        };
  }

  /** Summarizes an error. The SDK's own message has a dozen lines. */
  private static String reason(RuntimeException failure) {
    if (!(failure instanceof BmcException refusal)) {
      return String.valueOf(failure.getMessage());
    }
    boolean unanswered = refusal.getStatusCode() <= 0 || refusal.isClientSide();
    return unanswered
        ? "no answer: " + refusal.getUnmodifiedMessage()
        : "%d %s: %s (opc-request-id %s)"
            .formatted(
                refusal.getStatusCode(),
                refusal.getServiceCode(),
                refusal.getUnmodifiedMessage(),
                refusal.getOpcRequestId());
  }
}
