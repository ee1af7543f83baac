package dev.handoff.beacon.loop.message;

import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import org.jspecify.annotations.Nullable;

/**
 * The failures of one service since the machine's boot.
 *
 * @param failures only grows, see {@link ResourceReport#failures()}
 * @param failedStarts how many starts have failed, whatever weight they have in {@code failures}
 * @param hold the latest {@code stop}, {@code block} or {@code standby} action; null if none
 * @param heldAt the counter right after that failure. The hold lasts until a cleanup forgives that
 *     many
 * @param last description of the latest failure; null before the first
 * @param unproven the service runs, and a check that a spec has brought since has never passed
 */
public record FailureRecord(
    long failures,
    long failedStarts,
    @Nullable OnFail hold,
    long heldAt,
    @Nullable String last,
    boolean unproven) {

  /** Creates the record of a service whose checks all count. */
  public FailureRecord(
      long failures, long failedStarts, @Nullable OnFail hold, long heldAt, @Nullable String last) {
    this(failures, failedStarts, hold, heldAt, last, false);
  }

  public static final FailureRecord NONE = new FailureRecord(0, 0, null, 0, null);

  /** Returns the number of failures that were not failed starts. */
  public long otherFailures() {
    long fatalStarts = failures / ResourceReport.FATAL;
    return failures % ResourceReport.FATAL - (failedStarts - fatalStarts);
  }

  public FailureRecord withUnproven(boolean other) {
    return other == unproven
        ? this
        : new FailureRecord(failures, failedStarts, hold, heldAt, last, other);
  }

  /** Adds a failure that causes a restart. */
  public FailureRecord failed(String detail) {
    return new FailureRecord(failures + 1, failedStarts, hold, heldAt, detail);
  }

  /** Adds a failed start with this weight. */
  public FailureRecord startFailed(long weight, String detail) {
    return new FailureRecord(failures + weight, failedStarts + 1, hold, heldAt, detail);
  }

  /** Adds a failure that causes {@code stop}, {@code block} or {@code standby}. */
  public FailureRecord held(OnFail by, String detail) {
    return new FailureRecord(failures + 1, failedStarts, by, failures + 1, detail);
  }

  /** Returns the fail-count for the migration-threshold; never negative. */
  public long count(long forgiven) {
    return Math.max(0, failures - forgiven);
  }

  /** Returns the active hold, or null. */
  public @Nullable OnFail hold(long forgiven) {
    OnFailAction onFailAction = onFailAction(forgiven);
    return onFailAction == null ? null : onFailAction.onFail();
  }

  /** Returns the active hold as reported to the controller, or null. */
  public @Nullable OnFailAction onFailAction(long forgiven) {
    return hold != null && forgiven < heldAt ? new OnFailAction(hold, heldAt) : null;
  }
}
