package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.service.Phase.Launching.Purpose;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.Optional;

/**
 * The state machine of one service on this node. Its {@link Group} decides when the service starts
 * or stops.
 *
 * <p>This class holds the service's {@link Phase}. It passes each event that belongs to that phase
 * to one of four parts, which returns the next phase:
 *
 * <ul>
 *   <li>{@link Inspections} finds out whether the service runs;
 *   <li>{@link Starts} runs its start action;
 *   <li>{@link Monitoring} checks its health while it is up;
 *   <li>{@link Stops} runs its stop action.
 * </ul>
 */
public final class ServiceMachine {

  private final Definition definition;
  private final Health health;
  private final Recheck recheck = new Recheck();
  private final RestartCheck restartCheck = new RestartCheck();
  private final Inspections inspections;
  private final Starts starts;
  private final Monitoring monitoring;
  private final Stops stops;
  private Phase phase;
  private boolean rechecksWhenBroken;

  /**
   * The task number of the service instance that a supervisor such as systemd has reported as down,
   * or zero if no report is waiting to be passed to the monitors.
   */
  private long instanceReportedDown;

  ServiceMachine(Service spec, FailureRecord record, Kills kills, long nowNanos) {
    definition = new Definition(spec);
    health = new Health(record);
    monitoring = new Monitoring(definition, health);
    starts = new Starts(definition, health, recheck, monitoring);
    stops = new Stops(definition, health, recheck, kills);
    inspections = new Inspections(definition, health, recheck, stops);
    phase = new Phase.Unknown(nowNanos, false);
  }

  public Service spec() {
    return definition.current();
  }

  FailureTracker failures() {
    return health.failures();
  }

  FailureRecord recordToSave() {
    return health.recordToSave();
  }

  /**
   * Applies a new plan's settings to this service. If the service stays unmanaged, it is inspected
   * again, so that the controller learns whether it is running before maintenance ends.
   */
  void configure(Plan plan, long nowNanos, Outbox out) {
    boolean wasManaged = failures().isManaged();
    health.configure(plan, definition.newest(), nowNanos);
    recheck.configure(plan.beat());
    if (failures().isManaged()) {
      phase = inspections.resumeManagement(phase);
    } else if (!wasManaged && isControlledManually() && phase.allowsRecheck()) {
      recheck.requestInspection(nowNanos, out);
      health.monitors().repeatFailedChecks(nowNanos);
    }
  }

  /**
   * Returns whether the service is unmanaged, and is of a type for which an inspection can detect
   * that an operator has started or stopped it.
   */
  private boolean isControlledManually() {
    return !failures().isManaged()
        && !Health.isExternal(spec())
        && !(spec().kind() instanceof ServiceType.Supervised);
  }

  /**
   * Returns whether the service is known to be unavailable, so that the services that depend on it
   * must stop.
   */
  boolean isUnavailable() {
    return phase.isUnavailable() || (phase instanceof Phase.Unhealthy && !failures().isManaged());
  }

  private boolean needsRecheck() {
    return phase instanceof Phase.Idle
        || (phase instanceof Phase.Broken && rechecksWhenBroken)
        || (phase.allowsRecheck()
            && (recheck.isPending() || (isControlledManually() && !isRunning())));
  }

  boolean runsEverywhere() {
    return spec().runs() == Service.Runs.EVERYWHERE;
  }

  /**
   * Returns whether the service can be stopped with SIGKILL. If not, only its stop action can stop
   * it.
   */
  public boolean canBeKilled() {
    return Health.hasProcess(spec());
  }

  public boolean isDown() {
    return phase instanceof Phase.Stopped;
  }

  boolean isStuck() {
    return phase instanceof Phase.Stuck;
  }

  /** Returns whether the service's last stop has failed, also while that stop is being retried. */
  boolean hasFailedToStop() {
    return isStuck() || (phase instanceof Phase.Stopping p && p.isRetry());
  }

  public boolean isRunning() {
    return phase instanceof Phase.Running;
  }

  /** Returns whether the service has finished its start, so that its dependents may start. */
  boolean hasStarted() {
    return isRunning() && !health.monitors().mayBeWarmingUp();
  }

  /**
   * Returns whether the service is running and {@linkplain Health#isServing can serve clients}.
   * Also returns true for a newly added service that has failed and never worked, because its group
   * does not depend on it.
   */
  boolean isServing() {
    return (isRunning() && health.isServing(spec())) || failures().hasNeverPassed();
  }

  /** Returns whether the service was inspected since the beacon started. */
  public boolean isInspected() {
    return phase.isInspected();
  }

  Phase phase() {
    return phase;
  }

  /** Returns whether the service must stop before it can serve again. */
  boolean mustStop() {
    return phase instanceof Phase.Broken || phase instanceof Phase.Unresponsive || isOutdated();
  }

  /**
   * Returns whether the service is still running with a definition that a newer plan has replaced.
   */
  boolean isOutdated() {
    return definition.hasPending() && !isDown();
  }

  boolean mayStart(long nowNanos) {
    return (isDown() || isAddressMissing() || phase instanceof Phase.InTransition)
        && failures().isBackoffOver(nowNanos);
  }

  /**
   * Returns whether the service is an address that is missing from its interface, and can be
   * restored while its dependents keep running.
   */
  boolean isAddressMissing() {
    return phase instanceof Phase.Removed;
  }

  /**
   * Returns the time since the service came up, or empty unless it is running and that time is less
   * than its start timeout.
   */
  Optional<Duration> findTimeSinceRecentStart(long nowNanos) {
    return health
        .findTimeSinceStart(nowNanos)
        .filter(time -> isRunning() && time.compareTo(spec().startTimeout()) < 0);
  }

  /** Returns the service's report for a heartbeat. */
  ResourceReport report() {
    return new ServiceReport(definition, phase, health, recheck, restartCheck).build();
  }

  /**
   * Applies a new definition of the service. {@link ServiceType#effectOfChangeTo} decides how the
   * change affects a running service, for example whether it must restart.
   */
  void redefine(Service newDefinition, long nowNanos, Outbox out) {
    ServiceType.Change change = spec().kind().effectOfChangeTo(newDefinition.kind());
    // Keep the old definition until the service has stopped, because only that definition
    // identifies the process or unit to stop. This applies if the change needs a restart, or if a
    // failed or stopping service becomes external (LET_GO).
    if ((change == ServiceType.Change.RESTART && !isDown())
        || (change == ServiceType.Change.LET_GO && phase.isStoppingOrMustStop())) {
      definition.replaceOnceStopped(newDefinition);
      return;
    }
    boolean monitorsChanged = !newDefinition.monitors().equals(spec().monitors());
    definition.replace(newDefinition);
    if (change == ServiceType.Change.NONE) {
      if (monitorsChanged && phase instanceof Phase.Monitored p) {
        instanceReportedDown =
            health.monitors().isConfirmingDown() ? p.instance() : instanceReportedDown;
        phase = monitoring.replaceMonitors(p, nowNanos, out);
      }
      return;
    }
    recheck.cancel(out);
    health.clearProcessExit();
    failures().resetProblemAndBackoff();
    if (change == ServiceType.Change.TAKE_OVER) {
      health.monitors().stopMonitoring(out);
      reinspect(nowNanos, out);
    } else if (change == ServiceType.Change.LET_GO) {
      phase = switchToMonitoringOnly(nowNanos, out);
    }
  }

  private Phase switchToMonitoringOnly(long nowNanos, Outbox out) {
    return switch (phase) {
      case Phase.Launching _, Phase.Stopped _ -> phase;
      // Monitor the service under a new task number, so that an exit of the old process is ignored.
      // The service is external from now on, so another program may restart it.
      default -> monitoring.monitorAsRunning(out.nextTask(), nowNanos, out);
    };
  }

  /**
   * Clears the failures up to the given value of the failure counter. If that lifts {@code on-fail:
   * block} from a service whose process has exited, the service is marked for a restart.
   */
  void forgiveFailures(long upTo) {
    // Every order repeats the value. A second stop could end after the next start, and undo it.
    if (health.forgiveFailures(spec(), upTo) && !phase.isStoppingOrMustStop()) {
      phase = new Phase.Broken();
    }
  }

  /**
   * Clears the problem and the backoff of a stopped service, because its group should no longer run
   * on this node.
   */
  void clearProblem() {
    if (isDown()) {
      failures().resetProblemAndBackoff();
    }
  }

  /**
   * Starts the service. Requires {@link #mayStart}.
   *
   * @param isNeededByClients whether this node owns a group that cannot serve without the service
   */
  void start(boolean isNeededByClients, long nowNanos, Outbox out) {
    boolean replacesLiveProcess =
        isNeededByClients && isDown() && health.wouldFailOverIfRestartDoesNotHelp();
    Purpose purpose =
        isAddressMissing()
            ? Purpose.RESTORE
            : replacesLiveProcess ? Purpose.REPLACE : Purpose.START;
    phase = starts.startService(purpose, nowNanos, out);
  }

  /**
   * Takes the next step to stop the service, such as aborting its start or running its stop action.
   * Does nothing while a previous step is still running.
   *
   * @param delaysAddressRemoval whether an address stays on its interface for a few more seconds,
   *     as described at {@link Action.Stop}
   */
  void stop(boolean delaysAddressRemoval, long nowNanos, Outbox out) {
    phase =
        switch (phase) {
          case Phase.Launching p -> starts.abort(p, nowNanos, out);
          // Stop the service after one inconclusive inspection. A broken resource agent may never
          // give a clear result, and waiting for one would keep a service running that the node
          // must give up.
          case Phase.Unknown p -> p.wasInconclusive() ? stops.stopService(nowNanos, out) : p;
          // Cancel a slow inspection and stop the service, because an inspection may take as long
          // as a start, and the next owner cannot wait for minutes.
          case Phase.Inspecting p when p.isTooSlowToAwait(spec(), nowNanos) -> {
            out.add(new Action.Abandon(p.task()));
            yield stops.stopService(nowNanos, out);
          }
          case Phase.Stuck p -> nowNanos >= p.retryAtNanos() ? stops.retryStop(nowNanos, out) : p;
          case Phase.Unhealthy _, Phase.Broken _, Phase.InTransition _, Phase.Unresponsive _ ->
              stops.stopService(nowNanos, out);
          case Phase.Verifying _, Phase.Running _, Phase.Removed _ -> {
            failures().resetProblemAndBackoff();
            yield stops.stopService(delaysAddressRemoval, nowNanos, out);
          }
          case Phase.Inspecting _, Phase.Stopped _, Phase.Aborting _, Phase.Stopping _ -> phase;
        };
  }

  /**
   * Records that the service's processes are being killed because the node's lease has expired.
   * Their exit is not counted as a failure, because an outage of the store could otherwise ban the
   * service from this node. The normal stop action still runs afterwards.
   */
  public void onKilledAtLeaseExpiry(long nowNanos, Outbox out) {
    if (phase instanceof Phase.Launching p) {
      phase = starts.abort(p, nowNanos, out);
    } else if (phase instanceof Phase.Monitored) {
      phase = monitoring.transitionToBroken(out);
    }
  }

  /**
   * Sets whether to keep inspecting a failed service that the beacon may not stop, until the
   * service is found stopped. A failed monitor alone does not show whether an operator has stopped
   * the service or it is still running.
   */
  void setRecheckWhenBroken(boolean enabled) {
    rechecksWhenBroken = enabled;
  }

  /**
   * Forgets the service's phase and schedules a new inspection, for example because the service
   * should run again after a failed stop.
   */
  void reinspect(long nowNanos, Outbox out) {
    recheck.cancel(out);
    phase = new Phase.Unknown(nowNanos, false);
  }

  public void onInspectionResult(long task, InspectionResult finding, long nowNanos, Outbox out) {
    phase =
        phase instanceof Phase.Inspecting p && p.task() == task
            ? inspections.onInspectionResult(p, finding, nowNanos)
            : inspections.onRecheckResult(phase, task, finding, nowNanos, out);
  }

  public void onStartFinished(long task, TaskResult outcome, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Launching p && p.task() == task) {
      phase = starts.onStartFinished(p, outcome, nowNanos, out);
    } else if (phase instanceof Phase.Aborting p && p.task() == task) {
      // Require a stop after an aborted start, even if the start reports success, because the kill
      // may already have ended some of the service's processes.
      phase = new Phase.Broken();
    }
  }

  public void onStopFinished(long task, TaskResult outcome, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Stopping p && p.task() == task) {
      phase = stops.onStopFinished(p, outcome, nowNanos, out);
    }
  }

  public void onMonitorResult(long task, TaskResult outcome, long nowNanos, Outbox out) {
    restartCheck.onMonitorResult(task, outcome, nowNanos);
    phase = monitoring.onMonitorResult(phase, task, outcome, nowNanos, out);
  }

  public void onProcessExited(long task, String detail, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Monitored p && p.instance() == task) {
      health.markProcessGone();
    }
    phase =
        switch (phase) {
          case Phase.Launching p ->
              p.task() == task ? starts.onProcessExited(detail, nowNanos, out) : p;
          case Phase.Verifying p ->
              p.instance() == task ? starts.onProcessExited(detail, nowNanos, out) : p;
          case Phase.Running p ->
              p.instance() == task ? monitoring.onProcessExited(p, detail, nowNanos, out) : p;
          case Phase.Unhealthy p -> p.instance() == task ? monitoring.transitionToBroken(out) : p;
          // Inspect again if the process exits during an inspection, because the pending result may
          // still say "running". The exit is reported only once, so that result would leave a dead
          // service marked as running.
          case Phase.Inspecting p -> p.task() == task ? new Phase.Unknown(nowNanos, false) : p;
          case Phase.Unknown _, Phase.Idle _, Phase.Removed _, Phase.Broken _ -> phase;
          case Phase.Aborting _, Phase.Stopping _, Phase.Stuck _ -> phase;
        };
  }

  /**
   * Records that a supervisor such as systemd reports the service as down. The report comes only
   * once and may arrive before the result of the start action, so it is kept until the monitors can
   * confirm it.
   */
  public void onReportedDown(long task) {
    boolean isCurrent =
        switch (phase) {
          case Phase.Monitored p -> p.instance() == task;
          case Phase.Launching p -> p.task() == task;
          case Phase.Inspecting p -> p.task() == task;
          default -> false;
        };
    if (isCurrent) {
      instanceReportedDown = task;
    }
  }

  /** Records that a supervisor such as systemd has restarted the service. */
  public void onRestarted(long task, long nowNanos) {
    if (phase instanceof Phase.Monitored p && p.instance() == task) {
      health.recordStart(nowNanos);
    }
  }

  /** Runs due work and handles timeouts. */
  void advance(long nowNanos, Outbox out) {
    if (phase instanceof Phase.Monitored p && p.instance() == instanceReportedDown) {
      instanceReportedDown = 0;
      health.monitors().confirmDown(nowNanos);
    }
    switch (phase) {
      case Phase.Unknown p ->
          phase = nowNanos >= p.inspectAtNanos() ? inspections.startInspection(nowNanos, out) : p;
      case Phase.Monitored p -> phase = monitoring.advance(p, nowNanos, out);

      case Phase.Inspecting _, Phase.Launching _, Phase.Aborting _, Phase.Stopping _ -> {}
      case Phase.Idle _, Phase.Removed _, Phase.Broken _, Phase.Stuck _ -> {}
    }
    if (needsRecheck()) {
      recheck.advance(spec(), nowNanos, out);
    }
    if (phase instanceof Phase.Timed timed && nowNanos >= timed.deadlineNanos()) {
      phase =
          switch (timed) {
            case Phase.Inspecting p -> inspections.onInspectionTimeout(p, nowNanos, out);
            case Phase.Launching p -> starts.onStartTimeout(p, nowNanos, out);
            case Phase.Aborting _ -> new Phase.Broken();
            case Phase.Verifying p -> monitoring.onVerificationTimeout(p, nowNanos, out);
            case Phase.Stopping p -> stops.onStopTimeout(p, nowNanos, out);
          };
    }
    restartCheck.advance(spec(), isRunning(), nowNanos, out);
  }

  /** Excludes a pause from start, stop and monitor timeouts. */
  void onPause(Pause pause) {
    // Extend the deadline by the pause, because the service could not start or stop while the
    // machine was paused, and must not fail for that reason. The node's lease is not extended.
    if (phase instanceof Phase.Timed p && pause.isSignificantFor(p.timeout(spec()))) {
      phase = p.withPauseExcluded(pause, spec());
    }
    health.monitors().onPause(pause);
  }

  /**
   * Repeats the service's checks after a long pause of the beacon. A service that is waiting for
   * its first checks to pass gets a new start timeout.
   */
  public void resumeAfterLongPause(long nowNanos, Outbox out) {
    health.monitors().resetAfterPause(nowNanos, out);
    // Restart the start timeout, because the running checks were just cancelled. If the pause came
    // at the end of a slow start, the new checks would not fit into the remaining time.
    if (phase instanceof Phase.Verifying p) {
      phase = Phase.Verifying.startingNow(p.instance(), spec(), nowNanos);
    }
  }

  /** Returns when the service next needs {@link #advance}, {@link #start} or {@link #stop}. */
  long nextWakeNanos(long nowNanos) {
    return Math.min(
        nextWakeForCurrentPhaseNanos(nowNanos),
        needsRecheck() ? recheck.nextWakeNanos() : Nanos.NEVER);
  }

  private long nextWakeForCurrentPhaseNanos(long nowNanos) {
    return switch (phase) {
      case Phase.Unknown p -> p.inspectAtNanos();
      case Phase.Idle _, Phase.Removed _ -> failures().backoffEndNanos(nowNanos);
      case Phase.Verifying p ->
          Math.min(p.nextPollNanos(spec(), nowNanos), health.monitors().nextWakeNanos());
      case Phase.Running _ ->
          Math.min(health.monitors().nextWakeNanos(), restartCheck.nextWakeNanos());
      case Phase.Unhealthy _ ->
          Math.min(
              Math.max(nowNanos, failures().restartAtNanos()), health.monitors().nextWakeNanos());
      case Phase.Broken _ -> Nanos.NEVER;
      case Phase.Timed p -> p.nextPollNanos(spec(), nowNanos);
      case Phase.Stuck p -> p.retryAtNanos() > nowNanos ? p.retryAtNanos() : Nanos.NEVER;
    };
  }
}
