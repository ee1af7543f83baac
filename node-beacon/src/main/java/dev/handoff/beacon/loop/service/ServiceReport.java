package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Builds one service's report for a beat. */
record ServiceReport(
    Definition definition, Phase phase, Health health, Recheck recheck, RestartCheck restartCheck) {

  /** A beat should fit into one billed write unit of 1 KB. */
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

  /** Whether the service is down, and no start of it is failing. */
  private boolean isCleanlyStopped() {
    return phase instanceof Phase.Stopped && health.failures().problem() == null;
  }

  /** A service that still runs under its former definition says nothing about the new one. */
  private boolean awaitsResultOfNewDefinition() {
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
    return health.monitors().unknownResult() == null ? State.RUNNING : State.UNKNOWN;
  }

  private @Nullable String describeProblemOrWarning() {
    if (health.exitDetail() != null) {
      return health.exitDetail();
    }
    // The first check after a restart comes before the server listens. The controller may read only
    // this beat, and would give "connection refused" as the reason for the restart.
    // Likewise, a monitor's error must not hide that the start has timed out.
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
