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
   * @param covers the number of urgent beats before it
   */
  private record Attempt(long covers, boolean isUrgent, long startNanos) {}

  private final OciCall call;
  private final OciRequest urgent;
  private final OciRequest routine;
  private final @Nullable Duration interval;
  private final HostEnvironment host;

  /** Number of urgent beats. */
  private long urgentBeats;

  /** Number of urgent beats covered by a call that has succeeded. */
  private long covered;

  /** The newest call, until it has ended. */
  private @Nullable Attempt open;

  private int failures;
  private long notBeforeNanos = Long.MIN_VALUE;

  /**
   * When the last periodic call was accepted. An urgent call cannot replace one: while an alert
   * cannot be sent, the node sends reminders for many minutes, and only a periodic evaluation posts
   * the metrics for the alarms that report this.
   */
  private long routineNanos;

  /**
   * Creates a trigger for one cluster.
   *
   * @param function the function's base URL
   * @param interval interval of routine calls; zero: never
   */
  ControllerTrigger(
      OciCall call, URI function, String cluster, Duration interval, HostEnvironment host) {
    this.call = call;
    URI invoke = URI.create(function + "/actions/invoke");
    this.urgent = event(invoke, "beat", cluster);
    this.routine = detached(event(invoke, "tick", cluster));
    this.interval = interval.isZero() ? null : interval;
    this.host = host;
    this.routineNanos = host.nanos().getAsLong();
  }

  /** Called after a beat is stored. */
  void beatStored(boolean isUrgent) {
    synchronized (this) {
      if (isUrgent) {
        urgentBeats++;
        notBeforeNanos = Long.MIN_VALUE;
      }
    }
    callIfDue();
  }

  /**
   * Calls the function and waits until it accepts. Used by a leaving node, which sends no more
   * beats.
   *
   * @throws StoreUnavailableException if the call was refused, or it is not known whether it
   *     arrived
   */
  void now() throws StoreUnavailableException {
    send(detached(urgent), TIMEOUT);
  }

  private void send(OciRequest request, Duration timeout) throws StoreUnavailableException {
    try {
      Response answer = call.send(request, timeout);
      if (answer.status() != ACCEPTED && !answer.isOk()) {
        throw new StoreUnavailableException(
            "the call of the function failed: " + OciCall.refusal(answer));
      }
    } catch (IOException e) {
      throw new StoreUnavailableException(
          "the call of the function failed: " + request.url() + ": " + e, e);
    }
  }

  private synchronized void callIfDue() {
    long nowNanos = host.nanos().getAsLong();
    boolean isUrgent = urgentBeats > covered;
    boolean due = isUrgent || (interval != null && nowNanos - routineNanos >= interval.toNanos());
    boolean awaited = open != null && nowNanos - open.startNanos() < TIMEOUT.toNanos();
    boolean pausing = notBeforeNanos != Long.MIN_VALUE && nowNanos - notBeforeNanos < 0;
    if (due && !awaited && !pausing) {
      Attempt attempt = new Attempt(urgentBeats, isUrgent, nowNanos);
      open = attempt;
      host.background().execute(() -> run(attempt));
    }
  }

  private void run(Attempt attempt) {
    try {
      if (attempt.isUrgent()) {
        send(urgent, EVALUATION_TIMEOUT);
      } else {
        send(routine, TIMEOUT);
      }
      succeeded(attempt);
    } catch (StoreUnavailableException e) {
      failed(attempt, e);
    }
  }

  private synchronized void succeeded(Attempt attempt) {
    if (failures > 0) {
      host.log().info("the function takes calls again");
    }
    failures = 0;
    notBeforeNanos = Long.MIN_VALUE;
    covered = Math.max(covered, attempt.covers());
    if (!attempt.isUrgent()) {
      routineNanos = host.nanos().getAsLong();
    }
    if (attempt.equals(open)) {
      open = null;
      callIfDue();
    }
  }

  private synchronized void failed(Attempt attempt, StoreUnavailableException failure) {
    if (!attempt.equals(open)) {
      return; // It was repeated long ago.
    }
    if (failures == 0) {
      host.log().warn(failure.getMessage() + "; each heartbeat tries again");
    }
    notBeforeNanos = host.nanos().getAsLong() + pauseNanos(failures);
    failures++;
    open = null;
  }

  private static long pauseNanos(int failures) {
    long doubledNanos = INITIAL_BACKOFF.toNanos() << Math.min(failures, MAX_DOUBLINGS);
    return Math.min(doubledNanos, MAX_BACKOFF.toNanos());
  }

  /**
   * Returns the request that invokes the function.
   *
   * @param reason {@code beat} for an urgent beat, {@code tick} for a periodic full evaluation
   */
  private static OciRequest event(URI invoke, String reason, String cluster) {
    JsonObject which = new JsonObject();
    which.addProperty("cluster", cluster);
    JsonObject event = new JsonObject();
    event.add(reason, which);
    return OciRequest.post(invoke, event.toString());
  }

  /** Oracle answers a detached call when it has accepted it, and not when it has ended. */
  private static OciRequest detached(OciRequest request) {
    return request.with("fn-invoke-type", "detached");
  }
}
