package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.message.TaskResult.Recovery;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;

/**
 * Judges a service that is up by its monitors: whether its start has succeeded, and whether it has
 * failed since. Each method returns the service's next {@link Phase}.
 */
final class Monitoring {

  private final Definition definition;
  private final Health health;

  Monitoring(Definition definition, Health health) {
    this.definition = definition;
    this.health = health;
  }

  /** Waits until this deadline for every monitor of a started service to pass. */
  Phase verify(long instance, long deadlineNanos, long nowNanos) {
    health.monitors().beginVerifying(definition.current().monitors(), nowNanos);
    return runningIfAllOk(new Phase.Verifying(instance, deadlineNanos), nowNanos);
  }

  /** Watches a service that is taken to be up, with the monitors of the current definition. */
  Phase watch(long instance, long nowNanos, Outbox out) {
    health.monitors().end(out);
    health.monitors().beginWatching(definition.current().monitors(), nowNanos);
    return new Phase.Running(instance, nowNanos);
  }

  /** Switches to the monitors of the current definition. */
  Phase replaceMonitors(Phase.Monitored phase, long nowNanos, Outbox out) {
    Service spec = definition.current();
    health.monitors().end(out);
    if (phase instanceof Phase.Verifying) {
      // A wrong monitor is corrected while a start waits for it to pass.
      return verify(phase.instance(), Nanos.after(nowNanos, spec.startTimeout()), nowNanos);
    }
    health.monitors().beginWatching(spec.monitors(), nowNanos);
    return phase;
  }

  /** Runs the monitors that are due, and fails those that have timed out. */
  Phase advance(Phase.Monitored phase, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Unhealthy && nowNanos >= health.failures().restartAtNanos()) {
      return broken(out);
    }
    if (phase instanceof Phase.Running running) {
      health.hasRunFor(nowNanos - running.sinceNanos());
    }
    Phase next = phase;
    var target = new MonitorTarget.LocalService(definition.current());
    for (MonitorSet.Verdict late : health.monitors().advance(target, nowNanos, out)) {
      next = apply(next, late, nowNanos, out);
    }
    return next;
  }

  /** Takes the result of a monitor. Ignores that of any other task. */
  Phase finished(Phase phase, long task, TaskResult outcome, long nowNanos, Outbox out) {
    String known = health.monitors().warning();
    MonitorSet.Verdict verdict = health.monitors().finished(task, outcome, nowNanos);
    String warning = health.monitors().warning();
    if (warning != null && !warning.equals(known)) {
      out.warn(definition.current().name() + ": " + warning);
    }
    return verdict == null ? phase : apply(phase, verdict, nowNanos, out);
  }

  Phase exited(Phase.Running running, String detail, long nowNanos, Outbox out) {
    long ranForNanos = nowNanos - running.sinceNanos();
    return health.exited(definition.current(), detail, ranForNanos, nowNanos)
        ? broken(out)
        : running;
  }

  Phase timedOut(Phase.Verifying verifying, long nowNanos, Outbox out) {
    if (health.monitors().noneFailed()) {
      // A check cannot run because its program is missing, or it has a typo and has never passed.
      // The same goes for the next node, so a failover would only take a working service down.
      return running(verifying, nowNanos);
    }
    Service spec = definition.current();
    String limit = Durations.format(verifying.limit(spec));
    String detail = "not up within its start-timeout of " + limit + ": " + health.whyNotUp();
    // Nobody here can restart an external service, so a failed start would never be retried. Its
    // monitors go on, and show when it is back.
    if (Health.isExternal(spec)) {
      Phase running = running(verifying, nowNanos);
      health.failures().externalFailed(detail);
      return running;
    }
    health.failures().startFailed(detail, nowNanos);
    return awaitRestart(verifying, nowNanos, out);
  }

  /** Ends the monitors of a service that must be stopped before it can serve again. */
  Phase broken(Outbox out) {
    health.monitors().end(out);
    return new Phase.Broken();
  }

  private Phase apply(Phase phase, MonitorSet.Verdict verdict, long nowNanos, Outbox out) {
    if (verdict.showsAnExit()) {
      health.failures().backoff().processExited();
    }
    if (phase instanceof Phase.Running running) {
      if (health.monitors().allOk()) {
        health.failures().externalPassed();
      }
      return verdict.outcome() instanceof TaskResult.Failed failure
          ? failed(running, failure, verdict.monitor().onFail(), nowNanos, out)
          : running;
    }
    return phase instanceof Phase.Monitored waiting ? runningIfAllOk(waiting, nowNanos) : phase;
  }

  private Phase failed(
      Phase.Running running, TaskResult.Failed failure, OnFail onFail, long nowNanos, Outbox out) {
    Service spec = definition.current();
    long ranForNanos = nowNanos - running.sinceNanos();
    // A network manager removes the address from the interface. Restarting the whole group would
    // cause a longer outage than adding the address again.
    if (failure.recovery() == Recovery.RESTORE
        && health.failures().removed(failure.detail(), ranForNanos)) {
      out.warn("%s: %s, and is put back".formatted(spec.name(), failure.detail()));
      health.monitors().end(out);
      return new Phase.Removed();
    }
    if (!health.failed(spec, onFail, failure.detail(), ranForNanos, nowNanos)) {
      return running;
    }
    if (failure.recovery() == Recovery.AWAIT_START) {
      health.monitors().end(out);
      return new Phase.InTransition(true);
    }
    return awaitRestart(running, nowNanos, out);
  }

  /**
   * The backends of a proxy are away for a minute. If the proxy were stopped for the time of the
   * backoff, clients would wait for that long after the backends are back.
   */
  private Phase awaitRestart(Phase.Monitored phase, long nowNanos, Outbox out) {
    if (!health.failures().awaitsRetry(nowNanos)) {
      return broken(out);
    }
    health.monitors().awaitRecovery(nowNanos);
    return new Phase.Unhealthy(phase.instance(), phase instanceof Phase.Verifying);
  }

  private Phase runningIfAllOk(Phase.Monitored phase, long nowNanos) {
    return health.monitors().allOk() ? running(phase, nowNanos) : phase;
  }

  private Phase running(Phase.Monitored phase, long nowNanos) {
    health.recovered();
    health.monitors().verified();
    return new Phase.Running(phase.instance(), nowNanos);
  }
}
