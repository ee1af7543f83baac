package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.PlainText;
import org.jspecify.annotations.Nullable;

/** Builds one service's report for a beat. */
record ServiceReport(Service spec, Phase phase, Health health, Recheck recheck) {

  /** A beat should fit into one billed write unit of 1 KB. */
  private static final int DETAIL_LENGTH = 160;

  ResourceReport get() {
    String detail = detail();
    String brief =
        detail == null || detail.length() <= DETAIL_LENGTH
            ? detail
            : detail.substring(0, DETAIL_LENGTH - 1) + "…";
    String neverPassed = health.monitors().neverPassed();
    return new ResourceReport(
        spec.name(),
        state(),
        health.failures().record().failures(),
        brief,
        health.failures().onFailAction(),
        phase instanceof Phase.Stopped ? recheck.obstacle() : null,
        phase instanceof Phase.Stopped ? recheck.unchecked() : null,
        neverPassed == null ? null : PlainText.line(neverPassed, DETAIL_LENGTH),
        health.failingFor());
  }

  private State state() {
    return switch (phase) {
      case Phase.Unknown _, Phase.Inspecting _, Phase.Unresponsive _ -> State.UNKNOWN;
      case Phase.Stopped _ -> health.failures().problem() == null ? State.STOPPED : State.FAILED;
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
    if (phase instanceof Phase.Verifying && health.failures().problem() != null) {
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
    return phase instanceof Phase.Idle || phase instanceof Phase.Stopping
        ? recheck.warning()
        : health.monitors().warning();
  }
}
