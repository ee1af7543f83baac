package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonObject;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Asks the controller's function to evaluate this cluster. No beat waits for the result.
 *
 * <p>An urgent beat triggers a call that must not be lost. A failed call is retried with later
 * beats, with backoff. It never affects a beat's acknowledgement, so an outage of the function does
 * not make nodes fence themselves. Periodic calls let the controller notice expired deadlines and
 * keep the function warm.
 *
 * <p>A container of the function takes one call at a time, and a call that finds none free starts a
 * cold one. One failure causes several urgent beats within a second. So an urgent call stays open
 * until its evaluation has ended, and one more call then covers all the beats in between. They are
 * not held up for long, because such an evaluation reads the beats again every second. A periodic
 * evaluation may pause for longer, so nothing waits for its end.
 */
final class ControllerTrigger {

  /** A call without an answer is repeated after this time. A cold function needs some seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Covers a cold start and an evaluation. To hang up earlier might cancel that evaluation. */
  private static final Duration EVALUATION_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(200);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

  /** After this many doublings, {@link #INITIAL_BACKOFF} exceeds {@link #MAX_BACKOFF}. */
  private static final int MAX_DOUBLINGS = 6;

  private static final int ACCEPTED = 202;

  /**
   * One call of the function.
   *
   * @param urgentBeatCount the number of urgent beats before it
   */
  private record Attempt(long urgentBeatCount, boolean isUrgent, long startNanos) {}

  private final OciCall call;
  private final OciRequest urgentRequest;
  private final OciRequest periodicRequest;
  private final @Nullable Duration interval;
  private final HostEnvironment host;

  /** Number of urgent beats. */
  private long urgentBeats;

  /** Number of urgent beats covered by a call that has succeeded. */
  private long coveredUrgentBeats;

  /** The newest call, until it has ended. */
  private @Nullable Attempt pendingAttempt;

  private int consecutiveFailures;
  private long notBeforeNanos = Long.MIN_VALUE;

  /**
   * When the last periodic call was accepted. An urgent call cannot replace one: while an alert
   * cannot be sent, the node sends reminders for many minutes, and only a periodic evaluation posts
   * the metrics for the alarms that report this.
   */
  private long lastPeriodicCallNanos;

  /**
   * Creates a trigger for one cluster.
   *
   * @param function the function's base URL
   * @param interval interval of routine calls; zero: never
   */
  ControllerTrigger(
      OciCall call, URI function, String cluster, Duration interval, HostEnvironment host) {
    this.call = call;
    URI invokeUrl = URI.create(function + "/actions/invoke");
    this.urgentRequest = buildInvokeRequest(invokeUrl, "beat", cluster);
    this.periodicRequest = toAsyncInvocation(buildInvokeRequest(invokeUrl, "tick", cluster));
    this.interval = interval.isZero() ? null : interval;
    this.host = host;
    this.lastPeriodicCallNanos = host.nanoClock().getAsLong();
  }

  /** Called after a beat is stored. */
  void onBeatStored(boolean isUrgent) {
    synchronized (this) {
      if (isUrgent) {
        urgentBeats++;
        notBeforeNanos = Long.MIN_VALUE;
      }
    }
    invokeFunctionIfDue();
  }

  /**
   * Calls the function and waits until it accepts. Used by a leaving node, which sends no more
   * beats.
   *
   * @throws StoreUnavailableException if the call was refused, or it is not known whether it
   *     arrived
   */
  void invokeNow() throws StoreUnavailableException {
    invokeFunction(toAsyncInvocation(urgentRequest), TIMEOUT);
  }

  private void invokeFunction(OciRequest request, Duration timeout)
      throws StoreUnavailableException {
    try {
      Response response = call.send(request, timeout);
      if (response.status() != ACCEPTED && !response.isOk()) {
        throw new StoreUnavailableException(
            "the call of the function failed: " + OciCall.describeError(response));
      }
    } catch (IOException e) {
      throw new StoreUnavailableException(
          "the call of the function failed: " + request.url() + ": " + e, e);
    }
  }

  private synchronized void invokeFunctionIfDue() {
    long nowNanos = host.nanoClock().getAsLong();
    boolean isUrgent = urgentBeats > coveredUrgentBeats;
    boolean due =
        isUrgent || (interval != null && nowNanos - lastPeriodicCallNanos >= interval.toNanos());
    boolean isAwaitingResponse =
        pendingAttempt != null && nowNanos - pendingAttempt.startNanos() < TIMEOUT.toNanos();
    boolean isBackingOff = notBeforeNanos != Long.MIN_VALUE && nowNanos - notBeforeNanos < 0;
    if (due && !isAwaitingResponse && !isBackingOff) {
      Attempt attempt = new Attempt(urgentBeats, isUrgent, nowNanos);
      pendingAttempt = attempt;
      host.background().execute(() -> runAttempt(attempt));
    }
  }

  private void runAttempt(Attempt attempt) {
    try {
      if (attempt.isUrgent()) {
        invokeFunction(urgentRequest, EVALUATION_TIMEOUT);
      } else {
        invokeFunction(periodicRequest, TIMEOUT);
      }
      onAttemptSucceeded(attempt);
    } catch (StoreUnavailableException e) {
      onAttemptFailed(attempt, e);
    }
  }

  private synchronized void onAttemptSucceeded(Attempt attempt) {
    if (consecutiveFailures > 0) {
      host.log().info("the function takes calls again");
    }
    consecutiveFailures = 0;
    notBeforeNanos = Long.MIN_VALUE;
    coveredUrgentBeats = Math.max(coveredUrgentBeats, attempt.urgentBeatCount());
    if (!attempt.isUrgent()) {
      lastPeriodicCallNanos = host.nanoClock().getAsLong();
    }
    if (attempt.equals(pendingAttempt)) {
      pendingAttempt = null;
      invokeFunctionIfDue();
    }
  }

  private synchronized void onAttemptFailed(Attempt attempt, StoreUnavailableException failure) {
    if (!attempt.equals(pendingAttempt)) {
      return; // It was repeated long ago.
    }
    if (consecutiveFailures == 0) {
      host.log().warn(failure.getMessage() + "; each heartbeat tries again");
    }
    notBeforeNanos = host.nanoClock().getAsLong() + backoffNanos(consecutiveFailures);
    consecutiveFailures++;
    pendingAttempt = null;
  }

  private static long backoffNanos(int failures) {
    long doubledNanos = INITIAL_BACKOFF.toNanos() << Math.min(failures, MAX_DOUBLINGS);
    return Math.min(doubledNanos, MAX_BACKOFF.toNanos());
  }

  /**
   * Returns the request that invokes the function.
   *
   * @param reason {@code beat} for an urgent beat, {@code tick} for a periodic full evaluation
   */
  private static OciRequest buildInvokeRequest(URI invokeUrl, String reason, String cluster) {
    JsonObject payload = new JsonObject();
    payload.addProperty("cluster", cluster);
    JsonObject event = new JsonObject();
    event.add(reason, payload);
    return OciRequest.post(invokeUrl, event.toString());
  }

  /** Oracle answers a detached call when it has accepted it, and not when it has ended. */
  private static OciRequest toAsyncInvocation(OciRequest request) {
    return request.withOnlyHeader("fn-invoke-type", "detached");
  }
}
