package dev.handoff.beacon.loop;

import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import org.jspecify.annotations.Nullable;

/** Tracks one service's fail-count, hold and restart backoff. */
final class FailureTracker {

  private FailureRecord record;
  private long forgiven;

  /** Weight of a failed start. */
  private long failedStart = ResourceReport.FATAL;

  private final RestartBackoff backoff = new RestartBackoff();

  /** Consecutive removals by other programs that do not yet count as a failure. */
  static final int MAX_REMOVALS = 5;

  private int removals;

  /** A failed start was not counted, because something else may have been the reason. */
  private boolean excused;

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

  /** Failures up to this counter no longer count. */
  void forgive(long upTo) {
    if (upTo > forgiven) {
      backoff.reset();
    }
    forgiven = upTo;
  }

  /** Sets whether a failed start bans the node or counts as a normal failure. */
  void startFailureIsFatal(boolean fatal) {
    failedStart = fatal ? ResourceReport.FATAL : 1;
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
    record = record.startFailed(failedStart, detail);
    problem = detail;
    backoff.failed(nowNanos, 0);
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
    switch (onFail) {
      case RESTART -> record = record.failed(detail);
      case STOP, STANDBY, BLOCK -> record = record.held(onFail, detail);
      case IGNORE -> {
        return false;
      }
    }
    if (onFail == OnFail.BLOCK) {
      return false;
    }
    problem = detail;
    backoff.failed(nowNanos, ranForNanos);
    return true;
  }

  /** Counts a failure of a service that this beacon cannot start or stop. */
  void counted(String detail) {
    record = record.failed(detail);
  }

  void setProblem(String detail) {
    problem = detail;
  }

  /** Marks the service as healthy. */
  void recovered() {
    problem = null;
    excused = false;
  }

  /** Resets the problem and the backoff after a deliberate stop. */
  void settled() {
    problem = null;
    excused = false;
    backoff.reset();
  }
}
