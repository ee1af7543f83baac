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
import java.util.Collections;
import java.util.List;

/**
 * Runs a service's start action, and hands a started service to {@link Monitoring}. Each method
 * returns the service's next {@link Phase}.
 */
final class Starts {

  /**
   * The least time that the monitors get after a live process was replaced. It equals the start
   * timeout that the recipes give a proxy.
   */
  private static final Duration MIN_TIME_AFTER_REPLACEMENT = Duration.ofSeconds(20);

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
      // If the service has failed before, delay the next restart of this process while it is alive.
      // Skip that delay of three minutes after a first start. Otherwise, if the process hangs and
      // no other node is up, clients would wait that long for its first restart.
      if (Health.hasProcess(definition.current()) && health.failures().failCount() > 0) {
        health.failures().backoff().onProcessRestarted(nowNanos);
      }
      return monitoring.verifyStart(planVerification(launching, nowNanos), nowNanos);
    }
    // Ignore one failed start if the machine was paused meanwhile, because the pause may have made
    // systemd's own timeout expire. Counting the failure would ban a healthy service from this
    // node.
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
   * Returns the phase in which the monitors verify a finished start action. They get the rest of
   * the start timeout to pass, or a full new timeout if the action was allowed to run beyond it.
   *
   * <p>After a live process was replaced, they get only a third of the timeout, because the cause
   * of such a failure often outlasts the restart, and the group should then fail over soon. If the
   * group has no other node, the new process keeps running and may still pass. The monitors always
   * get {@link #MIN_TIME_AFTER_REPLACEMENT}, and twice the time that they are known to need.
   */
  private Phase.Verifying planVerification(Phase.Launching launching, long nowNanos) {
    Duration timeout = launching.timeout(definition.current());
    long dueNanos = Nanos.after(launching.startedAtNanos(), timeout);
    long deadlineNanos = nowNanos < dueNanos ? dueNanos : Nanos.after(nowNanos, timeout);
    Duration third = Duration.ofSeconds(timeout.toSeconds() / 3);
    Duration twiceWarmUp = Duration.ofSeconds(2 * health.shortestWarmUp().toSeconds());
    Duration shortened = Collections.max(List.of(third, twiceWarmUp, MIN_TIME_AFTER_REPLACEMENT));
    long shortenedDeadlineNanos = Nanos.after(nowNanos, shortened);
    return launching.purpose() == Purpose.REPLACE && shortenedDeadlineNanos < deadlineNanos
        ? new Phase.Verifying(launching.task(), shortenedDeadlineNanos, shortened)
        : new Phase.Verifying(launching.task(), deadlineNanos, null);
  }

  /**
   * Records a start timeout as a failed start, which may move the group, and returns the next
   * phase. The start is aborted unless the service is a systemd unit that has not yet reached
   * {@link ServiceType.Systemd#MAX_START_TIME}.
   *
   * <p>A unit may finish its start, because a new start would repeat its work, for example a
   * database's crash recovery. Each further timeout is counted as another failure, so that a hung
   * start eventually reaches any {@code migration-threshold}.
   */
  Phase onStartTimeout(Phase.Launching launching, long nowNanos, Outbox out) {
    Service spec = definition.current();
    Duration timeout = launching.timeout(spec);
    long dueNanos = Nanos.after(launching.startedAtNanos(), timeout);
    if (nowNanos < dueNanos) {
      // Keep waiting, because a new plan has raised the start timeout.
      return launching.withDeadline(dueNanos);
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
    // Blame the timeout on the cloud's instance metadata. Waiting for the metadata is the only step
    // of adding an address that has no shorter timeout of its own.
    String cause =
        ": it waited for the instance metadata to show %s on an interface that has an address of its own"
            .formatted(address.address());
    return "did not start within " + Durations.format(timeout) + (address.loopback() ? "" : cause);
  }

  /**
   * Records a failed start because the process exited before all monitors had passed, and returns
   * the phase {@code Broken}.
   */
  Phase onProcessExited(String detail, long nowNanos, Outbox out) {
    health.recordFailedStart(detail + " while it started", nowNanos, out);
    return new Phase.Broken();
  }

  /**
   * Records the failure of a start action. A failed attempt to restore a removed address is
   * recorded as an ordinary failure instead of a failed start, because a full stop and start may
   * still work.
   */
  private void recordStartActionFailure(
      Phase.Launching launching, String detail, long nowNanos, Outbox out) {
    switch (launching.purpose()) {
      case START, REPLACE -> health.recordFailedStart(detail, nowNanos, out);
      case RESTORE ->
          health.recordFailure(definition.current(), OnFail.RESTART, detail, 0, nowNanos);
    }
  }
}
