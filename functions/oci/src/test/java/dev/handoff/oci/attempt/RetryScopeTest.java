package dev.handoff.oci.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.oracle.bmc.model.BmcException;
import dev.handoff.dispatch.address.ChangeResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryScopeTest {

  private final PausesOnly time = new PausesOnly();
  private final RetryPolicy retries = new RetryPolicy(OciTimeouts.DEFAULT, time);
  private final AtomicInteger attempts = new AtomicInteger();

  private static BmcException answer(int status, String code) {
    return new BmcException(status, code, "because", "req-1");
  }

  private static BmcException silence() {
    return BmcException.createClientSide("timed out", null, "req-1", null);
  }

  /** Throws these errors in order, then succeeds. */
  private Supplier<String> after(BmcException... failures) {
    Deque<BmcException> left = new ArrayDeque<>(List.of(failures));
    return () -> {
      attempts.incrementAndGet();
      @Nullable BmcException next = left.poll();
      if (next != null) {
        throw next;
      }
      return "answer";
    };
  }

  private Supplier<String> always(BmcException failure) {
    return () -> {
      attempts.incrementAndGet();
      throw failure;
    };
  }

  /** Expected values are from API Errors, column "Retry". */
  @ParameterizedTest
  @CsvSource({
    "400, InvalidParameter, false",
    "400, LimitExceeded, false",
    "401, NotAuthenticated, false",
    "403, NotAuthorized, false",
    "404, NotAuthorizedOrNotFound, false",
    "409, Conflict, false",
    "409, IncorrectState, true",
    "409, ExternalServerIncorrectState, true",
    "409, LockConflict, true",
    "409, InvalidatedRetryToken, false",
    "429, TooManyRequests, true",
    "500, InternalServerError, true",
    "501, MethodNotImplemented, false",
    "502, BadGateway, true",
    "503, ServiceUnavailable, true"
  })
  void repeatsWhatMayBeTakenLater(int status, String code, boolean repeated) {
    OciResult<String> outcome =
        retries
            .newChangeScope(() -> true)
            .changeUnconditionally("Call", after(answer(status, code)));

    assertEquals(repeated ? 2 : 1, attempts.get());
    if (repeated) {
      assertEquals(new OciResult.Done<>("answer"), outcome);
    } else {
      OciResult.Refused<?> refused = assertInstanceOf(OciResult.Refused.class, outcome);
      assertEquals(status, refused.status());
      assertTrue(refused.detail().contains("Call: " + code), refused.detail());
    }
  }

  @Test
  void etagMismatchIsStaleAtOnce() {
    assertInstanceOf(
        OciResult.Stale.class,
        retries
            .newChangeScope(() -> true)
            .updateConditionally("Call", always(answer(412, "NoEtagMatch"))));
    assertEquals(1, attempts.get());
  }

  @Test
  void unansweredUpdateIsStaleAndIndeterminate() {
    for (BmcException failure : List.of(silence(), answer(500, "InternalServerError"))) {
      RetryScope scope = retries.newChangeScope(() -> true);

      assertInstanceOf(OciResult.Stale.class, scope.updateConditionally("Call", always(failure)));
      assertTrue(scope.isOutcomeUnknown());
    }
    assertEquals(2, attempts.get());
  }

  @Test
  void incompleteResponseCountsAsNoResponse() {
    RetryScope scope = retries.newChangeScope(() -> true);

    OciResult<String> outcome =
        scope.updateConditionally("Call", () -> RetryingCaller.requireField(null, "ETag"));

    assertInstanceOf(OciResult.Stale.class, outcome);
    assertTrue(scope.isOutcomeUnknown());
  }

  @Test
  void throttledUpdateIsRetriedAndNotIndeterminate() {
    RetryScope scope = retries.newChangeScope(() -> true);

    assertEquals(
        new OciResult.Done<>("answer"),
        scope.updateConditionally("Call", after(answer(429, "TooManyRequests"))));
    assertFalse(scope.isOutcomeUnknown());
    assertInstanceOf(
        ChangeResult.GivenUp.class, scope.toChangeResult(new OciResult.NotCurrent<>()));
  }

  @Test
  void unansweredReadIsNotIndeterminate() {
    RetryScope scope = retries.newReadScope();

    assertEquals(new OciResult.Done<>("answer"), scope.read("Call", after(silence())));
    assertFalse(scope.isOutcomeUnknown());
    assertEquals(
        new ChangeResult.NotCurrent(false), scope.toChangeResult(new OciResult.NotCurrent<>()));
  }

  @Test
  void callsShareOneDeadline() {
    RetryScope scope = retries.newChangeScope(() -> true);
    scope.read("Call", always(answer(429, "TooManyRequests")));
    int first = attempts.getAndSet(0);

    scope.read("Call", always(answer(429, "TooManyRequests")));

    assertTrue(first > 4, first + " attempts");
    assertTrue(attempts.get() < first, "the second found little time left");
    assertTrue(
        Duration.ofNanos(time.nanos()).compareTo(OciTimeouts.DEFAULT.changeRetryLimit()) < 0);
  }

  @Test
  void partSharesDeadlineButTracksItsOwnChanges() {
    RetryScope whole = retries.newChangeScope(() -> true);
    whole.changeUnconditionally("Call", always(silence()));

    RetryScope part = whole.newChildScope();

    assertTrue(whole.isOutcomeUnknown());
    assertFalse(part.isOutcomeUnknown());
    assertFalse(
        part.tryPause(OciTimeouts.DEFAULT.changeRetryLimit().minusSeconds(2)),
        "time is nearly over");
  }

  @Test
  void readingOnceDoesNotRetry() {
    assertInstanceOf(
        OciResult.GivenUp.class, retries.newSingleAttemptScope().read("Call", always(silence())));
    assertEquals(1, attempts.get());
  }

  @Test
  void supersededEvaluationMakesNoCall() {
    RetryScope scope = retries.newChangeScope(() -> false);

    assertEquals(new OciResult.NotCurrent<>(), scope.updateConditionally("Call", after()));
    assertEquals(0, attempts.get());
  }

  @Test
  void readOnlyScopeRejectsChanges() {
    assertThrows(
        IllegalStateException.class,
        () -> retries.newReadScope().changeUnconditionally("Call", after()));
    assertEquals(0, attempts.get());
  }

  @Test
  void pausesGrowWithJitterAndStayBounded() {
    for (int attempt = 1; attempt < 40; attempt++) {
      long before = time.nanos();
      assertTrue(retries.newChangeScope(() -> true).tryBackOff(attempt));
      long pause = time.nanos() - before;
      long max = Math.min(2_000_000_000L, 100_000_000L << Math.min(attempt - 1, 8));

      assertTrue(pause >= max / 2 && pause <= max, attempt + ": " + pause);
    }
  }
}
