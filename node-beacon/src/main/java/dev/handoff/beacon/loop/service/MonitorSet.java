package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.events.spec.Monitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Schedules one target's monitors and keeps their latest results. Runs of one monitor never
 * overlap.
 *
 * <p>A {@code start-delay} postpones a monitor's first run, and the service counts as up without
 * it. Pacemaker also considers a resource started when its start ends, and only then passes a
 * delayed monitor to the executor, whether the resource was started or found running.
 */
public final class MonitorSet {

  /** Monitor interval while the service is coming up. */
  static final Duration VERIFYING_INTERVAL = Duration.ofMillis(100);

  /** Monitor interval while a failed service waits for its restart. */
  static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);

  /** Result of one run. */
  record MonitorResult(Monitor monitor, TaskResult outcome) {
    /** Returns whether a check has failed that looks for the process, and sends it no request. */
    boolean indicatesProcessExit() {
      return switch (monitor.check()) {
        case Monitor.Check.Own _, Monitor.Check.PidFile _, Monitor.Check.Processes _ ->
            outcome instanceof TaskResult.Failed;
        default -> false;
      };
    }
  }

  private final List<MonitorState> monitorStates = new ArrayList<>();

  /** The checks that have not passed on any node by the plan, and those that have here since. */
  private List<Monitor.Check> checksUnprovenInPlan = List.of();

  private final Set<Monitor.Check> checksPassedOnThisNode = new HashSet<>();

  /** The interval of monitors that have yet to pass; null: the service is up. */
  private @Nullable Duration fastPollInterval;

  /** Polls a newly started service at a short interval, after any start delay. */
  void startVerifying(List<Monitor> monitors, long nowNanos) {
    monitorStates.clear();
    monitors.forEach(monitor ->
        monitorStates.add(
            new MonitorState(monitor, Nanos.after(nowNanos, monitor.startDelayOrZero()))));
    fastPollInterval = VERIFYING_INTERVAL;
  }

  /** Polls a service that has failed, until its monitors pass again. */
  void startPollingForRecovery(long nowNanos) {
    fastPollInterval = RECOVERY_INTERVAL;
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Failed || state.nextRunNanos == Nanos.NEVER) {
        state.nextRunNanos = Math.min(state.nextRunNanos, Nanos.after(nowNanos, fastPollInterval));
      }
    }
  }

  /** Makes each monitor due now whose last run has failed. */
  void repeatFailedChecks(long nowNanos) {
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Failed) {
        state.nextRunNanos = nowNanos;
      }
    }
  }

  /** Monitors a running service, after any start delay. */
  public void startMonitoring(List<Monitor> monitors, long nowNanos) {
    startVerifying(monitors, nowNanos);
    fastPollInterval = null;
  }

  /**
   * Notes which checks have not passed on any node. One that has only failed here is run again as
   * soon as it has passed elsewhere, because its failure counts from then on.
   */
  void setUnprovenChecks(List<Monitor.Check> unprovenChecks, long nowNanos) {
    checksPassedOnThisNode.retainAll(unprovenChecks);
    checksUnprovenInPlan = unprovenChecks;
    for (MonitorState state : monitorStates) {
      if (state.firstIgnoredError != null && !hasNeverPassedOnAnyNode(state)) {
        state.nextRunNanos = Math.min(state.nextRunNanos, nowNanos);
      }
    }
  }

  private boolean hasNeverPassedOnAnyNode(MonitorState state) {
    Monitor.Check check = state.monitor.check();
    return checksUnprovenInPlan.contains(check) && !checksPassedOnThisNode.contains(check);
  }

  /** Returns whether an unproven check has no result yet. */
  boolean awaitsResultOfUnprovenCheck() {
    for (MonitorState state : monitorStates) {
      if (state.lastResult == null && hasNeverPassedOnAnyNode(state)) {
        return true;
      }
    }
    return false;
  }

  /** Returns how an unproven check has failed, or null. A service that starts still has time. */
  @Nullable String neverPassedError() {
    for (MonitorState state : monitorStates) {
      if (state.firstIgnoredError != null && fastPollInterval == null) {
        return state.firstIgnoredError;
      }
    }
    return null;
  }

  /** Switches to the normal intervals once the service is up. */
  void switchToNormalIntervals() {
    fastPollInterval = null;
    for (MonitorState state : monitorStates) {
      if (!state.isInStartDelay()) {
        state.nextRunNanos = Nanos.after(state.lastRunStartNanos, state.monitor.interval());
      }
    }
  }

  /** Stops watching. */
  public void stopMonitoring(Outbox out) {
    monitorStates.forEach(state -> state.cancelRun(out));
    monitorStates.clear();
  }

  /** Abandons and repeats the checks after the beacon was paused. */
  public void resetAfterPause(long nowNanos, Outbox out) {
    for (MonitorState state : monitorStates) {
      state.cancelRun(out);
      if (!state.isInStartDelay()) {
        state.nextRunNanos = nowNanos;
      }
    }
  }

  /**
   * Runs the monitors now because the service's supervisor reports it down. A check in flight may
   * predate that, so it is repeated. A failure is then no hiccup, and counts whatever {@code fall}
   * is.
   *
   * <p>The monitors may all pass although the unit is dead, for example if they ask another host.
   * So the built-in check is added to them until it passes.
   */
  void confirmDown(long nowNanos) {
    List<Monitor> monitors = monitorStates.stream().map(state -> state.monitor).toList();
    if (monitors.stream().noneMatch(monitor -> monitor.check() instanceof Monitor.Check.Own)) {
      MonitorState confirmation = new MonitorState(Monitor.builtInMonitorFor(monitors), nowNanos);
      confirmation.temporary = true;
      monitorStates.add(confirmation);
    }
    for (MonitorState state : monitorStates) {
      state.reportedDown = true;
      if (state.task != 0) {
        state.rerunRequested = true;
      } else if (!state.isInStartDelay()) {
        state.nextRunNanos = nowNanos;
      }
    }
  }

  /** Returns whether the check that {@link #confirmDown} has added has yet to pass. */
  boolean isConfirmingDown() {
    return monitorStates.stream().anyMatch(state -> state.temporary);
  }

  /**
   * Accounts for a pause. It can make a running check fail, even one with its own timer, so such a
   * failure is retried once.
   */
  void onPause(Pause pause) {
    for (MonitorState state : monitorStates) {
      if (state.task != 0 && pause.isSignificantFor(state.monitor.timeout())) {
        state.deadlineNanos = Nanos.after(state.deadlineNanos, pause.atMostNanos());
        state.pausedDuringRun = true;
      }
    }
  }

  /**
   * Runs due monitors and abandons those that timed out.
   *
   * @return the timeout failures
   */
  public List<MonitorResult> advance(MonitorTarget target, long nowNanos, Outbox out) {
    List<MonitorResult> timeouts = new ArrayList<>();
    for (MonitorState state : monitorStates) {
      if (state.task != 0 && nowNanos >= state.deadlineNanos) {
        state.cancelRun(out);
        MonitorResult verdict =
            recordResultAndReschedule(
                state, TaskResult.timedOut(state.monitor.timeout()), nowNanos);
        if (verdict != null) {
          timeouts.add(verdict);
        }
      }
      if (state.task == 0 && nowNanos >= state.nextRunNanos) {
        state.startRun(target, nowNanos, out);
      }
    }
    return timeouts;
  }

  /** Records a result. Returns null if it is unexpected or the check is retried. */
  public @Nullable MonitorResult onMonitorResult(long task, TaskResult outcome, long nowNanos) {
    for (MonitorState state : List.copyOf(monitorStates)) {
      if (state.task == task) {
        state.task = 0;
        if (state.temporary && !state.rerunRequested && outcome instanceof TaskResult.Ok) {
          monitorStates.remove(state);
        }
        return recordResultAndReschedule(state, outcome, nowNanos);
      }
    }
    return null;
  }

  /** Returns whether every monitor passed its last run, except those still delayed. */
  public boolean allOk() {
    return monitorStates.stream()
        .allMatch(r -> r.isInStartDelay() || r.lastResult instanceof TaskResult.Ok);
  }

  /** Returns whether every monitor past its delay has a result that is not a failure. */
  boolean noneFailed() {
    return monitorStates.stream()
        .filter(state -> !state.isInStartDelay())
        .noneMatch(
            state -> state.lastResult == null || state.lastResult instanceof TaskResult.Failed);
  }

  /** Returns the failure of a monitor's last run, or null. */
  public TaskResult.@Nullable Failed failure() {
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Failed failed) {
        return failed;
      }
    }
    return null;
  }

  /** Returns the time since the start of the first of the checks that have now failed in a row. */
  Duration failingFor(long nowNanos) {
    long sinceNanos = nowNanos;
    for (MonitorState state : monitorStates) {
      if (state.consecutiveFailures > 0) {
        sinceNanos = Math.min(sinceNanos, state.failingSinceNanos);
      }
    }
    return Duration.ofNanos(nowNanos - sinceNanos);
  }

  /** Returns whether a monitor waits for its first pass after a restart from outside. */
  boolean awaitsRestartFromOutside() {
    return monitorStates.stream().anyMatch(state -> TaskResult.RESTARTING.equals(state.lastResult));
  }

  TaskResult.@Nullable Unknown unknownResult() {
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Unknown unknown) {
        return unknown;
      }
    }
    return null;
  }

  /** Returns the warning of a monitor whose last run passed, or null. */
  @Nullable String warning() {
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Ok(String detail) && !detail.isEmpty()) {
        return detail;
      }
    }
    return null;
  }

  public long nextWakeNanos() {
    long wakeNanos = Nanos.NEVER;
    for (MonitorState state : monitorStates) {
      wakeNanos = Math.min(wakeNanos, state.task == 0 ? state.nextRunNanos : state.deadlineNanos);
    }
    return wakeNanos;
  }

  private @Nullable MonitorResult recordResultAndReschedule(
      MonitorState state, TaskResult result, long nowNanos) {
    TaskResult outcome = state.appendTargetToFailure(result);
    if (outcome instanceof TaskResult.Failed && state.pausedDuringRun && !state.isRetryAfterPause) {
      state.isRetryAfterPause = true;
      state.nextRunNanos = nowNanos;
      return null;
    }
    state.isRetryAfterPause = false;
    if (state.consecutiveFailures == 0) {
      state.failingSinceNanos = state.lastRunStartNanos;
    }
    state.consecutiveFailures =
        outcome instanceof TaskResult.Failed && fastPollInterval == null
            ? state.consecutiveFailures + 1
            : 0;
    Monitor.Retry retry = state.monitor.retry();
    boolean wasReportedDown = state.reportedDown;
    state.reportedDown &= state.rerunRequested;
    if (retry != null
        && !wasReportedDown
        && state.consecutiveFailures > 0
        && state.consecutiveFailures < retry.fall()) {
      state.rerunRequested = false;
      state.nextRunNanos = Nanos.after(state.lastRunStartNanos, retry.interval());
      return null;
    }
    outcome = ignoreFailureIfNeverPassed(state, outcome);
    state.lastResult = outcome;
    Duration interval = state.monitor.interval();
    boolean rerunRequested = state.rerunRequested;
    state.rerunRequested = false;
    if (rerunRequested) {
      state.nextRunNanos = nowNanos;
    } else if (fastPollInterval == null) {
      state.nextRunNanos = Nanos.after(state.lastRunStartNanos, interval);
    } else if (outcome instanceof TaskResult.Ok) {
      // A failed service may wait for minutes, and a check that passes now may find it dead later.
      state.nextRunNanos =
          fastPollInterval.equals(RECOVERY_INTERVAL)
              ? Nanos.after(nowNanos, interval)
              : Nanos.NEVER;
    } else {
      long delayNanos = Math.min(Nanos.of(interval), Nanos.of(fastPollInterval));
      state.nextRunNanos = Nanos.after(nowNanos, delayNanos);
    }
    return new MonitorResult(state.monitor, outcome);
  }

  /**
   * A spec has a typo in a port. Its check would fail on every node, and restart services that
   * work. So the outcome of a check is unknown until it has passed somewhere.
   */
  private TaskResult ignoreFailureIfNeverPassed(MonitorState state, TaskResult outcome) {
    if (outcome instanceof TaskResult.Failed failed && hasNeverPassedOnAnyNode(state)) {
      state.firstIgnoredError =
          Objects.requireNonNullElse(state.firstIgnoredError, failed.detail());
      return new TaskResult.Unknown("its monitor has never passed: " + failed.detail());
    }
    if (outcome instanceof TaskResult.Ok && hasNeverPassedOnAnyNode(state)) {
      checksPassedOnThisNode.add(state.monitor.check());
    }
    state.firstIgnoredError = null;
    return outcome;
  }

  /** One monitor. */
  private static final class MonitorState {
    final Monitor monitor;
    long nextRunNanos;

    /** Start of the last run. */
    long lastRunStartNanos;

    /** The run in flight; zero if none. */
    long task;

    long deadlineNanos;

    /** The monitor has run at least once: the delay of its first run is over. */
    boolean hasRun;

    /** The spec does not have this monitor. It ends with its first pass. */
    boolean temporary;

    /** Run again as soon as the current run ends. */
    boolean rerunRequested;

    /** The service's supervisor has reported it down, and no later run has ended yet. */
    boolean reportedDown;

    /** The machine was paused during the current run. */
    boolean pausedDuringRun;

    /** The previous run failed during a pause, so this one counts. */
    boolean isRetryAfterPause;

    /** The first failure that did not count because the check is unproven; null: none. */
    @Nullable String firstIgnoredError;

    /** Failed checks in a row since the service came up. */
    long consecutiveFailures;

    /** The start of the first of them. */
    long failingSinceNanos;

    @Nullable TaskResult lastResult;

    MonitorState(Monitor monitor, long firstRunNanos) {
      this.monitor = monitor;
      this.nextRunNanos = firstRunNanos;
    }

    /** Returns whether the monitor's start delay is still running. */
    boolean isInStartDelay() {
      return !hasRun && !monitor.startDelayOrZero().isZero();
    }

    void startRun(MonitorTarget target, long nowNanos, Outbox out) {
      lastRunStartNanos = nowNanos;
      hasRun = true;
      pausedDuringRun = false;
      task = out.nextTask();
      var action = new Action.RunMonitor(task, target, monitor);
      deadlineNanos = Nanos.after(nowNanos, action.resultTimeout());
      out.add(action);
    }

    void cancelRun(Outbox out) {
      if (task != 0) {
        out.add(new Action.Abandon(task));
        task = 0;
        rerunRequested = false;
      }
    }

    /** Adds the URL or port to a failure. */
    TaskResult appendTargetToFailure(TaskResult outcome) {
      String target = monitor.check().target();
      return target != null
              && outcome instanceof TaskResult.Failed failed
              && failed.recovery() != TaskResult.Recovery.RESTORE
          ? new TaskResult.Failed(failed.detail() + " at " + target, failed.recovery())
          : outcome;
    }
  }
}
