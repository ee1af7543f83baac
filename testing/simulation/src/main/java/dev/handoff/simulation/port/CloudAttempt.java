package dev.handoff.simulation.port;

import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;

/**
 * One attempt to call the cloud's API, under the same {@link AttemptTimeout} as our adapters use.
 */
final class CloudAttempt {

  private static final long QUICK_NANOS = Duration.ofMillis(40).toNanos();
  private static final long USUAL_NANOS = Duration.ofMillis(400).toNanos();

  /** A slow cloud takes between these two times, which lie on both sides of the usual limits. */
  private static final Duration LEAST_DELAY = Duration.ofSeconds(1);

  private static final Duration MOST_DELAY = Duration.ofSeconds(9);

  private final Invocation function;
  private final String call;
  private final long beganNanos;
  private final Duration limit;
  private final Duration delay;

  /** Sends the request. */
  CloudAttempt(Invocation function, String call) {
    this.function = function;
    this.call = call;
    function.enter(call, QUICK_NANOS, USUAL_NANOS);
    beganNanos = nowNanos();
    limit = function.timeout().timeoutAt(beganNanos);
    // A fault keeps its delay. If each call drew its own, a retry would soon get a short one.
    int spread = (int) MOST_DELAY.minus(LEAST_DELAY).toMillis();
    delay =
        function.strikes(FaultKind.CLOUD_SLOW)
            ? LEAST_DELAY.plusMillis(
                function.cloud().faults().of(FaultKind.CLOUD_SLOW).choose(spread))
            : Duration.ZERO;
  }

  /**
   * Reads something, and returns whether the answer came.
   *
   * @param repeats whether a short attempt that times out is followed by a long one
   */
  static boolean read(Invocation function, boolean repeats) {
    CloudAttempt attempt = new CloudAttempt(function, "locate");
    boolean answered = attempt.end(!function.strikes(FaultKind.CLOUD_DOWN));
    return answered
        || (repeats
            && attempt.limit.compareTo(AttemptTimeout.LONGEST) < 0
            && read(function, false));
  }

  /** Does something when the cloud gets to the request, even if the caller has given up by then. */
  void onceServed(Runnable effect) {
    if (delay.isZero()) {
      effect.run();
    } else {
      function.cloud().queue().after(delay, effect);
    }
  }

  /**
   * Waits for the answer, and returns whether it came in time. A silent call costs its timeout.
   *
   * @param isAnswered whether the cloud answers at all
   */
  boolean end(boolean isAnswered) {
    boolean inTime = isAnswered && delay.compareTo(limit) < 0;
    Duration wait = inTime ? delay : limit;
    if (wait.isPositive()) {
      function.sleep(wait.toNanos());
    }
    function.timeout().recordAttempt(beganNanos, nowNanos());
    function.leave(call, QUICK_NANOS, USUAL_NANOS);
    return inTime;
  }

  private long nowNanos() {
    return function.cloud().queue().nowNanos();
  }
}
