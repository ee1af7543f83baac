package dev.handoff.beacon.loop.message;

import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import org.jspecify.annotations.Nullable;

/**
 * The failures of one service since the machine's boot, or since it last entered the spec. The
 * beacon saves this record, so that its own restart loses nothing.
 *
 * <p>Within that time the node never resets its counter. A cleanup instead tells it up to which
 * value the failures are <em>forgiven</em>, and the fail-count is the rest. A failure whose {@code
 * on-fail} is {@code stop}, {@code block} or {@code standby} also puts a <em>hold</em> on the
 * service: that action stays in force until the failure is forgiven.
 *
 * @param failures the counter that a beat reports as {@link ResourceReport#failures()}. A failure
 *     adds one, and a fatal failed start adds {@link ResourceReport#FATAL}
 * @param failedStarts the number of failed starts, whatever each has added to the counter
 * @param hold the action of the latest hold, even if it is forgiven; null: there has been none
 * @param failuresAtHold the counter right after the failure that caused that hold
 * @param last the description of the latest failure; null before the first
 * @param neverPassed whether the service was added to its group, and has only failed since. Those
 *     failures do not count
 * @param entry the {@linkplain dev.handoff.events.Plan#entries entry} into the spec since which it
 *     counts; null: no plan has named one
 */
public record FailureRecord(
    long failures,
    long failedStarts,
    @Nullable OnFail hold,
    long failuresAtHold,
    @Nullable String last,
    boolean neverPassed,
    @Nullable String entry) {

  public static final FailureRecord NONE = new FailureRecord(0, 0, null, 0, null, false, null);

  /** Returns the number of failures that were not failed starts. */
  public long otherFailures() {
    long fatalStarts = failures / ResourceReport.FATAL;
    return failures % ResourceReport.FATAL - (failedStarts - fatalStarts);
  }

  /**
   * Returns the record since this entry of the service into the spec: a new one has no failures.
   */
  public FailureRecord withEntry(String newestEntry) {
    return newestEntry.equals(entry)
        ? this
        : new FailureRecord(0, 0, null, 0, null, false, newestEntry);
  }

  /** Notes a failure of an added service that has never run. */
  public FailureRecord withNeverPassed(String detail) {
    return new FailureRecord(failures, failedStarts, hold, failuresAtHold, detail, true, entry);
  }

  /** Returns the record of a service whose failures count from now on. */
  public FailureRecord withoutNeverPassed() {
    return new FailureRecord(failures, failedStarts, hold, failuresAtHold, last, false, entry);
  }

  /** Adds a failure that causes a restart. */
  public FailureRecord withFailure(String detail) {
    return new FailureRecord(
        failures + 1, failedStarts, hold, failuresAtHold, detail, false, entry);
  }

  /** Adds a failed start with this weight. */
  public FailureRecord withFailedStart(long weight, String detail) {
    return new FailureRecord(
        failures + weight, failedStarts + 1, hold, failuresAtHold, detail, false, entry);
  }

  /** Adds a failure that causes {@code stop}, {@code block} or {@code standby}. */
  public FailureRecord withHold(OnFail onFail, String detail) {
    return new FailureRecord(
        failures + 1, failedStarts, onFail, failures + 1, detail, false, entry);
  }

  /** Returns the fail-count for the migration-threshold; never negative. */
  public long failCount(long forgivenUpTo) {
    return Math.max(0, failures - forgivenUpTo);
  }

  /** Returns the action of the hold; null: there is none, or it is forgiven. */
  public @Nullable OnFail activeOnFail(long forgivenUpTo) {
    OnFailAction onFailAction = onFailAction(forgivenUpTo);
    return onFailAction == null ? null : onFailAction.onFail();
  }

  /** Returns the hold as a beat reports it; null: there is none, or it is forgiven. */
  public @Nullable OnFailAction onFailAction(long forgivenUpTo) {
    return hold != null && forgivenUpTo < failuresAtHold
        ? new OnFailAction(hold, failuresAtHold)
        : null;
  }
}
