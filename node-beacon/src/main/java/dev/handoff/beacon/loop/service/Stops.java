package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import java.time.Duration;

/**
 * Runs a service's stop action, and kills it if it fails. Each method returns the service's next
 * {@link Phase}.
 */
final class Stops {

  /** Retry delay after a failed stop. */
  static final Duration STUCK_INTERVAL = Duration.ofSeconds(5);

  private final Definition definition;
  private final Health health;
  private final Recheck recheck;
  private final Kills kills;

  /**
   * Whether the present process has been killed. If it survives, further kills are not reported.
   */
  private boolean killReported;

  Stops(Definition definition, Health health, Recheck recheck, Kills kills) {
    this.definition = definition;
    this.health = health;
    this.recheck = recheck;
    this.kills = kills;
  }

  Phase begin(long nowNanos, Outbox out) {
    return begin(false, nowNanos, out);
  }

  Phase begin(boolean lingers, long nowNanos, Outbox out) {
    Service spec = definition.current();
    recheck.cancel(out);
    health.monitors().end(out);
    long task = out.nextTask();
    out.add(new Action.Stop(task, spec, lingers));
    return new Phase.Stopping(task, Nanos.after(nowNanos, spec.stopTimeout()), null);
  }

  Phase ended(Phase.Stopping stopping, TaskResult outcome, long nowNanos, Outbox out) {
    if (outcome instanceof TaskResult.Ok) {
      return stopped();
    }
    // A failed stop is followed by one kill. If that fails too, the beat must say so, because only
    // fencing or a person can free the group.
    return stopping.failure() == null
        ? kill(stopping, outcome.detail(), nowNanos, out)
        : stuck(stopping.failure() + ": " + outcome.detail(), nowNanos);
  }

  Phase timedOut(Phase.Stopping stopping, long nowNanos, Outbox out) {
    if (stopping.failure() != null) {
      return stuck(stopping.failure(), nowNanos);
    }
    String limit = Durations.format(stopping.limit(definition.current()));
    String failure = "did not stop within its stop-timeout of " + limit;
    // For other kinds of service, only the stop action is killed, and the stop fails.
    if (Health.hasProcess(definition.current()) && !killReported) {
      killReported = true;
      kills.add(definition.current().name(), "it " + failure, nowNanos, out);
    }
    return kill(stopping, failure, nowNanos, out);
  }

  /** Notes that nothing of the service is left, so that a new definition can apply. */
  Phase stopped() {
    killReported = false;
    health.gone();
    if (definition.applySuccessor()) {
      health.failures().settled();
    }
    return new Phase.Stopped();
  }

  private Phase kill(Phase.Stopping stopping, String failure, long nowNanos, Outbox out) {
    out.add(new Action.Kill(stopping.task(), definition.current()));
    return new Phase.Stopping(stopping.task(), Nanos.after(nowNanos, Phase.KILL_LIMIT), failure);
  }

  private Phase stuck(String detail, long nowNanos) {
    health.failures().setProblem(detail);
    return new Phase.Stuck(Nanos.after(nowNanos, STUCK_INTERVAL));
  }
}
