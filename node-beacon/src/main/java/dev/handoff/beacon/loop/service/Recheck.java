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
 * Repeats the inspection of a service that no monitor watches, because a socket, a package script
 * or a person can start it. An unmanaged service that has failed is rechecked too, because a
 * monitor cannot tell whether it hangs or was stopped. The phase does not change while a recheck
 * runs, so it never delays a start. Rechecks are due at multiples of their interval, so that the
 * host can combine them.
 */
public final class Recheck {

  /** For units and addresses, which are cheap to inspect. */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  /** For agents and commands: each is a program of its own, and some call a cloud API. */
  static final Duration SCRIPT_INTERVAL = Duration.ofSeconds(30);

  /** How long heartbeats mention a start that the beacon did not make. */
  public static final Duration REPORT_RETENTION = Duration.ofDays(1);

  /** So many rechecks in a row without a clear answer are an obstacle to a start. */
  private static final int MAX_INCONCLUSIVE = 2;

  /** The inspection in flight; zero if none. */
  private long task;

  /** When the current inspection times out, or else when the next one begins. */
  private long dueNanos = Nanos.NEVER;

  /** An inspection was requested, and has neither ended nor been given up. */
  private boolean requested;

  private Duration beatInterval = Duration.ZERO;
  private InspectionResult.IsStopped lastStoppedResult =
      InspectionResult.IsStopped.withoutFindings();
  private int consecutiveInconclusive;
  private int startsOutsideCluster;
  private long reportedUntilNanos;

  /** A cluster that beats slowly is not inspected more often than it beats. */
  void configure(BeatSpec beat) {
    beatInterval = beat.interval();
  }

  /**
   * Makes an inspection due now. One in flight is discarded, because its answer may be outdated.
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

  /** Schedules, begins or gives up an inspection. */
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
      case ServiceType.Ocf _, ServiceType.Command _ ->
          nextIntervalBoundaryNanos(SCRIPT_INTERVAL, nowNanos);
      case ServiceType.Supervised _ when startObstacle() != null || !spec.backupCheck().isEmpty() ->
          nextIntervalBoundaryNanos(SCRIPT_INTERVAL, nowNanos);
      // Only the beacon starts the first kind, and it never stops the second.
      case ServiceType.Supervised _, ServiceType.External _ -> Nanos.NEVER;
    };
  }

  private long nextIntervalBoundaryNanos(Duration minInterval, long nowNanos) {
    Duration interval = minInterval.compareTo(beatInterval) < 0 ? beatInterval : minInterval;
    return Nanos.after(nowNanos - nowNanos % Nanos.of(interval), interval);
  }

  /** Closes the open inspection if this is its task, and returns whether it is. */
  boolean tryComplete(long finishedTask) {
    if (task == 0 || finishedTask != task) {
      return false;
    }
    task = 0;
    requested = false;
    dueNanos = Nanos.NEVER;
    return true;
  }

  /** Discards the open inspection: a start or a stop makes its answer obsolete. */
  void cancel(Outbox out) {
    if (task != 0) {
      out.add(new Action.Abandon(task));
    }
    requested = false;
    task = 0;
    dueNanos = Nanos.NEVER;
  }

  /** Records any obstacle to a start that an inspection found. */
  void recordResult(InspectionResult finding) {
    consecutiveInconclusive = 0;
    lastStoppedResult =
        finding instanceof InspectionResult.IsStopped found
            ? found
            : InspectionResult.IsStopped.withoutFindings();
  }

  /**
   * Records a recheck without a clear answer. A backup's disk hangs, so that no check ends. If the
   * last good answer stood, the node would count as ready for as long as that lasts.
   */
  void recordInconclusiveResult(String detail) {
    if (++consecutiveInconclusive >= MAX_INCONCLUSIVE) {
      lastStoppedResult =
          new InspectionResult.IsStopped("it cannot be inspected: " + detail, null, null);
    }
  }

  /** Returns why the service could not be started at its last inspection; null: it could. */
  @Nullable String startObstacle() {
    return lastStoppedResult.obstacle();
  }

  /** Returns why the service's backup check was not made at its last inspection, or null. */
  @Nullable String uncheckedReason() {
    return lastStoppedResult.unchecked();
  }

  long nextWakeNanos() {
    return dueNanos;
  }

  /** Records a start outside the cluster. */
  void recordStartOutsideCluster(Service spec, long nowNanos, Outbox out) {
    startsOutsideCluster++;
    reportedUntilNanos = Nanos.after(nowNanos, REPORT_RETENTION);
    out.warn(spec.name() + " " + warning());
  }

  /** Describes the recent starts by others, or else the backup check's warning; null: neither. */
  @Nullable String warning() {
    return switch (startsOutsideCluster) {
      case 0 -> lastStoppedResult.warning();
      case 1 -> "was started outside the cluster";
      default -> "was started outside the cluster " + startsOutsideCluster + " times";
    };
  }
}
