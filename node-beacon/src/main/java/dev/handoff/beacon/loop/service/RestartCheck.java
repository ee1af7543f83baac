package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Periodically runs the {@code backup-check} of a running service that has {@code runs:
 * everywhere}, to find out whether the service could restart. Such a service is never stopped on a
 * backup, so no {@link Recheck} would notice a broken configuration. A failure is only reported,
 * because the running server still works.
 */
final class RestartCheck {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The retry policy, which reports only a second consecutive failure, because a single run may
   * have read a file while it was being written.
   */
  private static final Monitor.Retry RETRY = new Monitor.Retry(2, Duration.ofSeconds(10));

  private final MonitorSet monitors = new MonitorSet();
  private List<String> command = List.of();

  /**
   * Starts or stops the periodic check if the service's state or its {@code backup-check} has
   * changed, and runs the check when it is due.
   */
  void advance(Service spec, boolean isRunning, long nowNanos, Outbox out) {
    List<String> requiredCommand =
        isRunning && spec.runs() == Service.Runs.EVERYWHERE ? spec.backupCheck() : List.of();
    if (!requiredCommand.equals(command)) {
      command = requiredCommand;
      monitors.stopMonitoring(out);
      if (!command.isEmpty()) {
        startPeriodicCheck(nowNanos);
      }
    }
    if (!command.isEmpty()) {
      monitors.advance(new MonitorTarget.BackupCheck(spec.name()), nowNanos, out);
    }
  }

  private void startPeriodicCheck(long nowNanos) {
    List<Monitor> check =
        List.of(
            new Monitor(
                new Monitor.Check.Command(command),
                INTERVAL,
                TIMEOUT,
                Monitor.OnFail.IGNORE,
                null,
                RETRY));
    monitors.startMonitoring(check, nowNanos);
  }

  /**
   * Records the result of the {@code backup-check}. Ignores the result if it belongs to another
   * task.
   */
  void onMonitorResult(long task, TaskResult outcome, long nowNanos) {
    monitors.onMonitorResult(task, outcome, nowNanos);
  }

  /** Returns the error of the {@code backup-check}, or null if the check is not failing. */
  @Nullable String failureDetail() {
    TaskResult.Failed failed = monitors.failure();
    return failed == null ? null : failed.detail();
  }

  /** Returns why the {@code backup-check} could not run, or null if nothing prevented it. */
  @Nullable String uncheckedReason() {
    TaskResult.Unknown unknown = monitors.unknownResult();
    return unknown == null ? null : unknown.detail();
  }

  /** Returns the warning of a {@code backup-check} that passed, or null if there was no warning. */
  @Nullable String warning() {
    return monitors.warning();
  }

  long nextWakeNanos() {
    return monitors.nextWakeNanos();
  }
}
