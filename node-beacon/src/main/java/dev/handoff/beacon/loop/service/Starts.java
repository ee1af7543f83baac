package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.service.Phase.Launching.Purpose;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Durations;
import java.time.Duration;

/**
 * Runs a service's start action, and hands a started service to {@link Monitoring}. Each method
 * returns the service's next {@link Phase}.
 */
final class Starts {

  private final Definition definition;
  private final Health health;
  private final Recheck recheck;
  private final Monitoring monitoring;

  Starts(Definition definition, Health health, Recheck recheck, Monitoring monitoring) {
    this.definition = definition;
    this.health = health;
    this.recheck = recheck;
    this.monitoring = monitoring;
  }

  Phase startService(Purpose purpose, long nowNanos, Outbox out) {
    recheck.cancel(out);
    long task = out.nextTask();
    out.add(new Action.Start(task, definition.current()));
    return Phase.Launching.startingNow(task, purpose, definition.current(), nowNanos);
  }

  /** Kills the start action. */
  Phase abort(Phase.Launching launching, long nowNanos, Outbox out) {
    out.add(new Action.Kill(launching.task(), definition.current()));
    return new Phase.Aborting(launching.task(), Nanos.after(nowNanos, Phase.KILL_TIMEOUT));
  }

  Phase onStartFinished(Phase.Launching launching, TaskResult outcome, long nowNanos, Outbox out) {
    if (outcome instanceof TaskResult.Ok) {
      // A proxy hangs soon after its first start, and the other node is down. No restart has been
      // tried yet, so clients must not wait three minutes for one.
      if (Health.hasProcess(definition.current()) && health.failures().failCount() > 0) {
        health.failures().backoff().onProcessRestarted(nowNanos);
      }
      // After a start that was left to finish, the monitors get a timeout of their own.
      Duration timeout = launching.timeout(definition.current());
      long dueNanos = Nanos.after(launching.startedAtNanos(), timeout);
      long deadlineNanos = nowNanos < dueNanos ? dueNanos : Nanos.after(nowNanos, timeout);
      return monitoring.verifyStart(launching.task(), deadlineNanos, nowNanos);
    }
    // The machine is paused during a start, and systemd's own timeout ends it. A failed start
    // would ban a healthy service from this node.
    if (launching.pausedDuringStart() && health.failures().tryIgnoreFailedStart()) {
      out.warn(
          "%s did not start (%s), but the machine was paused meanwhile: retrying"
              .formatted(definition.current().name(), outcome.detail()));
    } else {
      recordStartActionFailure(launching, outcome.detail(), nowNanos, out);
    }
    return new Phase.Broken();
  }

  /**
   * Counts a failed start, which may move the group, and aborts the start unless it is a unit's.
   *
   * <p>A unit is left to finish, because a new start would repeat its work, for example a
   * database's crash recovery. Each further timeout counts too, so that a start that hangs reaches
   * any {@code migration-threshold}.
   */
  Phase onStartTimeout(Phase.Launching launching, long nowNanos, Outbox out) {
    Service spec = definition.current();
    Duration timeout = launching.timeout(spec);
    long dueNanos = Nanos.after(launching.startedAtNanos(), timeout);
    if (nowNanos < dueNanos) {
      return launching.withDeadline(dueNanos); // A new plan has raised the timeout.
    }
    recordStartActionFailure(launching, describeStartTimeout(timeout), nowNanos, out);
    long finalDeadlineNanos =
        Nanos.after(launching.startedAtNanos(), ServiceType.Systemd.MAX_START_TIME);
    if (!(spec.kind() instanceof ServiceType.Systemd) || nowNanos >= finalDeadlineNanos) {
      return abort(launching, nowNanos, out);
    }
    out.warn(spec.name() + " is left to finish its start, unless its group moves or stops");
    return launching.withDeadline(Math.min(Nanos.after(nowNanos, timeout), finalDeadlineNanos));
  }

  private String describeStartTimeout(Duration timeout) {
    if (!(definition.current().kind() instanceof ServiceType.InterfaceAddress address)) {
      return "still starting after its start-timeout of " + Durations.format(timeout);
    }
    // All else that the start of an address waits for has a shorter limit of its own.
    String cause =
        ": it waited for the instance metadata to show %s on an interface that has an address of its own"
            .formatted(address.address());
    return "did not start within " + Durations.format(timeout) + (address.loopback() ? "" : cause);
  }

  /** Counts the exit of a process whose monitors have not all passed yet as a failed start. */
  Phase onProcessExited(String detail, long nowNanos, Outbox out) {
    health.recordFailedStart(detail + " while it started", nowNanos, out);
    return new Phase.Broken();
  }

  /** Counts a failed restore as one normal failure: a start after a stop may still work. */
  private void recordStartActionFailure(
      Phase.Launching launching, String detail, long nowNanos, Outbox out) {
    switch (launching.purpose()) {
      case START -> health.recordFailedStart(detail, nowNanos, out);
      case RESTORE ->
          health.recordFailure(definition.current(), OnFail.RESTART, detail, 0, nowNanos);
    }
  }
}
