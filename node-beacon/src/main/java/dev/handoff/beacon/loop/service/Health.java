package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.FailedChecks;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A service's health: its monitors, failures and process exit. */
final class Health {
  /**
   * How long a newly added service must run before it is considered to work. A successful start is
   * not enough, because a service with a wrong option may also run for a moment.
   */
  static final Duration PROVEN_AFTER = Duration.ofSeconds(10);

  private final MonitorSet monitors = new MonitorSet();
  private final FailureTracker failures;

  /**
   * A description of how the service's process exited, or null if it has not exited or the beacon
   * has reacted with a stop or restart.
   */
  private @Nullable String exitDetail;

  /** How long the checks had already been failing when the latest failure was recorded. */
  private Duration failingFor = Duration.ZERO;

  /** Whether the latest failure was that of a monitor, while the service's process kept running. */
  private boolean failedWhileAlive;

  /** When the monitors began to verify the latest start. */
  private long verifyingSinceNanos;

  /** The least time that the monitors have needed to pass after a start, or null if unknown. */
  private @Nullable Duration shortestWarmUp;

  /** When the service last came up, or {@link Nanos#NEVER} if that is unknown. */
  private long startedAtNanos = Nanos.NEVER;

  /** The failed checks that an earlier beacon process has saved, until the service is inspected. */
  private @Nullable FailedChecks inheritedChecks;

  Health(FailureRecord record) {
    failures = new FailureTracker(record);
    inheritedChecks = record.failedChecks();
  }

  /** Returns what the next beacon process must know about the service's failures. */
  FailureRecord recordToSave() {
    return failures
        .record()
        .withFailedChecks(inheritedChecks == null ? monitors.failedChecks() : inheritedChecks);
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

  /**
   * Applies a plan's failure-handling settings for the service, and its list of monitors that have
   * not passed on any node yet.
   */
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

  /**
   * Marks a newly added service as proven to work if it is healthy and has run for {@link
   * #PROVEN_AFTER}.
   */
  void markProvenIfStable(long ranForNanos) {
    if (failures.isUnproven()
        && ranForNanos >= Nanos.of(PROVEN_AFTER)
        && exitDetail == null
        && monitors.allOk()) {
      failures.markProven();
    }
  }

  /**
   * Returns the error of a new service or monitor that has never worked on any node, or null if
   * there is no such error.
   */
  @Nullable String neverPassedError() {
    return failures.hasNeverPassed() ? failures.record().last() : monitors.neverPassedError();
  }

  /**
   * Starts monitoring a service that an inspection has found already running. The service keeps the
   * rest of its start timeout, because it may have been started only a moment ago, for example at a
   * boot or together with the beacon.
   *
   * @param age how long ago the service was started, or null if that is unknown
   */
  void onFoundRunning(Service spec, @Nullable Duration age, long nowNanos) {
    monitors.startMonitoring(spec.monitors(), nowNanos);
    if (inheritedChecks != null) {
      monitors.resume(inheritedChecks);
    }
    markHealthy();
    if (age != null && age.compareTo(spec.startTimeout()) < 0) {
      recordStart(nowNanos - age.toNanos());
      monitors.allowWarmUpUntil(Nanos.after(nowNanos, spec.startTimeout().minus(age)));
    }
  }

  /** Records when the service started, also if the beacon did not start it. */
  void recordStart(long atNanos) {
    startedAtNanos = atNanos;
  }

  /** Returns the time since the service last came up, or empty if that is unknown. */
  Optional<Duration> findTimeSinceStart(long nowNanos) {
    return startedAtNanos == Nanos.NEVER
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(nowNanos - startedAtNanos));
  }

  /** Starts the monitors of a service whose start action has just finished. */
  void startVerifying(Service spec, long nowNanos) {
    verifyingSinceNanos = nowNanos;
    monitors.startVerifying(spec.monitors(), nowNanos);
    if (isExternal(spec) && spec.runs() == Service.Runs.EVERYWHERE) {
      // Nothing was started, and a check may be costly or have side effects.
      monitors.backOff(new CheckBackoff(nowNanos, spec.startTimeout()));
    }
  }

  /** Records that the monitors have passed for the first time since the service was started. */
  void recordWarmUp(long nowNanos) {
    Duration warmUp = Duration.ofNanos(nowNanos - verifyingSinceNanos);
    if (shortestWarmUp == null || warmUp.compareTo(shortestWarmUp) < 0) {
      shortestWarmUp = warmUp;
    }
  }

  /**
   * Returns the least time that the monitors have needed to pass after a start, or zero if this
   * beacon has not started the service yet. Longer starts may have been slowed by a fault.
   */
  Duration shortestWarmUp() {
    return shortestWarmUp == null ? Duration.ZERO : shortestWarmUp;
  }

  /** Marks the service as healthy. */
  void markHealthy() {
    failures.markHealthy();
    exitDetail = null;
    inheritedChecks = null;
  }

  void recordFailedStart(String detail, long nowNanos, Outbox out) {
    monitors.stopMonitoring(out);
    failures.recordFailedStart(detail, nowNanos);
    failedWhileAlive = false;
  }

  /** Records a failed start of a service whose monitors have not passed in time. */
  void recordMonitorsNotPassing(Service spec, String detail, long nowNanos) {
    failedWhileAlive = hasProcess(spec) && !monitors.suggestsProcessExit();
    failures.recordFailedStart(detail, nowNanos);
  }

  /**
   * Records a failed monitor of a running service, and returns whether the service must be stopped.
   *
   * @param ranForNanos how long the service had been running
   */
  boolean recordMonitorFailure(
      Service spec, OnFail onFail, String detail, long ranForNanos, long nowNanos) {
    boolean mustStop = recordFailure(spec, onFail, detail, ranForNanos, nowNanos);
    failedWhileAlive = hasProcess(spec) && !monitors.suggestsProcessExit();
    return mustStop;
  }

  /** Records that the service's process has exited, so that its next start follows a crash. */
  void markProcessGone() {
    failedWhileAlive = false;
  }

  /**
   * Returns whether the next start replaces a process that failed while it was alive, and a failure
   * of that start would make the group leave this node.
   */
  boolean wouldFailOverIfRestartDoesNotHelp() {
    return failedWhileAlive && failures.awaitsRestart() && failures.wouldFailedStartMoveGroup();
  }

  /**
   * Records a failure of a running service.
   *
   * @param ranForNanos how long the service had been running
   * @return whether the service must be stopped
   */
  boolean recordFailure(
      Service spec, OnFail onFail, String detail, long ranForNanos, long nowNanos) {
    if (onFail != OnFail.IGNORE) {
      failingFor = monitors.failingFor(nowNanos);
    }
    if (isExternal(spec)) {
      // Only record the failure and never request a stop, regardless of on-fail, because the beacon
      // cannot stop or start an external service.
      if (onFail != OnFail.IGNORE) {
        failures.recordExternalFailure(detail);
      }
      return false;
    }
    return failures.recordFailure(onFail, detail, ranForNanos, nowNanos);
  }

  /**
   * Records an unexpected exit of the service's process, and returns whether the service must be
   * stopped.
   */
  boolean recordProcessExit(Service spec, String detail, long ranForNanos, long nowNanos) {
    boolean mustStop =
        recordFailure(spec, actionForProcessExit(spec), detail, ranForNanos, nowNanos);
    exitDetail = mustStop ? null : detail;
    return mustStop;
  }

  /**
   * Clears the failures up to the given value of the failure counter.
   *
   * @return whether this lifts {@code on-fail: block} from a service whose process has exited, so
   *     that the service now needs a restart
   */
  boolean forgiveFailures(Service spec, long upTo) {
    failures.forgiveFailures(upTo);
    return exitDetail != null
        && failures.activeOnFail() == null
        && actionForProcessExit(spec) == OnFail.BLOCK;
  }

  /** Returns why the monitors have not passed since the service was started. */
  String describeMonitorFailure() {
    TaskResult.Failed failure = monitors.failure();
    return failure == null ? "no answer" : failure.detail();
  }

  /** Forgets the recorded process exit, because the service has stopped or has a new definition. */
  void clearProcessExit() {
    exitDetail = null;
  }

  /**
   * Returns whether a running service can serve clients. It cannot if it is external and a monitor
   * fails, or if it is warming up or being restarted outside Handoff. The group is then reported as
   * starting, so that a hung restart raises the same alert as a hung start.
   */
  boolean isServing(Service spec) {
    return isExternal(spec)
        ? monitors.failure() == null
        : !monitors.awaitsRestartFromOutside() && !monitors.isWarmingUp();
  }

  /**
   * Returns whether {@code on-fail} allows the beacon to stop the service when its built-in check
   * fails.
   */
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

  /**
   * Returns the {@code on-fail} action for an exit of the service's process. This is the action of
   * the service's built-in check, or {@code RESTART} if no monitor uses that check.
   */
  private static OnFail actionForProcessExit(Service spec) {
    return spec.monitors().stream()
        .filter(monitor -> monitor.check() instanceof Check.Own)
        .findFirst()
        .map(monitor -> monitor.onFail())
        .orElse(OnFail.RESTART);
  }
}
