package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Periodically inspects a service that no monitor watches, because socket activation, a package
 * script or an operator may start it, and because a change on the node may prevent its next start.
 * A failed unmanaged service is rechecked too, because a monitor cannot distinguish a hung service
 * from a stopped one.
 *
 * <p>The service's phase does not change while a recheck runs, so a recheck never delays a start.
 * Rechecks are due at multiples of their interval, so that those of several services can be
 * batched.
 */
public final class Recheck {

  /**
   * The interval between inspections of systemd units and addresses, which are cheap to inspect.
   */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  /**
   * The interval between inspections of OCF agents, commands and processes. It is longer because
   * such an inspection may start a program, and some of those programs call a cloud API.
   */
  static final Duration SCRIPT_INTERVAL = Duration.ofSeconds(30);

  /** How long heartbeats keep reporting that the service was started outside Handoff. */
  public static final Duration REPORT_RETENTION = Duration.ofDays(1);

  /**
   * The number of consecutive inconclusive inspections after which the service is reported as
   * unable to start.
   */
  private static final int MAX_INCONCLUSIVE = 2;

  /** The task number of the inspection in flight, or zero if none is in flight. */
  private long task;

  /**
   * The deadline of the inspection in flight, or the start time of the next inspection if none is
   * in flight.
   */
  private long dueNanos = Nanos.NEVER;

  /** Whether an immediate inspection was requested, and has neither finished nor been cancelled. */
  private boolean requested;

  private Duration beatInterval = Duration.ZERO;
  private InspectionResult.IsStopped lastStoppedResult =
      InspectionResult.IsStopped.withoutFindings();
  private int consecutiveInconclusive;
  private int startsOutsideCluster;
  private long reportedUntilNanos;

  /**
   * Sets the heartbeat interval, which is also the minimum interval between periodic inspections.
   */
  void configure(BeatSpec beat) {
    beatInterval = beat.interval();
  }

  /**
   * Schedules an immediate inspection. Any inspection in flight is cancelled, because its result
   * may be outdated.
   */
  void requestInspection(long nowNanos, Outbox out) {
    cancel(out);
    dueNanos = nowNanos;
    requested = true;
  }

  boolean isRequested() {
    return requested;
  }

  /** Returns whether an inspection is requested or in flight. */
  boolean isPending() {
    return requested || task != 0;
  }

  /**
   * Starts an inspection if one is due, cancels an inspection that has timed out, or schedules the
   * next inspection.
   */
  void advance(Service spec, long nowNanos, Outbox out) {
    if (nowNanos >= reportedUntilNanos) {
      startsOutsideCluster = 0;
    }
    if (nowNanos >= dueNanos && task == 0) {
      task = out.nextTask();
      dueNanos = Nanos.after(nowNanos, Phase.inspectionTimeout(spec));
      out.add(new Action.Inspect(task, spec, true));
    } else if (nowNanos >= dueNanos || dueNanos == Nanos.NEVER) {
      if (task != 0) {
        recordInconclusiveResult(
            "no answer within " + Durations.format(Phase.inspectionTimeout(spec)));
      }
      cancel(out);
      dueNanos = nextInspectionNanos(spec, nowNanos);
    }
  }

  private long nextInspectionNanos(Service spec, long nowNanos) {
    return switch (spec.kind()) {
      case ServiceType.Systemd _, ServiceType.InterfaceAddress _ ->
          nextIntervalBoundaryNanos(INTERVAL, nowNanos);
      // Notice a repair soon, because the node cannot take over until then.
      case ServiceType.Supervised _ when startObstacle() != null ->
          nextIntervalBoundaryNanos(INTERVAL, nowNanos);
      case ServiceType.Ocf _, ServiceType.Command _, ServiceType.Supervised _ ->
          nextIntervalBoundaryNanos(SCRIPT_INTERVAL, nowNanos);
      // Do not recheck an external service, because the beacon never starts or stops it.
      case ServiceType.External _ -> Nanos.NEVER;
    };
  }

  private long nextIntervalBoundaryNanos(Duration minInterval, long nowNanos) {
    Duration interval = minInterval.compareTo(beatInterval) < 0 ? beatInterval : minInterval;
    return Nanos.after(nowNanos - nowNanos % Nanos.of(interval), interval);
  }

  /**
   * Returns whether the given task is the inspection in flight, and if so, marks that inspection as
   * finished.
   */
  boolean tryComplete(long finishedTask) {
    if (task == 0 || finishedTask != task) {
      return false;
    }
    task = 0;
    requested = false;
    dueNanos = Nanos.NEVER;
    return true;
  }

  /**
   * Cancels the pending inspection, for example because a start or a stop makes its result
   * obsolete.
   */
  void cancel(Outbox out) {
    if (task != 0) {
      out.add(new Action.Abandon(task));
    }
    requested = false;
    task = 0;
    dueNanos = Nanos.NEVER;
  }

  /**
   * Records the result of an inspection, including any reason why the stopped service would be
   * unable to start.
   */
  void recordResult(InspectionResult finding) {
    consecutiveInconclusive = 0;
    lastStoppedResult =
        finding instanceof InspectionResult.IsStopped found
            ? found
            : InspectionResult.IsStopped.withoutFindings();
  }

  /**
   * Records an inconclusive inspection. After {@link #MAX_INCONCLUSIVE} in a row, the service is
   * reported as unable to start. Otherwise, if a backup's disk hangs so that no check finishes, the
   * last good result would keep the node looking ready to take over.
   */
  void recordInconclusiveResult(String detail) {
    if (++consecutiveInconclusive >= MAX_INCONCLUSIVE) {
      lastStoppedResult =
          new InspectionResult.IsStopped("it cannot be inspected: " + detail, null, null);
    }
  }

  /**
   * Returns why the service would be unable to start, according to its last inspection, or null if
   * no reason is known.
   */
  @Nullable String startObstacle() {
    return lastStoppedResult.obstacle();
  }

  /**
   * Returns why the service's {@code backup-check} could not run at the last inspection, or null if
   * it ran or the service has none.
   */
  @Nullable String uncheckedReason() {
    return lastStoppedResult.unchecked();
  }

  long nextWakeNanos() {
    return dueNanos;
  }

  /** Records and logs that the service was started by something other than the beacon. */
  void recordStartOutsideCluster(Service spec, long nowNanos, Outbox out) {
    startsOutsideCluster++;
    reportedUntilNanos = Nanos.after(nowNanos, REPORT_RETENTION);
    out.warn(spec.name() + " " + warning());
  }

  /**
   * Returns a warning if the service was recently started outside Handoff, or else the warning of
   * its {@code backup-check}. Returns null if there is neither.
   */
  @Nullable String warning() {
    return switch (startsOutsideCluster) {
      case 0 -> lastStoppedResult.warning();
      case 1 -> "was started outside the cluster";
      default -> "was started outside the cluster " + startsOutsideCluster + " times";
    };
  }
}
