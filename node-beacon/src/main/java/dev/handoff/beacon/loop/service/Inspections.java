package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Durations;
import java.time.Duration;

/** Finds out whether a service runs. Each method returns the service's next {@link Phase}. */
final class Inspections {

  /** Retry delay after an inconclusive inspection. */
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final Definition definition;
  private final Health health;
  private final Recheck recheck;
  private final Stops stops;

  /**
   * Whether the service is considered stopped only because its monitor command fails. The service
   * may then be hung instead of stopped.
   */
  private boolean mayBeHung;

  Inspections(Definition definition, Health health, Recheck recheck, Stops stops) {
    this.definition = definition;
    this.health = health;
    this.recheck = recheck;
    this.stops = stops;
  }

  Phase startInspection(long nowNanos, Outbox out) {
    Service spec = definition.current();
    long task = out.nextTask();
    out.add(new Action.Inspect(task, spec, false));
    return new Phase.Inspecting(task, Nanos.after(nowNanos, Phase.inspectionTimeout(spec)));
  }

  Phase onInspectionResult(Phase.Inspecting inspecting, InspectionResult finding, long nowNanos) {
    recheck.recordResult(finding);
    return applyInspectionResult(inspecting.task(), finding, nowNanos);
  }

  /**
   * Applies the result of a {@link Recheck}, and returns the service's next phase. Returns the
   * phase unchanged if the task is not the recheck in flight.
   */
  Phase onRecheckResult(
      Phase phase, long task, InspectionResult finding, long nowNanos, Outbox out) {
    if (!recheck.tryComplete(task)) {
      return phase;
    }
    if (finding instanceof InspectionResult.Unclear(String detail)) {
      recheck.recordInconclusiveResult(detail);
      return phase;
    }
    recheck.recordResult(finding);
    if (!(phase instanceof Phase.Idle)) {
      return applyRecheckToStartedService(phase, task, finding, nowNanos, out);
    }
    if (phase instanceof Phase.InTransition && finding instanceof InspectionResult.InTransition) {
      return phase;
    }
    if (phase instanceof Phase.Stopped) {
      if (finding instanceof InspectionResult.IsStopped) {
        // If the stopped service is unmanaged, apply the result, which clears its last error. The
        // beacon will not retry the start, so the service should be reported as stopped, not
        // failed.
        return health.failures().isManaged()
            ? phase
            : applyInspectionResult(task, finding, nowNanos);
      }
      // Warn that the service was started outside Handoff, for example by a package script or
      // socket activation. The new phase shows it as running, so its group will stop it if this
      // node is a backup.
      if (health.failures().isManaged()) {
        recheck.recordStartOutsideCluster(definition.current(), nowNanos, out);
      }
    }
    return applyInspectionResult(task, finding, nowNanos);
  }

  /**
   * Returns the next phase after a repeated inspection of a service that was running earlier, and
   * that the beacon is currently not starting or stopping.
   */
  private Phase applyRecheckToStartedService(
      Phase phase, long task, InspectionResult finding, long nowNanos, Outbox out) {
    boolean runs = finding instanceof InspectionResult.Runs;
    boolean stopped = finding instanceof InspectionResult.IsStopped;
    boolean managed = health.failures().isManaged();
    return switch (phase) {
      // Keep the phase, because the monitors decide whether the service is healthy. Store this
      // inspection's task number, because a later process-exit event will carry that number.
      case Phase.Running p when runs -> new Phase.Running(task, p.sinceNanos());
      case Phase.Unhealthy p when runs -> new Phase.Unhealthy(task, p.startTimedOut());
      case Phase.Running _ when !stopped -> phase;
      // Keep a missing address in the phase Removed, so that it is restored instead of started. A
      // start would also restart the services that depend on the address.
      case Phase.Removed _ when !runs -> phase;
      case Phase _ when managed && !stopped -> phase;
      default -> {
        health.monitors().stopMonitoring(out);
        mayBeHung =
            stopped && !managed && definition.current().kind() instanceof ServiceType.Command;
        yield applyInspectionResult(task, finding, nowNanos);
      }
    };
  }

  /**
   * Returns the phase in which a service continues when a plan makes it managed again. A service
   * that looks stopped but may be hung becomes {@code Broken}, so that it is stopped before its
   * next start.
   */
  Phase resumeManagement(Phase phase) {
    boolean needsStop = mayBeHung && phase instanceof Phase.Stopped;
    mayBeHung = false;
    return needsStop ? new Phase.Broken() : phase;
  }

  Phase onInspectionTimeout(Phase.Inspecting inspecting, long nowNanos, Outbox out) {
    Service spec = definition.current();
    out.add(new Action.Abandon(inspecting.task()));
    Phase unknown =
        onInconclusiveInspection(
            "no answer within " + Durations.format(inspecting.timeout(spec)), nowNanos);
    // Treat the service as hung, so that it gets stopped, unless its on-fail setting forbids a
    // stop. Only repeating the inspection would never recover a hung service.
    return Health.mayStopOnFailure(spec) ? new Phase.Unresponsive() : unknown;
  }

  private Phase applyInspectionResult(long task, InspectionResult finding, long nowNanos) {
    return switch (finding) {
      case InspectionResult.Runs(Duration age) -> {
        health.onFoundRunning(definition.current(), age, nowNanos);
        yield new Phase.Running(task, nowNanos);
      }
      case InspectionResult.IsStopped _ -> {
        Phase stopped = stops.transitionToStopped();
        health.markHealthy();
        yield stopped;
      }
      case InspectionResult.InTransition _ -> new Phase.InTransition(false);
      case InspectionResult.Unclear f -> onInconclusiveInspection(f.detail(), nowNanos);
    };
  }

  private Phase onInconclusiveInspection(String detail, long nowNanos) {
    FailureTracker failures = health.failures();
    if (failures.awaitsRestart() && failures.isBackoffOver(nowNanos)) {
      failures.recordFailedRestart(detail, nowNanos);
    } else {
      failures.setProblem(detail);
    }
    return new Phase.Unknown(Nanos.after(nowNanos, RETRY_INTERVAL), true);
  }
}
