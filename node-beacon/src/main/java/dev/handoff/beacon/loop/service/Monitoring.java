package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.message.TaskResult.Recovery;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;

/**
 * Uses a service's monitors to decide whether its start has succeeded, and whether it has failed
 * since. Each method returns the service's next {@link Phase}.
 */
final class Monitoring {

  private final Definition definition;
  private final Health health;

  Monitoring(Definition definition, Health health) {
    this.definition = definition;
    this.health = health;
  }

  /**
   * Starts the monitors of a service that was just started, and returns the next phase. The
   * monitors have until the given phase's deadline to pass.
   */
  Phase verifyStart(Phase.Verifying verifying, long nowNanos) {
    health.startVerifying(definition.current(), nowNanos);
    return transitionToRunningIfHealthy(verifying, nowNanos);
  }

  /**
   * Restarts the monitors from the service's current definition, and returns {@code Running}
   * without waiting for them to pass.
   */
  Phase monitorAsRunning(long instanceTask, long nowNanos, Outbox out) {
    health.monitors().stopMonitoring(out);
    health.monitors().startMonitoring(definition.current().monitors(), nowNanos);
    return new Phase.Running(instanceTask, nowNanos);
  }

  /**
   * Replaces the running monitors with those of the service's current definition, and returns the
   * next phase.
   */
  Phase replaceMonitors(Phase.Monitored phase, long nowNanos, Outbox out) {
    Service spec = definition.current();
    if (phase instanceof Phase.Verifying) {
      // Give the new monitors a full start timeout, because the start may have used up its time
      // waiting for a wrong monitor that the new plan corrects.
      health.monitors().stopMonitoring(out);
      return verifyStart(Phase.Verifying.startingNow(phase.instance(), spec, nowNanos), nowNanos);
    }
    health.monitors().replaceMonitors(spec.monitors(), nowNanos, out);
    return phase;
  }

  /** Runs the monitors that are due, and fails those that have timed out. */
  Phase advance(Phase.Monitored phase, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Unhealthy && nowNanos >= health.failures().restartAtNanos()) {
      return transitionToBroken(out);
    }
    if (phase instanceof Phase.Running running) {
      health.markProvenIfStable(nowNanos - running.sinceNanos());
    }
    Phase next = phase;
    var target = new MonitorTarget.LocalService(definition.current());
    for (MonitorSet.MonitorResult timeoutResult :
        health.monitors().advance(target, nowNanos, out)) {
      next = applyMonitorResult(next, timeoutResult, nowNanos, out);
    }
    return next;
  }

  /**
   * Applies the result of a monitor, and returns the service's next phase. Returns the phase
   * unchanged if the task is not one of this service's monitors.
   */
  Phase onMonitorResult(Phase phase, long task, TaskResult outcome, long nowNanos, Outbox out) {
    String previousWarning = health.monitors().warning();
    MonitorSet.MonitorResult result = health.monitors().onMonitorResult(task, outcome, nowNanos);
    String warning = health.monitors().warning();
    if (warning != null && !warning.equals(previousWarning)) {
      out.warn(definition.current().name() + ": " + warning);
    }
    return result == null ? phase : applyMonitorResult(phase, result, nowNanos, out);
  }

  Phase onProcessExited(Phase.Running running, String detail, long nowNanos, Outbox out) {
    long ranForNanos = nowNanos - running.sinceNanos();
    return health.recordProcessExit(definition.current(), detail, ranForNanos, nowNanos)
        ? transitionToBroken(out)
        : running;
  }

  Phase onVerificationTimeout(Phase.Verifying verifying, long nowNanos, Outbox out) {
    if (health.monitors().noneFailed()) {
      // Treat the service as running if its checks are only inconclusive, for example because a
      // check's program is missing, or a mistyped check has never passed. The next node would have
      // the same problem, so a failover would only take a working service down.
      return transitionToRunning(verifying, nowNanos);
    }
    Service spec = definition.current();
    String limit = Durations.format(verifying.timeout(spec));
    String within =
        verifying.shortenedTimeout() == null
            ? "its start-timeout of " + limit
            : limit + " of its restart";
    String detail = "not up within " + within + ": " + health.describeMonitorFailure();
    // Record the failure of an external service but keep its monitors running, so that they detect
    // its recovery. The beacon cannot restart an external service, so a failed start would never be
    // retried.
    if (Health.isExternal(spec)) {
      Phase running = transitionToRunning(verifying, nowNanos);
      health.failures().recordExternalFailure(detail);
      return running;
    }
    health.recordMonitorsNotPassing(spec, detail, nowNanos);
    return transitionToUnhealthyOrBroken(verifying, nowNanos, out);
  }

  /**
   * Stops the monitors and returns {@code Broken}, the phase of a service that must be stopped
   * before it can start again.
   */
  Phase transitionToBroken(Outbox out) {
    health.monitors().stopMonitoring(out);
    return new Phase.Broken();
  }

  private Phase applyMonitorResult(
      Phase phase, MonitorSet.MonitorResult result, long nowNanos, Outbox out) {
    if (result.indicatesProcessExit()) {
      health.failures().backoff().onProcessExited();
      health.markProcessGone();
    }
    if (TaskResult.RESTARTING.equals(result.outcome())) {
      health.recordStart(nowNanos);
    }
    if (phase instanceof Phase.Running running) {
      if (health.monitors().allOk()) {
        health.failures().recordExternalRecovery();
      }
      return result.outcome() instanceof TaskResult.Failed failure
          ? handleMonitorFailure(running, failure, result.monitor().onFail(), nowNanos, out)
          : running;
    }
    return phase instanceof Phase.Monitored waiting
        ? transitionToRunningIfHealthy(waiting, nowNanos)
        : phase;
  }

  private Phase handleMonitorFailure(
      Phase.Running running, TaskResult.Failed failure, OnFail onFail, long nowNanos, Outbox out) {
    Service spec = definition.current();
    long ranForNanos = nowNanos - running.sinceNanos();
    // If another program, such as a network manager, has removed the address from the interface,
    // only add the address again. Restarting the whole group would cause a longer outage.
    if (failure.recovery() == Recovery.RESTORE
        && health.failures().recordRemoval(failure.detail(), ranForNanos)) {
      out.warn("%s: %s, and is put back".formatted(spec.name(), failure.detail()));
      health.monitors().stopMonitoring(out);
      return new Phase.Removed();
    }
    if (!health.recordMonitorFailure(spec, onFail, failure.detail(), ranForNanos, nowNanos)) {
      return running;
    }
    if (failure.recovery() == Recovery.AWAIT_START) {
      health.monitors().stopMonitoring(out);
      return new Phase.InTransition(true);
    }
    return transitionToUnhealthyOrBroken(running, nowNanos, out);
  }

  /**
   * Returns {@code Unhealthy} if a failed service may keep running until its restart is due, or
   * else {@code Broken}.
   *
   * <p>A service that keeps running can recover by itself. For example, a proxy may fail its check
   * while its backends are down. If the proxy were stopped during the backoff, clients would have
   * to wait even after the backends are back.
   */
  private Phase transitionToUnhealthyOrBroken(Phase.Monitored phase, long nowNanos, Outbox out) {
    if (!health.failures().mayRunUntilRestart(nowNanos)) {
      return transitionToBroken(out);
    }
    health.monitors().startPollingForRecovery(nowNanos);
    return new Phase.Unhealthy(phase.instance(), phase instanceof Phase.Verifying);
  }

  private Phase transitionToRunningIfHealthy(Phase.Monitored phase, long nowNanos) {
    if (!health.monitors().allOk()) {
      return phase;
    }
    if (phase instanceof Phase.Verifying) {
      health.recordWarmUp(nowNanos);
    }
    return transitionToRunning(phase, nowNanos);
  }

  private Phase transitionToRunning(Phase.Monitored phase, long nowNanos) {
    health.markHealthy();
    health.recordStart(nowNanos);
    health.monitors().switchToNormalIntervals();
    return new Phase.Running(phase.instance(), nowNanos);
  }
}
