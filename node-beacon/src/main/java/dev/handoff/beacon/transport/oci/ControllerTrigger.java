package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonObject;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Invokes the controller's function in the background to evaluate this cluster. Heartbeats do not
 * wait for the result.
 *
 * <p>An urgent heartbeat triggers a call that must not be lost, so a failed call is retried with
 * backoff after later heartbeats. A failed call never affects a heartbeat's acknowledgement, so an
 * outage of the function does not make nodes fence themselves. Periodic calls let the controller
 * notice expired deadlines and keep the function warm.
 *
 * <p>Urgent calls are coalesced to avoid cold starts: each container of the function handles one
 * call at a time, and one failure causes several urgent heartbeats within a second. An urgent call
 * stays open until its evaluation has ended, and a single further call then covers all urgent
 * heartbeats that were stored in the meantime. Those heartbeats are hardly delayed, because the
 * running evaluation rereads the heartbeats every second. A periodic evaluation may pause for
 * longer, so later calls do not wait for it to end.
 */
final class ControllerTrigger {

  /**
   * How long to wait for a response before the function is called again. A cold start takes several
   * seconds.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The read timeout of an urgent call, which covers a cold start and a whole evaluation. Closing
   * the connection earlier might cancel the evaluation.
   */
  private static final Duration EVALUATION_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(200);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

  /** After this many doublings, {@link #INITIAL_BACKOFF} exceeds {@link #MAX_BACKOFF}. */
  private static final int MAX_DOUBLINGS = 6;

  private static final int ACCEPTED = 202;

  /**
   * One call of the controller's function.
   *
   * @param urgentBeatCount the total number of urgent heartbeats that were stored before the call
   *     started
   */
  private record Attempt(long urgentBeatCount, boolean isUrgent, long startNanos) {}

  private final OciCall call;
  private final OciRequest urgentRequest;
  private final OciRequest periodicRequest;
  private final @Nullable Duration interval;
  private final HostEnvironment host;

  /** The total number of urgent heartbeats that were stored. */
  private long urgentBeats;

  /** The number of urgent heartbeats for which the controller has been invoked successfully. */
  private long coveredUrgentBeats;

  /** The newest call of the function, or null if that call has ended. */
  private @Nullable Attempt pendingAttempt;

  private int consecutiveFailures;
  private long notBeforeNanos = Long.MIN_VALUE;

  /**
   * When the last periodic call was accepted, on the monotonic clock. Urgent calls do not reset
   * this time, because only a periodic evaluation publishes the metrics for the alarms. For
   * example, if an alert cannot be delivered, the node sends urgent reminders for many minutes, and
   * the alarms must still report the problem.
   */
  private long lastPeriodicCallNanos;

  /**
   * Creates a trigger for one cluster.
   *
   * @param function the function's base URL
   * @param interval the interval of periodic calls, or zero to make none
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

  /**
   * Records that a heartbeat was stored, and calls the function in the background if an urgent or
   * periodic call is due.
   */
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
   * Calls the function and waits until the call is accepted. A node that is shutting down uses
   * this, because it sends no later heartbeat that could trigger a retry.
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
      return; // Ignore the failure, because a newer call has already replaced this attempt.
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
   * @param reason {@code beat} for an urgent heartbeat, {@code tick} for a periodic full evaluation
   */
  private static OciRequest buildInvokeRequest(URI invokeUrl, String reason, String cluster) {
    JsonObject payload = new JsonObject();
    payload.addProperty("cluster", cluster);
    JsonObject event = new JsonObject();
    event.add(reason, payload);
    return OciRequest.post(invokeUrl, event.toString());
  }

  /**
   * Returns a copy of the request that invokes the function asynchronously. Oracle responds to such
   * a "detached" call as soon as it is accepted.
   */
  private static OciRequest toAsyncInvocation(OciRequest request) {
    return request.withOnlyHeader("fn-invoke-type", "detached");
  }
}
