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
  private @Nullable String exit;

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

  @Nullable String exit() {
    return exit;
  }

  /** Applies what a plan says about a service. */
  void configure(Plan plan, Service spec, long nowNanos) {
    failures.configure(plan, spec.name());
    List<Monitor> all = spec.monitors();
    monitors.configure(
        plan.unproven(spec.name()).monitors().stream()
            .filter(position -> position >= 0 && position < all.size())
            .map(position -> all.get(position).check())
            .toList(),
        nowNanos);
  }

  /** Marks an added service as proven once it has run for long enough, and is healthy. */
  void hasRunFor(long nanos) {
    if (failures.isUnproven()
        && nanos >= Nanos.of(PROVEN_AFTER)
        && exit == null
        && monitors.allOk()) {
      failures.markProven();
    }
  }

  /** Returns how an unproven definition has failed, or null. */
  @Nullable String neverPassed() {
    return failures.hasNeverPassed() ? failures.record().last() : monitors.neverPassed();
  }

  /** Begins to watch a service that this beacon has not started. */
  void foundRunning(Service spec, long nowNanos) {
    recovered();
    monitors.beginWatching(spec.monitors(), nowNanos);
  }

  /** Marks the service as healthy. */
  void recovered() {
    failures.recovered();
    exit = null;
  }

  void startFailed(String detail, long nowNanos, Outbox out) {
    monitors.end(out);
    failures.startFailed(detail, nowNanos);
  }

  /**
   * Records a failure of a running service.
   *
   * @param ranForNanos how long it had run
   * @return whether it must be stopped
   */
  boolean failed(Service spec, OnFail onFail, String detail, long ranForNanos, long nowNanos) {
    if (onFail != OnFail.IGNORE) {
      failingFor = monitors.failingFor(nowNanos);
    }
    if (isExternal(spec)) {
      // An external service cannot be stopped or started, whatever on-fail says.
      if (onFail != OnFail.IGNORE) {
        failures.externalFailed(detail);
      }
      return false;
    }
    return failures.failed(onFail, detail, ranForNanos, nowNanos);
  }

  /** Records an unexpected process exit. Returns the same as {@link #failed}. */
  boolean exited(Service spec, String detail, long ranForNanos, long nowNanos) {
    boolean down = failed(spec, onExit(spec), detail, ranForNanos, nowNanos);
    exit = down ? null : detail;
    return down;
  }

  /**
   * Forgives failures up to this counter.
   *
   * @return whether this unblocks a service whose process has exited
   */
  boolean forgive(Service spec, long upTo) {
    failures.forgive(upTo);
    return exit != null && failures.hold() == null && onExit(spec) == OnFail.BLOCK;
  }

  /** Returns why the monitors did not confirm a start. */
  String whyNotUp() {
    TaskResult.Failed failure = monitors.failure();
    return failure == null ? "no answer" : failure.detail();
  }

  /** Marks the service as stopped. */
  void gone() {
    exit = null;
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
    return onExit(spec) != OnFail.BLOCK && onExit(spec) != OnFail.IGNORE;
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
  private static OnFail onExit(Service spec) {
    return spec.monitors().stream()
        .filter(monitor -> monitor.check() instanceof Check.Own)
        .findFirst()
        .map(monitor -> monitor.onFail())
        .orElse(OnFail.RESTART);
  }
}
