package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of one service on one node.
 *
 * @param failures a counter that grows by one for each failure, and by {@value #FATAL} for a fatal
 *     start failure. It is reset only when the machine reboots or the service is added to the spec
 *     again. Users see this counter minus the failures that the controller has cleared
 * @param detail the reason for the state, for display, or null if there is none. It is sanitised to
 *     one line of at most {@value #MAX_DETAIL_LENGTH} characters, because it goes into the record,
 *     the journal and alerts
 * @param onFailAction the {@code on-fail} action of a failure that has not been cleared, or null if
 *     no failure has triggered more than a restart
 * @param obstacle for a stopped service, the reason why the node would be unable to start it, such
 *     as a missing unit. For a running service, the error of its backup check. Null if no problem
 *     is known
 * @param unchecked the reason why the service's backup check was not run, or null if the check ran
 *     or the service has none
 * @param neverPassed the error of an {@link Unproven} service or monitor, or null if there is no
 *     such error. This error does not count as a failure
 * @param proving whether the node is still waiting for the first result of an unproven service or
 *     monitor, or has not yet inspected an unmanaged service under the current plan. A service that
 *     is starting has this flag if it waits for nothing but unproven monitors
 * @param failingFor how long the service's checks had been failing before the latest failure was
 *     counted (at most a day), or null if it was counted immediately. It is used only to determine
 *     when an outage started
 * @param restartAt the node's {@linkplain Beat#uptime uptime} at which it will restart this
 *     service, or null if no restart is pending. Until then, the service is left running although
 *     its monitors fail
 */
public record ResourceReport(
    String resource,
    State state,
    long failures,
    @Nullable String detail,
    @Nullable OnFailAction onFailAction,
    @Nullable String obstacle,
    @Nullable String unchecked,
    @Nullable String neverPassed,
    @OmittedIfFalse boolean proving,
    @Nullable Duration failingFor,
    @Nullable Duration restartAt) {

  /** Returns a report that has only a state, a failure counter and a detail. */
  public static ResourceReport basic(
      String resource, State state, long failures, @Nullable String detail) {
    return new ResourceReport(
        resource, state, failures, detail, null, null, null, null, false, null, null);
  }

  /** The maximum length of the detail and of the other messages in a report, in characters. */
  public static final int MAX_DETAIL_LENGTH = 200;

  public ResourceReport {
    resource = PlainText.line(resource, Beat.MAX_LENGTH);
    failures = Math.max(0, failures);
    failingFor = Beat.plausibleDurationOrNull(failingFor);
    restartAt =
        restartAt == null || restartAt.isNegative()
            ? null
            : Duration.ofSeconds(restartAt.toSeconds());
    obstacle = obstacle == null ? null : PlainText.line(obstacle, MAX_DETAIL_LENGTH);
    unchecked = unchecked == null ? null : PlainText.line(unchecked, MAX_DETAIL_LENGTH);
    neverPassed = neverPassed == null ? null : PlainText.line(neverPassed, MAX_DETAIL_LENGTH);
    detail = detail == null ? null : PlainText.line(detail, MAX_DETAIL_LENGTH);
  }

  /**
   * Returns the {@code on-fail} action that is still in effect, or null if there is none.
   *
   * @param forgivenFailures the value of the failure counter up to which the controller has cleared
   *     failures
   */
  public @Nullable OnFail activeOnFail(long forgivenFailures) {
    return onFailAction != null && onFailAction.isInEffect(forgivenFailures)
        ? onFailAction.onFail()
        : null;
  }

  /**
   * Returns whether the service is running on this node, and no check of a newly added service or
   * monitor is still pending or failing.
   */
  public boolean isRunningAndProven() {
    return state == State.RUNNING && neverPassed == null && !proving;
  }

  /**
   * Returns how long the service had been failing before its latest failure was counted, or zero if
   * that time is unknown.
   */
  public Duration detectionDelay() {
    return failingFor == null ? Duration.ZERO : failingFor;
  }

  /**
   * The amount that a failed start adds to the failure counter, unless the spec sets {@code
   * start-failure-is-fatal: false}. It equals Pacemaker's INFINITY.
   */
  public static final long FATAL = 1_000_000;

  /** The state of a service, as last observed by its monitor. */
  public enum State {
    STOPPED,
    STARTING,
    RUNNING,
    STOPPING,
    FAILED,
    /**
     * The health check could not be run. The service counts as neither healthy nor failed, so this
     * state never causes a move.
     */
    UNKNOWN
  }
}
