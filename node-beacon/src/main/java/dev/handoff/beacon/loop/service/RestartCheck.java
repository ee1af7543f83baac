package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Periodically runs the backup check of a running service, to find out whether the service could
 * restart. No {@link Recheck} inspects a running service, so nothing else would notice a broken
 * configuration, or a start or stop command that the beacon refuses. A failure is only reported,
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

  /** The check that runs periodically, or null if none does. */
  private Monitor.@Nullable Check check;

  /**
   * Starts or stops the periodic check if the service's state or its {@code backup-check} has
   * changed, and runs the check when it is due.
   */
  void advance(Service spec, boolean isRunning, long nowNanos, Outbox out) {
    Monitor.Check required = isRunning ? requiredCheck(spec) : null;
    if (!Objects.equals(required, check)) {
      check = required;
      monitors.stopMonitoring(out);
      if (required != null) {
        // Delay the beacon's own check, because a start that has just succeeded has passed it.
        Duration delay = required instanceof Monitor.Check.Own ? INTERVAL : null;
        monitors.startMonitoring(
            List.of(new Monitor(required, INTERVAL, TIMEOUT, Monitor.OnFail.IGNORE, delay, RETRY)),
            nowNanos);
      }
    }
    if (required != null) {
      monitors.advance(new MonitorTarget.BackupCheck(spec), nowNanos, out);
    }
  }

  /**
   * Returns the check for a running service, or null if it needs none. The {@code backup-check}
   * command runs only beside a service that runs everywhere. For any other service, that command
   * may expect the service to be stopped, so only the beacon's own check runs.
   */
  private static Monitor.@Nullable Check requiredCheck(Service spec) {
    if (spec.runs() == Service.Runs.EVERYWHERE && !spec.backupCheck().isEmpty()) {
      return new Monitor.Check.Command(spec.backupCheck());
    }
    return switch (spec.kind()) {
      case ServiceType.External _, ServiceType.InterfaceAddress _ -> null;
      case ServiceType.Systemd _,
          ServiceType.Supervised _,
          ServiceType.Command _,
          ServiceType.Ocf _ ->
          new Monitor.Check.Own();
    };
  }

  /** Records the result of the backup check. Ignores the result if it belongs to another task. */
  void onMonitorResult(long task, TaskResult outcome, long nowNanos) {
    monitors.onMonitorResult(task, outcome, nowNanos);
  }

  /** Returns the error of the backup check, or null if the check is not failing. */
  @Nullable String failureDetail() {
    TaskResult.Failed failed = monitors.failure();
    return failed == null ? null : failed.detail();
  }

  /** Returns why the backup check could not run, or null if nothing prevented it. */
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
