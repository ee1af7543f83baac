package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tracks one service's fail-count, hold and restart backoff. */
public final class FailureTracker {

  /** The time that the controller gets to move a group, before its node tries again. */
  static final Duration HANDOVER_WAIT = Duration.ofSeconds(5);

  private FailureRecord record;
  private Meta meta = Meta.DEFAULT;
  private boolean retriesBeyondThreshold;
  private long forgivenUpTo;

  /** Whether a restart of the service starts no program that a move would have to stop. */
  private boolean canRestartDuringMove;

  /** Weight of a failed start. */
  private long failedStartWeight = ResourceReport.FATAL;

  private final RestartBackoff backoff = new RestartBackoff();

  /** Consecutive removals by other programs that do not yet count as a failure. */
  public static final int MAX_REMOVALS = 5;

  private int consecutiveRemovals;

  /** A failed start was not counted, because something else may have been the reason. */
  private boolean hasIgnoredFailedStart;

  /** The service has failed, and has been neither found healthy nor stopped on purpose since. */
  private boolean awaitsRestart;

  /** The present outage of an external service has been counted. */
  private boolean externalOutageCounted;

  private boolean managed = true;

  /** By the plan, the service was added to its group and has not run on any node. */
  private boolean isNewlyAdded;

  /** It has run here since. */
  private boolean hasWorkedOnThisNode;

  /** The current problem; null if none. */
  private @Nullable String problem;

  FailureTracker(FailureRecord record) {
    this.record = record;
  }

  FailureRecord record() {
    return record;
  }

  /** Returns the fail-count for the migration-threshold. */
  long failCount() {
    return record.failCount(forgivenUpTo);
  }

  /** Returns the active hold, or null. */
  @Nullable OnFail activeOnFail() {
    return record.activeOnFail(forgivenUpTo);
  }

  /** Returns the active hold as reported to the controller, or null. */
  @Nullable OnFailAction onFailAction() {
    return record.onFailAction(forgivenUpTo);
  }

  @Nullable String problem() {
    return problem;
  }

  /** Returns the current problem, or else the latest failure that still counts. */
  @Nullable String describeProblemOrLastFailure() {
    return problem == null && failCount() > 0 ? record.last() : problem;
  }

  boolean isBackoffOver(long nowNanos) {
    return nowNanos >= backoff.earliestRestartNanos();
  }

  /** Returns when {@link #isBackoffOver} becomes true; NEVER if it already is. */
  long backoffEndNanos(long nowNanos) {
    return isBackoffOver(nowNanos) ? Nanos.NEVER : backoff.earliestRestartNanos();
  }

  /**
   * Returns when a service that fails its monitors is stopped for a restart. Below the threshold it
   * does not wait long, because only a further failure would move its group. An unmanaged service
   * is never restarted.
   */
  long restartAtNanos() {
    if (!managed) {
      return Nanos.NEVER;
    }
    return isAtThreshold() ? backoff.earliestLiveRestartNanos() : backoff.earliestRestartNanos();
  }

  boolean isManaged() {
    return managed;
  }

  RestartBackoff backoff() {
    return backoff;
  }

  /** Failures up to this counter no longer count. */
  void forgiveFailures(long upTo) {
    if (upTo > forgivenUpTo) {
      backoff.reset();
    }
    forgivenUpTo = upTo;
  }

  /** Applies what a plan says about the failures of this service. */
  void configure(Plan plan, String service) {
    String entry = plan.entries().get(service);
    if (entry != null) {
      record = record.withEntry(entry);
    }
    failedStartWeight = plan.startFailureIsFatal() ? ResourceReport.FATAL : 1;
    retriesBeyondThreshold = plan.keepsTrying();
    isNewlyAdded = plan.unprovenPartsOf(service).added();
    if (!isNewlyAdded) {
      hasWorkedOnThisNode = false;
      record = record.withoutNeverPassed();
    }
    for (GroupSpec group : plan.groups()) {
      if (group.resource(service).isPresent()) {
        meta = group.options(service).meta();
        managed = group.options(service).managed();
      }
    }
    canRestartDuringMove =
        plan.groups().stream()
            .flatMap(group -> group.services().stream().dropWhile(s -> !s.name().equals(service)))
            .allMatch(member ->
                member.runs() == Service.Runs.EVERYWHERE
                    || member.kind() instanceof ServiceType.InterfaceAddress);
  }

  /**
   * Returns whether the service has yet to show that it can run. A spec adds an exporter with a
   * wrong option. If its failures counted, they would stop and move the server that clients use.
   */
  boolean isUnproven() {
    return isNewlyAdded && !hasWorkedOnThisNode;
  }

  boolean hasNeverPassed() {
    return record.neverPassed();
  }

  void markProven() {
    hasWorkedOnThisNode = true;
    record = record.withoutNeverPassed();
  }

  /** Whether the fail-count has reached the migration-threshold. */
  boolean isAtThreshold() {
    return meta.isAtThreshold(failCount());
  }

  /** Whether the node retries the service beyond its threshold. */
  boolean retriesBeyondThreshold() {
    return retriesBeyondThreshold;
  }

  /** Whether a failed service is to be restarted later, and need not be stopped before that. */
  boolean mayRunUntilRestart(long nowNanos) {
    return !managed
        || (retriesBeyondThreshold && activeOnFail() == null && nowNanos < restartAtNanos());
  }

  /** Returns whether to ignore this failed start. A second one in a row counts. */
  boolean tryIgnoreFailedStart() {
    boolean first = !hasIgnoredFailedStart;
    hasIgnoredFailedStart = true;
    return first;
  }

  /**
   * Records a removal by another program.
   *
   * @param ranForNanos how long it had run; {@link RestartBackoff#STABLE_RUN_TIME} resets the count
   * @return whether to restore it without a failure; false after too many removals in a row
   */
  boolean recordRemoval(String detail, long ranForNanos) {
    consecutiveRemovals =
        ranForNanos >= Nanos.of(RestartBackoff.STABLE_RUN_TIME) ? 1 : consecutiveRemovals + 1;
    if (consecutiveRemovals > MAX_REMOVALS) {
      return false;
    }
    problem = detail;
    return true;
  }

  void recordFailedStart(String detail, long nowNanos) {
    boolean wasAtThreshold = isAtThreshold();
    record =
        isUnproven()
            ? record.withNeverPassed(detail)
            : record.withFailedStart(failedStartWeight, detail);
    scheduleRestartWithBackoff(detail, wasAtThreshold, 0, nowNanos);
  }

  boolean awaitsRestart() {
    return awaitsRestart;
  }

  /**
   * Counts a restart that does not get as far as its start. The machine has no process IDs left, so
   * it can neither stop nor inspect its dead server. Without this count it would beat, and keep the
   * group, for as long as that lasts.
   */
  void recordFailedRestart(String reason, long nowNanos) {
    recordFailedStart("cannot be restarted: " + reason, nowNanos);
  }

  private void scheduleRestartWithBackoff(
      String detail, boolean wasAtThreshold, long ranForNanos, long nowNanos) {
    problem = detail;
    awaitsRestart = true;
    backoff.recordFailure(nowNanos, ranForNanos);
    // The group is about to move. A restart here would only have to be stopped again. But a proxy
    // that runs everywhere may be back before the address has left, or no node may take over.
    if (retriesBeyondThreshold && isAtThreshold() && !wasAtThreshold && !canRestartDuringMove) {
      backoff.postponeRestart(nowNanos, HANDOVER_WAIT);
    }
  }

  /**
   * Records a failure of a running service.
   *
   * @param ranForNanos how long it had run
   * @return whether it must be stopped
   */
  boolean recordFailure(OnFail onFail, String detail, long ranForNanos, long nowNanos) {
    if (activeOnFail() == OnFail.BLOCK) {
      return false;
    }
    boolean wasAtThreshold = isAtThreshold();
    if (isUnproven() && onFail != OnFail.IGNORE) {
      record = record.withNeverPassed(detail);
      scheduleRestartWithBackoff(detail, wasAtThreshold, ranForNanos, nowNanos);
      return true;
    }
    switch (onFail) {
      case RESTART -> record = record.withFailure(detail);
      case STOP, STANDBY, BLOCK -> record = record.withHold(onFail, detail);
      case IGNORE -> {
        return false;
      }
    }
    if (onFail == OnFail.BLOCK) {
      return false;
    }
    scheduleRestartWithBackoff(detail, wasAtThreshold, ranForNanos, nowNanos);
    return true;
  }

  /**
   * Notes a failed check of a service that this beacon cannot start or stop. An outage counts once,
   * and again only if it outlasts a cleanup or a maintenance.
   */
  void recordExternalFailure(String detail) {
    if (isUnproven()) {
      record = record.withNeverPassed(detail);
    } else if (!externalOutageCounted || (managed && failCount() == 0)) {
      record = record.withFailure(detail);
    }
    externalOutageCounted = true;
  }

  /** Notes that no monitor of an external service fails. */
  void recordExternalRecovery() {
    externalOutageCounted = false;
  }

  void setProblem(String detail) {
    problem = detail;
  }

  /** Marks the service as healthy. */
  void markHealthy() {
    externalOutageCounted = false;
    problem = null;
    hasIgnoredFailedStart = false;
    awaitsRestart = false;
  }

  /** Resets the problem and the backoff after a deliberate stop. */
  void resetProblemAndBackoff() {
    problem = null;
    hasIgnoredFailedStart = false;
    awaitsRestart = false;
    backoff.reset();
  }
}
