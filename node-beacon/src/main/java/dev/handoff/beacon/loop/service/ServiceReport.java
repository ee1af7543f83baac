package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Builds one service's report for a heartbeat. */
record ServiceReport(
    Definition definition, Phase phase, Health health, Recheck recheck, RestartCheck restartCheck) {

  /**
   * The maximum length of an error message in a report, in characters. It is short so that a
   * heartbeat fits into one billed write unit of 1 KB.
   */
  private static final int MAX_DETAIL_LENGTH = 160;

  ResourceReport build() {
    String detail = describeProblemOrWarning();
    String truncatedDetail =
        detail == null || detail.length() <= MAX_DETAIL_LENGTH
            ? detail
            : detail.substring(0, MAX_DETAIL_LENGTH - 1) + "…";
    boolean runs = stateToReport() == State.RUNNING;
    String neverPassed = isCleanlyStopped() ? null : health.neverPassedError();
    return new ResourceReport(
        definition.current().name(),
        stateToReport(),
        health.failures().record().failures(),
        truncatedDetail,
        health.failures().onFailAction(),
        phase instanceof Phase.Stopped
            ? recheck.startObstacle()
            : runs ? restartCheck.failureDetail() : null,
        phase instanceof Phase.Stopped
            ? recheck.uncheckedReason()
            : runs ? restartCheck.uncheckedReason() : null,
        neverPassed == null ? null : PlainText.line(neverPassed, MAX_DETAIL_LENGTH),
        (neverPassed == null && awaitsResultOfNewDefinition()) || recheck.isRequested(),
        health.failingFor(),
        phase instanceof Phase.Unhealthy && health.failures().isManaged()
            ? Duration.ofNanos(health.failures().restartAtNanos())
            : null);
  }

  /** Returns whether the service is stopped and has no current problem, such as a failed start. */
  private boolean isCleanlyStopped() {
    return phase instanceof Phase.Stopped && health.failures().problem() == null;
  }

  /**
   * Returns whether a running service has a new definition or monitor that has neither passed nor
   * failed yet. This includes a service that still runs with its previous definition, because the
   * new definition is then untested, and a start that waits only for a new monitor.
   */
  private boolean awaitsResultOfNewDefinition() {
    if (phase instanceof Phase.Verifying) {
      return health.monitors().awaitsOnlyUnprovenChecks();
    }
    return phase instanceof Phase.Running
        && (health.monitors().awaitsResultOfUnprovenCheck()
            || health.failures().isUnproven()
            || definition.hasPending());
  }

  private State stateToReport() {
    if (health.failures().hasNeverPassed()
        && !isCleanlyStopped()
        && !(phase instanceof Phase.Stuck)) {
      return State.UNKNOWN;
    }
    return switch (phase) {
      case Phase.Unknown _, Phase.Inspecting _, Phase.Unresponsive _ -> State.UNKNOWN;
      case Phase.Stopped _ -> isCleanlyStopped() ? State.STOPPED : State.FAILED;
      case Phase.Launching _, Phase.Aborting _, Phase.Verifying _, Phase.InTransition _ ->
          State.STARTING;
      case Phase.Running _ -> stateOfRunningService();
      case Phase.Stopping _ -> State.STOPPING;
      case Phase.Unhealthy _, Phase.Removed _, Phase.Broken _, Phase.Stuck _ -> State.FAILED;
    };
  }

  private State stateOfRunningService() {
    if (health.exitDetail() != null || health.monitors().failure() != null) {
      return State.FAILED;
    }
    if (health.monitors().isWarmingUp()) {
      return State.STARTING;
    }
    return health.monitors().unknownResult() == null ? State.RUNNING : State.UNKNOWN;
  }

  private @Nullable String describeProblemOrWarning() {
    if (health.exitDetail() != null) {
      return health.exitDetail();
    }
    // While the service is coming up, report the original failure instead of the latest check's
    // error. For example, a check may get "connection refused" before a restarted server listens.
    // That error would hide the reason for the restart, or a start timeout.
    boolean hasNotPassed =
        phase instanceof Phase.Verifying
            || (phase instanceof Phase.Unhealthy p && p.startTimedOut());
    if (hasNotPassed && health.failures().problem() != null) {
      return health.failures().problem();
    }
    TaskResult.Failed failure = health.monitors().failure();
    if (failure != null) {
      return failure.detail();
    }
    TaskResult.Unknown unknown = health.monitors().unknownResult();
    String problem =
        unknown == null ? health.failures().describeProblemOrLastFailure() : unknown.detail();
    if (problem != null) {
      return problem;
    }
    if (phase instanceof Phase.Idle || phase instanceof Phase.Stopping) {
      return recheck.warning();
    }
    String warning = health.monitors().warning();
    return warning == null ? restartCheck.warning() : warning;
  }
}
