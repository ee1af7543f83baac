package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import java.time.Duration;

/**
 * Runs a service's stop action, and follows a failed stop with a kill. Each method returns the
 * service's next {@link Phase}.
 */
final class Stops {

  /** Retry delay after a failed stop. */
  static final Duration STOP_RETRY_INTERVAL = Duration.ofSeconds(5);

  private final Definition definition;
  private final Health health;
  private final Recheck recheck;
  private final Kills kills;

  /**
   * Whether a kill of the service's current process has been reported. If the process survives,
   * further kills are not reported.
   */
  private boolean killReported;

  Stops(Definition definition, Health health, Recheck recheck, Kills kills) {
    this.definition = definition;
    this.health = health;
    this.recheck = recheck;
    this.kills = kills;
  }

  Phase stopService(long nowNanos, Outbox out) {
    return stopService(false, nowNanos, out);
  }

  Phase stopService(boolean delaysAddressRemoval, long nowNanos, Outbox out) {
    return runStopAction(delaysAddressRemoval, false, nowNanos, out);
  }

  /** Stops a service again whose previous stop has failed. */
  Phase retryStop(long nowNanos, Outbox out) {
    return runStopAction(false, true, nowNanos, out);
  }

  private Phase runStopAction(
      boolean delaysAddressRemoval, boolean isRetry, long nowNanos, Outbox out) {
    Service spec = definition.current();
    recheck.cancel(out);
    health.monitors().stopMonitoring(out);
    long task = out.nextTask();
    out.add(new Action.Stop(task, spec, delaysAddressRemoval));
    return new Phase.Stopping(task, Nanos.after(nowNanos, spec.stopTimeout()), null, isRetry);
  }

  Phase onStopFinished(Phase.Stopping stopping, TaskResult outcome, long nowNanos, Outbox out) {
    if (outcome instanceof TaskResult.Ok(String warning)) {
      if (!warning.isEmpty()) {
        out.warn(definition.current().name() + ": " + warning);
      }
      return transitionToStopped();
    }
    // Follow a failed stop with one kill. If the kill fails too, mark the service as stuck so that
    // the heartbeat reports it, because only fencing or an operator can then free the group.
    return stopping.failure() == null
        ? escalateToKill(stopping, outcome.detail(), nowNanos, out)
        : transitionToStuck(stopping.failure() + ": " + outcome.detail(), nowNanos);
  }

  Phase onStopTimeout(Phase.Stopping stopping, long nowNanos, Outbox out) {
    if (stopping.failure() != null) {
      return transitionToStuck(stopping.failure(), nowNanos);
    }
    String limit = Durations.format(stopping.timeout(definition.current()));
    String failure = "did not stop within its stop-timeout of " + limit;
    // Report a kill only for a supervised process or a systemd unit. For other service types, the
    // kill ends only the stop action and not the service, so the stop fails.
    if (Health.hasProcess(definition.current()) && !killReported) {
      killReported = true;
      kills.recordKill(definition.current().name(), "it " + failure, nowNanos, out);
    }
    return escalateToKill(stopping, failure, nowNanos, out);
  }

  /**
   * Records that the service has stopped completely, applies any pending definition, and returns
   * the phase {@code Stopped}.
   */
  Phase transitionToStopped() {
    killReported = false;
    health.clearProcessExit();
    if (definition.applyPending()) {
      health.failures().resetProblemAndBackoff();
    }
    return new Phase.Stopped();
  }

  private Phase escalateToKill(Phase.Stopping stopping, String failure, long nowNanos, Outbox out) {
    out.add(new Action.Kill(stopping.task(), definition.current()));
    return new Phase.Stopping(
        stopping.task(), Nanos.after(nowNanos, Phase.KILL_TIMEOUT), failure, stopping.isRetry());
  }

  private Phase transitionToStuck(String detail, long nowNanos) {
    health.failures().setProblem(detail);
    return new Phase.Stuck(Nanos.after(nowNanos, STOP_RETRY_INTERVAL));
  }
}
