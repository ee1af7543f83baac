package dev.handoff.beacon.loop.message;

import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import org.jspecify.annotations.Nullable;

/**
 * The failures of one service since the machine booted, or since the service was last added to the
 * spec. The beacon saves this record, so that it survives a restart of the beacon.
 *
 * <p>Within that period, the node never resets the failure counter. Instead, a cleanup sends the
 * node a counter value up to which failures are <em>forgiven</em>, and the fail-count is the
 * difference. A failure whose {@code on-fail} is {@code stop}, {@code block} or {@code standby}
 * also puts a <em>hold</em> on the service: that action stays in force until the failure is
 * forgiven.
 *
 * @param failures the counter that a heartbeat reports as {@link ResourceReport#failures()}. A
 *     failure adds one, and a fatal failed start adds {@link ResourceReport#FATAL}
 * @param failedStarts the number of failed starts, regardless of how much each added to the counter
 * @param hold the action of the latest hold, even if it is forgiven, or null if there has been no
 *     hold
 * @param failuresAtHold the counter right after the failure that caused the latest hold
 * @param last the description of the latest failure, or null if there has been no failure
 * @param neverPassed whether the service is new in its group and has only failed so far. Such
 *     failures are not counted
 * @param entry the {@linkplain dev.handoff.events.Plan#entries ID} that the service got when it was
 *     last added to the spec, or null if no plan has provided one
 * @param failedChecks the failed checks that are not a failure yet, or null if there are none
 */
public record FailureRecord(
    long failures,
    long failedStarts,
    @Nullable OnFail hold,
    long failuresAtHold,
    @Nullable String last,
    boolean neverPassed,
    @Nullable String entry,
    @Nullable FailedChecks failedChecks) {

  public static final FailureRecord NONE =
      new FailureRecord(0, 0, null, 0, null, false, null, null);

  /** Returns the number of failures that were not failed starts. */
  public long otherFailures() {
    long fatalStarts = failures / ResourceReport.FATAL;
    return failures % ResourceReport.FATAL - (failedStarts - fatalStarts);
  }

  /**
   * Returns this record if the service's entry ID is unchanged, or else a record without failures.
   * The entry ID changes each time the service is added to the spec.
   */
  public FailureRecord withEntry(String newestEntry) {
    return newestEntry.equals(entry)
        ? this
        : new FailureRecord(0, 0, null, 0, null, false, newestEntry, null);
  }

  /**
   * Returns a copy that records a failure of a newly added service that has never worked. The
   * failure counter does not change.
   */
  public FailureRecord withNeverPassed(String detail) {
    return new FailureRecord(
        failures, failedStarts, hold, failuresAtHold, detail, true, entry, failedChecks);
  }

  /** Returns a copy that no longer marks the service as new and never working. */
  public FailureRecord withoutNeverPassed() {
    return new FailureRecord(
        failures, failedStarts, hold, failuresAtHold, last, false, entry, failedChecks);
  }

  public FailureRecord withFailedChecks(@Nullable FailedChecks checks) {
    return new FailureRecord(
        failures, failedStarts, hold, failuresAtHold, last, neverPassed, entry, checks);
  }

  /** Returns a copy with one more failure, for a failure that leads to a restart. */
  public FailureRecord withFailure(String detail) {
    return new FailureRecord(
        failures + 1, failedStarts, hold, failuresAtHold, detail, false, entry, failedChecks);
  }

  /**
   * Returns a copy with one more failed start, which adds {@code weight} to the failure counter.
   */
  public FailureRecord withFailedStart(long weight, String detail) {
    return new FailureRecord(
        failures + weight,
        failedStarts + 1,
        hold,
        failuresAtHold,
        detail,
        false,
        entry,
        failedChecks);
  }

  /**
   * Returns a copy with one more failure, whose action ({@code stop}, {@code block} or {@code
   * standby}) stays in force until the failure is cleared.
   */
  public FailureRecord withHold(OnFail onFail, String detail) {
    return new FailureRecord(
        failures + 1, failedStarts, onFail, failures + 1, detail, false, entry, failedChecks);
  }

  /**
   * Returns the fail-count that is compared with {@code migration-threshold}: the failure counter
   * minus the failures that have been cleared. The result is never negative.
   */
  public long failCount(long forgivenUpTo) {
    return Math.max(0, failures - forgivenUpTo);
  }

  /**
   * Returns the {@code on-fail} action that is still in force ({@code stop}, {@code block} or
   * {@code standby}), or null if there is none or its failure has been cleared.
   */
  public @Nullable OnFail activeOnFail(long forgivenUpTo) {
    OnFailAction onFailAction = onFailAction(forgivenUpTo);
    return onFailAction == null ? null : onFailAction.onFail();
  }

  /**
   * Returns the {@code on-fail} action that is still in force, in the form that a heartbeat
   * reports, or null if there is none or its failure has been cleared.
   */
  public @Nullable OnFailAction onFailAction(long forgivenUpTo) {
    return hold != null && forgivenUpTo < failuresAtHold
        ? new OnFailAction(hold, failuresAtHold)
        : null;
  }
}
