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
 * Runs the {@code backup-check} of a service that runs everywhere, while it runs. Such a service is
 * never stopped on a backup, so no {@link Recheck} would find that its configuration is broken. A
 * failure is only reported, because the running server still serves.
 */
final class RestartCheck {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** One failure may have met a file that was being written. */
  private static final Monitor.Retry RETRY = new Monitor.Retry(2, Duration.ofSeconds(10));

  private final MonitorSet monitors = new MonitorSet();
  private List<String> command = List.of();

  /** Begins or ends the check as the service has changed, and runs it when it is due. */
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

  /** Records a result. Ignores that of any other task. */
  void onMonitorResult(long task, TaskResult outcome, long nowNanos) {
    monitors.onMonitorResult(task, outcome, nowNanos);
  }

  /** Returns how the check fails; null: it does not. */
  @Nullable String failureDetail() {
    TaskResult.Failed failed = monitors.failure();
    return failed == null ? null : failed.detail();
  }

  /** Returns why the check could not be made, or null. */
  @Nullable String uncheckedReason() {
    TaskResult.Unknown unknown = monitors.unknownResult();
    return unknown == null ? null : unknown.detail();
  }

  /** Returns what the check warned of although it passed, or null. */
  @Nullable String warning() {
    return monitors.warning();
  }

  long nextWakeNanos() {
    return monitors.nextWakeNanos();
  }
}
