package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonObject;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Asks the controller's function to evaluate this cluster, without waiting for the result (a
 * detached invocation).
 *
 * <p>An urgent beat triggers a call that must not be lost. A failed call is retried with later
 * beats, with backoff. It never affects a beat's acknowledgement, so an outage of the function does
 * not make nodes isolate themselves. Periodic calls let the controller notice expired deadlines and
 * keep the function warm.
 */
final class ControllerTrigger {

  /** A cold function may need several seconds to accept the call. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(200);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);

  /** After this many doublings, {@link #INITIAL_BACKOFF} exceeds {@link #MAX_BACKOFF}. */
  private static final int MAX_DOUBLINGS = 6;

  private static final int ACCEPTED = 202;

  private final OciCall call;
  private final OciRequest urgent;
  private final OciRequest routine;
  private final @Nullable Duration interval;
  private final HostEnvironment host;

  /** Number of urgent beats. */
  private long urgentBeats;

  /** Number of urgent beats covered by an accepted call. */
  private long covered;

  private boolean inFlight;
  private int failures;
  private long notBeforeNanos = Long.MIN_VALUE;
  private long accepted;

  /**
   * @param function the function's base URL
   * @param interval interval of routine calls; zero: never
   */
  ControllerTrigger(
      OciCall call, URI function, String cluster, Duration interval, HostEnvironment host) {
    this.call = call;
    URI invoke = URI.create(function + "/actions/invoke");
    this.urgent = detached(invoke, "beat", cluster);
    this.routine = detached(invoke, "tick", cluster);
    this.interval = interval.isZero() ? null : interval;
    this.host = host;
    this.accepted = host.nanos().getAsLong();
  }

  /** Called after a beat is stored. */
  void beatStored(boolean isUrgent) {
    synchronized (this) {
      if (isUrgent) {
        urgentBeats++;
        notBeforeNanos = Long.MIN_VALUE;
      }
      if (inFlight || !isDue()) {
        return;
      }
      inFlight = true;
    }
    host.background().execute(this::catchUp);
  }

  /**
   * Calls the function and waits until it accepts. Used by a leaving node, which sends no more
   * beats.
   *
   * @throws StoreUnavailableException if the call was refused, or it is not known whether it
   *     arrived
   */
  void now() throws StoreUnavailableException {
    send(urgent);
  }

  private void send(OciRequest request) throws StoreUnavailableException {
    try {
      Response answer = call.send(request, TIMEOUT);
      if (answer.status() != ACCEPTED && !answer.isOk()) {
        throw new StoreUnavailableException(
            "the function was not called: " + OciCall.refusal(answer));
      }
    } catch (IOException e) {
      throw new StoreUnavailableException(
          "the function was not called: " + request.url() + ": " + e, e);
    }
  }

  private boolean isDue() {
    long nowNanos = host.nanos().getAsLong();
    boolean pending =
        urgentBeats > covered || (interval != null && nowNanos - accepted >= interval.toNanos());
    return pending && (notBeforeNanos == Long.MIN_VALUE || nowNanos - notBeforeNanos >= 0);
  }

  /** Repeats the call while urgent beats arrive during it. */
  private void catchUp() {
    boolean more = true;
    while (more) {
      long known = newest();
      @Nullable StoreUnavailableException failure = null;
      try {
        send(hasPendingUrgent(known) ? urgent : routine);
      } catch (StoreUnavailableException e) {
        failure = e;
      }
      more = ended(known, failure);
    }
  }

  private synchronized boolean hasPendingUrgent(long known) {
    return known > covered;
  }

  private synchronized long newest() {
    return urgentBeats;
  }

  /** Returns whether to call again immediately. */
  private synchronized boolean ended(long known, @Nullable StoreUnavailableException failure) {
    long nowNanos = host.nanos().getAsLong();
    if (failure == null) {
      if (failures > 0) {
        host.log().info("the function takes calls again");
      }
      failures = 0;
      notBeforeNanos = Long.MIN_VALUE;
      covered = known;
      accepted = nowNanos;
      inFlight = urgentBeats > covered;
      return inFlight;
    }
    if (failures == 0) {
      host.log().warn(failure.getMessage() + "; each beat tries again");
    }
    notBeforeNanos = nowNanos + pauseNanos(failures);
    failures++;
    inFlight = false;
    return false;
  }

  private static long pauseNanos(int failures) {
    long doubledNanos = INITIAL_BACKOFF.toNanos() << Math.min(failures, MAX_DOUBLINGS);
    return Math.min(doubledNanos, MAX_BACKOFF.toNanos());
  }

  /**
   * @param reason {@code beat} for an urgent beat, {@code tick} for a periodic full evaluation
   */
  private static OciRequest detached(URI invoke, String reason, String cluster) {
    JsonObject which = new JsonObject();
    which.addProperty("cluster", cluster);
    JsonObject event = new JsonObject();
    event.add(reason, which);
    return OciRequest.post(invoke, event.toString()).with("fn-invoke-type", "detached");
  }
}
