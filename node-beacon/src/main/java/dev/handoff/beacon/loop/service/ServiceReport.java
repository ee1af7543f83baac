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
  private static final int DETAIL_LENGTH = 160;

  ResourceReport get() {
    String detail = detail();
    String brief =
        detail == null || detail.length() <= DETAIL_LENGTH
            ? detail
            : detail.substring(0, DETAIL_LENGTH - 1) + "…";
    boolean runs = state() == State.RUNNING;
    String neverPassed = isAtRest() ? null : health.neverPassed();
    return new ResourceReport(
        definition.current().name(),
        state(),
        health.failures().record().failures(),
        brief,
        health.failures().onFailAction(),
        phase instanceof Phase.Stopped ? recheck.obstacle() : runs ? restartCheck.failure() : null,
        phase instanceof Phase.Stopped
            ? recheck.unchecked()
            : runs ? restartCheck.unchecked() : null,
        neverPassed == null ? null : PlainText.line(neverPassed, DETAIL_LENGTH),
        (neverPassed == null && isProving()) || recheck.isRequested(),
        health.failingFor(),
        phase instanceof Phase.Unhealthy && health.failures().isManaged()
            ? Duration.ofNanos(health.failures().restartAtNanos())
            : null);
  }

  /** Whether the service is down, and no start of it is failing. */
  private boolean isAtRest() {
    return phase instanceof Phase.Stopped && health.failures().problem() == null;
  }

  /** A service that still runs under its former definition says nothing about the new one. */
  private boolean isProving() {
    return phase instanceof Phase.Running
        && (health.monitors().isProving()
            || health.failures().isUnproven()
            || definition.hasSuccessor());
  }

  private State state() {
    if (health.failures().hasNeverPassed() && !isAtRest() && !(phase instanceof Phase.Stuck)) {
      return State.UNKNOWN;
    }
    return switch (phase) {
      case Phase.Unknown _, Phase.Inspecting _, Phase.Unresponsive _ -> State.UNKNOWN;
      case Phase.Stopped _ -> isAtRest() ? State.STOPPED : State.FAILED;
      case Phase.Launching _, Phase.Aborting _, Phase.Verifying _, Phase.InTransition _ ->
          State.STARTING;
      case Phase.Running _ -> runningState();
      case Phase.Stopping _ -> State.STOPPING;
      case Phase.Unhealthy _, Phase.Removed _, Phase.Broken _, Phase.Stuck _ -> State.FAILED;
    };
  }

  private State runningState() {
    if (health.exit() != null || health.monitors().failure() != null) {
      return State.FAILED;
    }
    return health.monitors().unknown() == null ? State.RUNNING : State.UNKNOWN;
  }

  private @Nullable String detail() {
    if (health.exit() != null) {
      return health.exit();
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
    TaskResult.Unknown unknown = health.monitors().unknown();
    String problem = unknown == null ? health.failures().detail() : unknown.detail();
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
