package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service's health: its monitors, failures and process exit. */
final class Health {
  /** How long an added service must run. One with a wrong option runs too, for a moment. */
  static final Duration PROVEN_AFTER = Duration.ofSeconds(10);

  private final MonitorSet monitors = new MonitorSet();
  private final FailureTracker failures;

  /** How the process exited, if no action was taken on it. */
  private @Nullable String exitDetail;

  /** How long the checks had been failing when the latest failure counted. */
  private Duration failingFor = Duration.ZERO;

  Health(FailureRecord record) {
    failures = new FailureTracker(record);
  }

  MonitorSet monitors() {
    return monitors;
  }

  FailureTracker failures() {
    return failures;
  }

  Duration failingFor() {
    return failingFor;
  }

  @Nullable String exitDetail() {
    return exitDetail;
  }

  /** Applies what a plan says about a service. */
  void configure(Plan plan, Service spec, long nowNanos) {
    failures.configure(plan, spec.name());
    List<Monitor> all = spec.monitors();
    monitors.setUnprovenChecks(
        plan.unprovenPartsOf(spec.name()).monitors().stream()
            .filter(position -> position >= 0 && position < all.size())
            .map(position -> all.get(position).check())
            .toList(),
        nowNanos);
  }

  /** Marks an added service as proven once it has run for long enough, and is healthy. */
  void markProvenIfStable(long ranForNanos) {
    if (failures.isUnproven()
        && ranForNanos >= Nanos.of(PROVEN_AFTER)
        && exitDetail == null
        && monitors.allOk()) {
      failures.markProven();
    }
  }

  /** Returns how an unproven definition has failed, or null. */
  @Nullable String neverPassedError() {
    return failures.hasNeverPassed() ? failures.record().last() : monitors.neverPassedError();
  }

  /** Begins to watch a service that this beacon has not started. */
  void onFoundRunning(Service spec, long nowNanos) {
    markHealthy();
    monitors.startMonitoring(spec.monitors(), nowNanos);
  }

  /** Marks the service as healthy. */
  void markHealthy() {
    failures.markHealthy();
    exitDetail = null;
  }

  void recordFailedStart(String detail, long nowNanos, Outbox out) {
    monitors.stopMonitoring(out);
    failures.recordFailedStart(detail, nowNanos);
  }

  /**
   * Records a failure of a running service.
   *
   * @param ranForNanos how long it had run
   * @return whether it must be stopped
   */
  boolean recordFailure(
      Service spec, OnFail onFail, String detail, long ranForNanos, long nowNanos) {
    if (onFail != OnFail.IGNORE) {
      failingFor = monitors.failingFor(nowNanos);
    }
    if (isExternal(spec)) {
      // An external service cannot be stopped or started, whatever on-fail says.
      if (onFail != OnFail.IGNORE) {
        failures.recordExternalFailure(detail);
      }
      return false;
    }
    return failures.recordFailure(onFail, detail, ranForNanos, nowNanos);
  }

  /** Records an unexpected process exit. Returns the same as {@link #recordFailure}. */
  boolean recordProcessExit(Service spec, String detail, long ranForNanos, long nowNanos) {
    boolean mustStop =
        recordFailure(spec, actionForProcessExit(spec), detail, ranForNanos, nowNanos);
    exitDetail = mustStop ? null : detail;
    return mustStop;
  }

  /**
   * Forgives failures up to this counter.
   *
   * @return whether this unblocks a service whose process has exited
   */
  boolean forgiveFailures(Service spec, long upTo) {
    failures.forgiveFailures(upTo);
    return exitDetail != null
        && failures.activeOnFail() == null
        && actionForProcessExit(spec) == OnFail.BLOCK;
  }

  /** Returns why the monitors did not confirm a start. */
  String describeMonitorFailure() {
    TaskResult.Failed failure = monitors.failure();
    return failure == null ? "no answer" : failure.detail();
  }

  /** Marks the service as stopped. */
  void clearProcessExit() {
    exitDetail = null;
  }

  /**
   * Returns false if the service is external and a monitor fails, or if it is being restarted from
   * outside. Its group then counts as starting, so a restart that hangs pages like any other start.
   */
  boolean isServing(Service spec) {
    return isExternal(spec) ? monitors.failure() == null : !monitors.awaitsRestartFromOutside();
  }

  /** Whether the spec lets the beacon stop the service when its own check fails. */
  static boolean mayStopOnFailure(Service spec) {
    return actionForProcessExit(spec) != OnFail.BLOCK
        && actionForProcessExit(spec) != OnFail.IGNORE;
  }

  /** Returns whether the beacon knows the service's processes, so it can watch and kill them. */
  static boolean hasProcess(Service spec) {
    return spec.kind() instanceof ServiceType.Supervised
        || spec.kind() instanceof ServiceType.Systemd;
  }

  static boolean isExternal(Service spec) {
    return spec.kind() instanceof ServiceType.External;
  }

  /** Returns the action for a process exit: that of the service's own check, if any. */
  private static OnFail actionForProcessExit(Service spec) {
    return spec.monitors().stream()
        .filter(monitor -> monitor.check() instanceof Check.Own)
        .findFirst()
        .map(monitor -> monitor.onFail())
        .orElse(OnFail.RESTART);
  }
}
