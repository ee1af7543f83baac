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
  private boolean keepsTrying;
  private long forgiven;

  /** Whether a restart of the service starts no program that a move would have to stop. */
  private boolean restartsBesideAMove;

  /** Weight of a failed start. */
  private long failedStart = ResourceReport.FATAL;

  private final RestartBackoff backoff = new RestartBackoff();

  /** Consecutive removals by other programs that do not yet count as a failure. */
  public static final int MAX_REMOVALS = 5;

  private int removals;

  /** A failed start was not counted, because something else may have been the reason. */
  private boolean excused;

  /** The service has failed, and has been neither found healthy nor stopped on purpose since. */
  private boolean awaitsRestart;

  /** The present outage of an external service has been counted. */
  private boolean isOut;

  private boolean managed = true;

  /** By the plan, the service was added to its group and has not run on any node. */
  private boolean added;

  /** It has run here since. */
  private boolean proven;

  /** The current problem; null if none. */
  private @Nullable String problem;

  FailureTracker(FailureRecord record) {
    this.record = record;
  }

  FailureRecord record() {
    return record;
  }

  /** Returns the fail-count for the migration-threshold. */
  long count() {
    return record.count(forgiven);
  }

  /** Returns the active hold, or null. */
  @Nullable OnFail hold() {
    return record.hold(forgiven);
  }

  /** Returns the active hold as reported to the controller, or null. */
  @Nullable OnFailAction onFailAction() {
    return record.onFailAction(forgiven);
  }

  @Nullable String problem() {
    return problem;
  }

  /** Returns the current problem, or else the latest failure that still counts. */
  @Nullable String detail() {
    return problem == null && count() > 0 ? record.last() : problem;
  }

  boolean mayTry(long nowNanos) {
    return nowNanos >= backoff.notBeforeNanos();
  }

  /** Returns when {@link #mayTry} becomes true; NEVER if it already is. */
  long nextTryNanos(long nowNanos) {
    return mayTry(nowNanos) ? Nanos.NEVER : backoff.notBeforeNanos();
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
    return isAtThreshold() ? backoff.liveNotBeforeNanos() : backoff.notBeforeNanos();
  }

  boolean isManaged() {
    return managed;
  }

  RestartBackoff backoff() {
    return backoff;
  }

  /** Failures up to this counter no longer count. */
  void forgive(long upTo) {
    if (upTo > forgiven) {
      backoff.reset();
    }
    forgiven = upTo;
  }

  /** Applies what a plan says about the failures of this service. */
  void configure(Plan plan, String service) {
    String entry = plan.entries().get(service);
    if (entry != null) {
      record = record.withEntry(entry);
    }
    failedStart = plan.startFailureIsFatal() ? ResourceReport.FATAL : 1;
    keepsTrying = plan.keepsTrying();
    added = plan.unproven(service).added();
    if (!added) {
      proven = false;
      record = record.withoutNeverPassed();
    }
    for (GroupSpec group : plan.groups()) {
      if (group.resource(service).isPresent()) {
        meta = group.options(service).meta();
        managed = group.options(service).managed();
      }
    }
    restartsBesideAMove =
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
    return added && !proven;
  }

  boolean hasNeverPassed() {
    return record.neverPassed();
  }

  void markProven() {
    proven = true;
    record = record.withoutNeverPassed();
  }

  /** Whether the fail-count has reached the migration-threshold. */
  boolean isAtThreshold() {
    return meta.isAtThreshold(count());
  }

  /** Whether the node retries the service beyond its threshold. */
  boolean keepsTrying() {
    return keepsTrying;
  }

  /** Whether a failed service is to be restarted later, and need not be stopped before that. */
  boolean awaitsRetry(long nowNanos) {
    return !managed || (keepsTrying && hold() == null && nowNanos < restartAtNanos());
  }

  /** Returns whether to ignore this failed start. A second one in a row counts. */
  boolean excuse() {
    boolean first = !excused;
    excused = true;
    return first;
  }

  /**
   * Records a removal by another program.
   *
   * @param ranForNanos how long it had run; {@link RestartBackoff#STABLE} resets the count
   * @return whether to restore it without a failure; false after too many removals in a row
   */
  boolean removed(String detail, long ranForNanos) {
    removals = ranForNanos >= Nanos.of(RestartBackoff.STABLE) ? 1 : removals + 1;
    if (removals > MAX_REMOVALS) {
      return false;
    }
    problem = detail;
    return true;
  }

  void startFailed(String detail, long nowNanos) {
    boolean wasAtThreshold = isAtThreshold();
    record =
        isUnproven() ? record.withNeverPassed(detail) : record.withFailedStart(failedStart, detail);
    backOff(detail, wasAtThreshold, 0, nowNanos);
  }

  boolean awaitsRestart() {
    return awaitsRestart;
  }

  /**
   * Counts a restart that does not get as far as its start. The machine has no process IDs left, so
   * it can neither stop nor inspect its dead server. Without this count it would beat, and keep the
   * group, for as long as that lasts.
   */
  void restartFailed(String why, long nowNanos) {
    startFailed("cannot be restarted: " + why, nowNanos);
  }

  private void backOff(String detail, boolean wasAtThreshold, long ranForNanos, long nowNanos) {
    problem = detail;
    awaitsRestart = true;
    backoff.failed(nowNanos, ranForNanos);
    // The group is about to move. A restart here would only have to be stopped again. But a proxy
    // that runs everywhere may be back before the address has left, or no node may take over.
    if (keepsTrying && isAtThreshold() && !wasAtThreshold && !restartsBesideAMove) {
      backoff.delay(nowNanos, HANDOVER_WAIT);
    }
  }

  /**
   * Records a failure of a running service.
   *
   * @param ranForNanos how long it had run
   * @return whether it must be stopped
   */
  boolean failed(OnFail onFail, String detail, long ranForNanos, long nowNanos) {
    if (hold() == OnFail.BLOCK) {
      return false;
    }
    boolean wasAtThreshold = isAtThreshold();
    if (isUnproven() && onFail != OnFail.IGNORE) {
      record = record.withNeverPassed(detail);
      backOff(detail, wasAtThreshold, ranForNanos, nowNanos);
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
    backOff(detail, wasAtThreshold, ranForNanos, nowNanos);
    return true;
  }

  /**
   * Notes a failed check of a service that this beacon cannot start or stop. An outage counts once,
   * and again only if it outlasts a cleanup or a maintenance.
   */
  void externalFailed(String detail) {
    if (isUnproven()) {
      record = record.withNeverPassed(detail);
    } else if (!isOut || (managed && count() == 0)) {
      record = record.withFailure(detail);
    }
    isOut = true;
  }

  /** Notes that no monitor of an external service fails. */
  void externalPassed() {
    isOut = false;
  }

  void setProblem(String detail) {
    problem = detail;
  }

  /** Marks the service as healthy. */
  void recovered() {
    isOut = false;
    problem = null;
    excused = false;
    awaitsRestart = false;
  }

  /** Resets the problem and the backoff after a deliberate stop. */
  void settled() {
    problem = null;
    excused = false;
    awaitsRestart = false;
    backoff.reset();
  }
}
