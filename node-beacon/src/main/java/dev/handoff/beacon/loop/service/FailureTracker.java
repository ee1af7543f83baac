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

/**
 * Tracks one service's fail-count, its restart backoff, and the {@code on-fail} action that is in
 * force.
 */
public final class FailureTracker {

  /**
   * How long a node delays the restart of a service that has just reached its {@code
   * migration-threshold}, so that the controller can move the group first.
   */
  static final Duration HANDOVER_WAIT = Duration.ofSeconds(5);

  private FailureRecord record;
  private Meta meta = Meta.DEFAULT;
  private boolean retriesBeyondThreshold;
  private long forgivenUpTo;

  /**
   * Whether the service can restart without delaying a move of its group. That is the case if
   * neither the service nor any later service in the group is an exclusive program, which the move
   * would have to stop again.
   */
  private boolean canRestartDuringMove;

  /** The amount that a failed start adds to the failure counter. */
  private long failedStartWeight = ResourceReport.FATAL;

  private final RestartBackoff backoff = new RestartBackoff();

  /**
   * How many times in a row another program may remove an address before the removal is counted as
   * a failure.
   */
  public static final int MAX_REMOVALS = 5;

  private int consecutiveRemovals;

  /**
   * Whether a failed start has already been ignored because a pause of the machine may have caused
   * it.
   */
  private boolean hasIgnoredFailedStart;

  /**
   * Whether the service has failed, and has neither recovered nor been stopped deliberately since.
   */
  private boolean awaitsRestart;

  /** Whether the current outage of an external service has already been recorded as a failure. */
  private boolean externalOutageCounted;

  private boolean managed = true;

  /**
   * Whether the plan marks the service as newly added to its group and not yet working on any node.
   */
  private boolean isNewlyAdded;

  /** Whether the newly added service has run successfully on this node. */
  private boolean hasWorkedOnThisNode;

  /** A description of the service's current problem, or null if it has none. */
  private @Nullable String problem;

  FailureTracker(FailureRecord record) {
    this.record = record;
  }

  FailureRecord record() {
    return record;
  }

  /** Returns the fail-count that is compared with {@code migration-threshold}. */
  long failCount() {
    return record.failCount(forgivenUpTo);
  }

  /**
   * Returns the {@code on-fail} action that is still in force ({@code stop}, {@code block} or
   * {@code standby}), or null if there is none.
   */
  @Nullable OnFail activeOnFail() {
    return record.activeOnFail(forgivenUpTo);
  }

  /**
   * Returns the {@code on-fail} action that is still in force, in the form that a heartbeat
   * reports, or null if there is none.
   */
  @Nullable OnFailAction onFailAction() {
    return record.onFailAction(forgivenUpTo);
  }

  @Nullable String problem() {
    return problem;
  }

  /**
   * Returns a description of the current problem, or else of the latest failure that has not been
   * cleared. Returns null if there is neither.
   */
  @Nullable String describeProblemOrLastFailure() {
    return problem == null && failCount() > 0 ? record.last() : problem;
  }

  boolean isBackoffOver(long nowNanos) {
    return nowNanos >= backoff.earliestRestartNanos();
  }

  /**
   * Returns the time at which the restart backoff ends, or {@link Nanos#NEVER} if it has already
   * ended.
   */
  long backoffEndNanos(long nowNanos) {
    return isBackoffOver(nowNanos) ? Nanos.NEVER : backoff.earliestRestartNanos();
  }

  /**
   * Returns the time at which to restart a service whose monitors fail, or {@link Nanos#NEVER} if
   * the service is unmanaged. Below {@code migration-threshold} only the short backoff applies,
   * because the group cannot move until the service has failed again.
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

  /**
   * Clears the failures up to the given value of the failure counter, and resets the backoff if
   * that value has grown.
   */
  void forgiveFailures(long upTo) {
    if (upTo > forgivenUpTo) {
      backoff.reset();
    }
    forgivenUpTo = upTo;
  }

  /** Applies a plan's failure-handling settings for this service. */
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
   * Returns whether the service is newly added and has not yet worked on any node. The failures of
   * such a service are not counted. Otherwise, for example, adding an exporter with a wrong option
   * would stop and move the server that clients use.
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

  /** Returns whether the fail-count has reached {@code migration-threshold}. */
  boolean isAtThreshold() {
    return meta.isAtThreshold(failCount());
  }

  /**
   * Returns whether the service has reached {@code migration-threshold}, and the spec says not to
   * keep restarting it on this node.
   */
  boolean hasUsedUpRestarts() {
    return !retriesBeyondThreshold && isAtThreshold();
  }

  /**
   * Returns whether one more failed start would reach {@code migration-threshold}, and would leave
   * the new process running if the group has no other node.
   */
  boolean wouldFailedStartMoveGroup() {
    return retriesBeyondThreshold
        && !isUnproven()
        && !isAtThreshold()
        && meta.isAtThreshold(failCount() + failedStartWeight);
  }

  /**
   * Returns whether a failed service may be left running for now. An unmanaged service always may.
   * A managed service may run until its restart is due, but only if the node retries beyond {@code
   * migration-threshold} and no {@code on-fail} action is in force.
   */
  boolean mayRunUntilRestart(long nowNanos) {
    return !managed
        || (retriesBeyondThreshold && activeOnFail() == null && nowNanos < restartAtNanos());
  }

  /**
   * Returns whether a failed start may be ignored, and records the request. Only the first of
   * several consecutive failed starts may be ignored.
   */
  boolean tryIgnoreFailedStart() {
    boolean first = !hasIgnoredFailedStart;
    hasIgnoredFailedStart = true;
    return first;
  }

  /**
   * Records that another program has removed the address from its interface.
   *
   * @param ranForNanos how long the address had been in place. After {@link
   *     RestartBackoff#STABLE_RUN_TIME}, the count of removals starts over
   * @return true if the address should be restored without counting a failure, or false after too
   *     many removals in a row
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
   * Records a failed start for a restart that failed before it reached the start action.
   *
   * <p>For example, a machine that has run out of process IDs can neither stop nor inspect its dead
   * server. If that were not counted, the node would keep sending heartbeats and would keep the
   * group.
   */
  void recordFailedRestart(String reason, long nowNanos) {
    recordFailedStart("cannot be restarted: " + reason, nowNanos);
  }

  private void scheduleRestartWithBackoff(
      String detail, boolean wasAtThreshold, long ranForNanos, long nowNanos) {
    problem = detail;
    awaitsRestart = true;
    backoff.recordFailure(nowNanos, ranForNanos);
    // Delay the restart if the service has just reached its migration-threshold. The group is about
    // to move, so the service would only have to stop again. Skip the delay if the move need not
    // stop any restarted program. For example, a proxy that runs on every node may recover before
    // the address has moved, or there may be no node to move to.
    if (retriesBeyondThreshold && isAtThreshold() && !wasAtThreshold && !canRestartDuringMove) {
      backoff.postponeRestart(nowNanos, HANDOVER_WAIT);
    }
  }

  /**
   * Records a failure of a running service.
   *
   * @param ranForNanos how long the service had been running
   * @return whether the service must be stopped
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
   * Records a failed check of an external service, which the beacon cannot start or stop. A
   * continuous outage is counted as one failure. It is counted again only if it continues after a
   * cleanup or a maintenance.
   */
  void recordExternalFailure(String detail) {
    if (isUnproven()) {
      record = record.withNeverPassed(detail);
    } else if (!externalOutageCounted || (managed && failCount() == 0)) {
      record = record.withFailure(detail);
    }
    externalOutageCounted = true;
  }

  /**
   * Records that all monitors of an external service pass, so that the next failed check is counted
   * as a new outage.
   */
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
