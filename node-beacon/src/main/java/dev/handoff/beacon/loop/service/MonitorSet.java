package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.FailedChecks;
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

  /** The result of one run of a monitor. */
  record MonitorResult(Monitor monitor, TaskResult outcome) {
    /**
     * Returns whether this result shows that the service's process has exited. That is true only if
     * a check for the process itself has failed. A failed request does not prove an exit.
     */
    boolean indicatesProcessExit() {
      return switch (monitor.check()) {
        case Monitor.Check.Own _, Monitor.Check.PidFile _, Monitor.Check.Processes _ ->
            outcome instanceof TaskResult.Failed;
        default -> false;
      };
    }
  }

  private final List<MonitorState> monitorStates = new ArrayList<>();

  /** The checks that, according to the plan, have not passed on any node yet. */
  private List<Monitor.Check> checksUnprovenInPlan = List.of();

  private final Set<Monitor.Check> checksPassedOnThisNode = new HashSet<>();

  /**
   * The short interval at which failing monitors are repeated while the service starts or recovers,
   * or null if the service is up.
   */
  private @Nullable Duration fastPollInterval;

  /** The schedule that replaces the fast polling of a verification, or null if none does. */
  private @Nullable CheckBackoff backoff;

  /** The time at which the latest warm-up ends; see {@link #allowWarmUpUntil}. */
  private long warmUpEndNanos;

  /** Polls a newly started service at a short interval, after any start delay. */
  void startVerifying(List<Monitor> monitors, long nowNanos) {
    monitorStates.clear();
    monitors.forEach(monitor ->
        monitorStates.add(
            new MonitorState(monitor, Nanos.after(nowNanos, monitor.startDelayOrZero()))));
    fastPollInterval = VERIFYING_INTERVAL;
    backoff = null;
  }

  /** Makes the verification repeat failing monitors on this schedule, instead of polling them. */
  void backOff(CheckBackoff schedule) {
    backoff = schedule;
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

  /** Schedules an immediate run of every monitor whose last run failed. */
  void repeatFailedChecks(long nowNanos) {
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Failed) {
        state.nextRunNanos = nowNanos;
      }
    }
  }

  /** Starts monitoring a running service at the normal intervals, after any start delay. */
  public void startMonitoring(List<Monitor> monitors, long nowNanos) {
    startVerifying(monitors, nowNanos);
    fastPollInterval = null;
  }

  /**
   * Lets a service that was found running finish its start. Until the given time, a monitor that
   * has not passed yet is polled, and its failures do not count.
   *
   * <p>Unlike a start by the beacon, a warm-up cannot fail. When it ends, {@code fall} and {@code
   * on-fail} apply as usual, because the service may have worked before the beacon found it.
   */
  void allowWarmUpUntil(long endNanos) {
    warmUpEndNanos = endNanos;
    // A monitor whose failures already count has left the warm-up behind.
    monitorStates.forEach(state -> state.awaitsFirstPass = state.consecutiveFailures == 0);
  }

  /** Returns whether a service that was found running may still be starting. */
  boolean mayBeWarmingUp() {
    return monitorStates.stream()
        .anyMatch(
            state -> state.awaitsFirstPass && state.lastResult == null && !state.isInStartDelay());
  }

  /**
   * Returns whether a check has shown that a service that was found running is still starting.
   * Without that evidence the service is reported as running, because the controller adopts a group
   * where it finds its services running.
   */
  boolean isWarmingUp() {
    for (MonitorState state : monitorStates) {
      if (state.awaitsFirstPass && state.wasExcused) {
        return true;
      }
    }
    return false;
  }

  /** Replaces the monitors of a running service. The new ones get the rest of a warm-up. */
  void replaceMonitors(List<Monitor> monitors, long nowNanos, Outbox out) {
    boolean wasWarmingUp = mayBeWarmingUp();
    stopMonitoring(out);
    startMonitoring(monitors, nowNanos);
    if (wasWarmingUp) {
      allowWarmUpUntil(warmUpEndNanos);
    }
  }

  /**
   * Sets the checks that have not passed on any node yet, whose failures are ignored. If a check
   * has only failed here but has now passed on another node, it runs again immediately, because its
   * failures are no longer ignored.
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

  /**
   * Returns whether a new check, which has not passed on any node yet, is still waiting for its
   * first result here.
   */
  boolean awaitsResultOfUnprovenCheck() {
    for (MonitorState state : monitorStates) {
      if (state.lastResult == null && hasNeverPassedOnAnyNode(state)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the first error of a new check that has not passed on any node, or null if there is
   * none. Also returns null while the service is starting or recovering, because the check may
   * still pass.
   */
  @Nullable String neverPassedError() {
    for (MonitorState state : monitorStates) {
      if (state.firstIgnoredError != null && fastPollInterval == null) {
        return state.firstIgnoredError;
      }
    }
    return null;
  }

  /** Returns whether all monitors pass, except for some that have never passed on any node. */
  boolean awaitsOnlyUnprovenChecks() {
    return !allOk()
        && monitorStates.stream()
            .allMatch(state ->
                state.isInStartDelay()
                    || state.lastResult instanceof TaskResult.Ok
                    || hasNeverPassedOnAnyNode(state));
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

  /** Cancels the running checks, and removes all monitors. */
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
   * Runs the monitors immediately, because the service's supervisor, such as systemd, reports the
   * service as down. A check in flight is repeated, because it may have started before the service
   * went down. The first failure is then reported regardless of {@code fall}, because it is not a
   * transient error.
   *
   * <p>The monitors may all pass although the unit is dead, for example if they query another host.
   * The service's built-in check is therefore added to the monitors until it passes once.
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

  /**
   * Returns whether the service's supervisor has reported it as down, or a check of the process
   * itself has failed.
   */
  boolean suggestsProcessExit() {
    return monitorStates.stream()
        .anyMatch(state ->
            state.temporary
                || state.reportedDown
                || (state.lastResult != null
                    && new MonitorResult(state.monitor, state.lastResult).indicatesProcessExit()));
  }

  /** Returns whether the temporary check that {@link #confirmDown} added has not passed yet. */
  boolean isConfirmingDown() {
    return monitorStates.stream().anyMatch(state -> state.temporary);
  }

  /**
   * Extends the deadlines of the running checks after the machine was paused. If one of those
   * checks fails anyway, it is retried once, because the pause may have made the check's own timer
   * expire.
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
   * @return a failed result for each timeout that is not retried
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

  /**
   * Records the outcome of a monitor's run.
   *
   * @return the result to act on, or null if the task is unknown or the check will be retried first
   */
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

  /**
   * Returns whether every monitor passed its last run. Monitors that are still in their start delay
   * are ignored.
   */
  public boolean allOk() {
    return monitorStates.stream()
        .allMatch(r -> r.isInStartDelay() || r.lastResult instanceof TaskResult.Ok);
  }

  /**
   * Returns whether every monitor has a result, and no result is a failure. Monitors that are still
   * in their start delay are ignored.
   */
  boolean noneFailed() {
    return monitorStates.stream()
        .filter(state -> !state.isInStartDelay())
        .noneMatch(
            state -> state.lastResult == null || state.lastResult instanceof TaskResult.Failed);
  }

  /**
   * Returns the failure of the first monitor whose last run failed, or null if there is no such
   * monitor.
   */
  public TaskResult.@Nullable Failed failure() {
    for (MonitorState state : monitorStates) {
      if (state.lastResult instanceof TaskResult.Failed failed) {
        return failed;
      }
    }
    return null;
  }

  /**
   * Returns how long the monitors have been failing without interruption, counted from the start of
   * the first failed run, or zero if none is failing.
   */
  Duration failingFor(long nowNanos) {
    long sinceNanos = nowNanos;
    for (MonitorState state : monitorStates) {
      if (state.consecutiveFailures > 0) {
        sinceNanos = Math.min(sinceNanos, state.failingSinceNanos);
      }
    }
    return Duration.ofNanos(nowNanos - sinceNanos);
  }

  /** Returns the failed checks of the first monitor that is between its retries, or null. */
  @Nullable FailedChecks failedChecks() {
    for (int i = 0; i < monitorStates.size(); i++) {
      MonitorState state = monitorStates.get(i);
      if (state.hasRetriesLeft()) {
        return new FailedChecks(i, state.consecutiveFailures, state.failingSinceNanos);
      }
    }
    return null;
  }

  /** Goes on counting from the failed checks of an earlier beacon process. */
  void resume(FailedChecks checks) {
    if (checks.monitor() < monitorStates.size()) {
      MonitorState state = monitorStates.get(checks.monitor());
      state.consecutiveFailures = checks.count();
      state.failingSinceNanos = checks.sinceNanos();
    }
  }

  /**
   * Returns whether the service is being restarted outside Handoff, and a monitor has not passed
   * since.
   */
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
    if (outcome instanceof TaskResult.Failed && isExcusedByWarmUp(state, nowNanos)) {
      state.wasExcused = true;
      state.firstIgnoredError = null;
      state.nextRunNanos = Nanos.after(nowNanos, VERIFYING_INTERVAL);
      return null;
    }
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
    if (retry != null && !wasReportedDown && state.hasRetriesLeft()) {
      state.rerunRequested = false;
      state.nextRunNanos = Nanos.after(state.lastRunStartNanos, retry.interval());
      return null;
    }
    outcome = ignoreFailureIfNeverPassed(state, outcome);
    state.lastResult = outcome;
    // Keep the warm-up after an ignored failure, because the check may soon pass on another node.
    state.awaitsFirstPass &= state.firstIgnoredError != null;
    Duration interval = state.monitor.interval();
    boolean rerunRequested = state.rerunRequested;
    state.rerunRequested = false;
    if (rerunRequested) {
      state.nextRunNanos = nowNanos;
    } else if (fastPollInterval == null) {
      state.nextRunNanos = Nanos.after(state.lastRunStartNanos, interval);
    } else if (outcome instanceof TaskResult.Ok) {
      // Keep running a passing check while a failed service waits for its restart, because the wait
      // can take minutes and the process may die meanwhile. During a start, one pass is enough.
      state.nextRunNanos =
          fastPollInterval.equals(RECOVERY_INTERVAL)
              ? Nanos.after(nowNanos, interval)
              : Nanos.NEVER;
    } else if (backoff != null) {
      state.nextRunNanos = backoff.nextRunNanos(state.lastRunStartNanos, interval);
    } else {
      long delayNanos = Math.min(Nanos.of(interval), Nanos.of(fastPollInterval));
      state.nextRunNanos = Nanos.after(nowNanos, delayNanos);
    }
    return new MonitorResult(state.monitor, outcome);
  }

  /**
   * Returns whether a failure may only mean that the service has not finished its start. A check
   * that has never passed on any node is more likely mistyped, and is reported as such.
   */
  private boolean isExcusedByWarmUp(MonitorState state, long nowNanos) {
    return state.awaitsFirstPass
        && !state.reportedDown
        && nowNanos < warmUpEndNanos
        && !hasNeverPassedOnAnyNode(state);
  }

  /**
   * Returns the outcome, but replaces a failure with "unknown" if the check has never passed on any
   * node. Otherwise a mistake in the spec, such as a wrong port, would restart working services on
   * every node.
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

  /** The schedule and the latest result of one monitor. */
  private static final class MonitorState {
    final Monitor monitor;
    long nextRunNanos;

    long lastRunStartNanos;

    /** The task number of the run in flight, or zero if the monitor is not running. */
    long task;

    long deadlineNanos;

    /**
     * Whether the monitor has been started at least once, which means that its start delay is over.
     */
    boolean hasRun;

    /**
     * Whether the beacon added this monitor itself, to confirm that the service is down. Such a
     * monitor is removed when it first passes.
     */
    boolean temporary;

    /** Whether the service may be warming up, and this monitor has had no result that counts. */
    boolean awaitsFirstPass;

    /** Whether a run has failed during the warm-up. */
    boolean wasExcused;

    /** Whether the monitor must run again as soon as the current run ends. */
    boolean rerunRequested;

    /**
     * Whether the service's supervisor has reported the service as down, and no run that started
     * after that report has finished yet.
     */
    boolean reportedDown;

    /** Whether the machine was paused during the current run. */
    boolean pausedDuringRun;

    /**
     * Whether the current run retries a run that failed while the machine was paused. Only one such
     * retry is allowed.
     */
    boolean isRetryAfterPause;

    /**
     * The first error that was ignored because the check has never passed on any node, or null if
     * there is none.
     */
    @Nullable String firstIgnoredError;

    /** The number of consecutive failed runs since the service came up. */
    long consecutiveFailures;

    /** The start time of the first of the consecutive failed runs. */
    long failingSinceNanos;

    @Nullable TaskResult lastResult;

    MonitorState(Monitor monitor, long firstRunNanos) {
      this.monitor = monitor;
      this.nextRunNanos = firstRunNanos;
    }

    /** Returns whether the latest runs have failed, but fewer of them than {@code fall}. */
    boolean hasRetriesLeft() {
      Monitor.Retry retry = monitor.retry();
      return retry != null && consecutiveFailures > 0 && consecutiveFailures < retry.fall();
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

    /**
     * Returns the outcome, with the checked URL or port appended to the message if it is a failure.
     */
    TaskResult appendTargetToFailure(TaskResult outcome) {
      if (!(outcome instanceof TaskResult.Failed failed)
          || failed.recovery() == TaskResult.Recovery.RESTORE) {
        return outcome;
      }
      String target = monitor.check().target();
      return target == null
          ? outcome
          : new TaskResult.Failed(failed.detail() + " at " + target, failed.recovery());
    }
  }
}
