package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * State of one service on one node.
 *
 * @param failures counts up until the machine reboots or the service enters a spec anew: one for a
 *     failure, {@value #FATAL} for a failed start. The fail-count that users see is this minus what
 *     the controller has forgiven
 * @param detail the reason, for display; null: none. It is always reduced to one plain line of at
 *     most {@value #MAX_DETAIL_LENGTH} characters, because it goes into the record, the journal and
 *     mails
 * @param onFailAction the on-fail action of a failure that still counts; null: at most a restart
 * @param obstacle why this stopped service could not be started here, for example a missing unit;
 *     or how the backup check of a running one fails; null: none is known
 * @param unchecked why the backup check of this service was not made; null: it was, or there is
 *     none
 * @param neverPassed how an {@link Unproven} definition has failed, which does not count as a
 *     failure; null: none has
 * @param proving whether an unproven definition has neither passed nor failed here yet, or an
 *     unmanaged service has yet to be inspected under the present plan
 * @param failingFor how long its checks had been failing when the latest failure counted, at most a
 *     day; null: it counted at once. It only shows when an outage began
 * @param restartAt the node's {@linkplain Beat#uptime uptime} at which it will restart this
 *     service, which fails its monitors and is left running until then; null: no restart is waiting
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

  /** How much of a detail is kept. */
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

  /** Returns the {@code on-fail} action in force once so many failures are forgiven, or null. */
  public @Nullable OnFail activeOnFail(long forgivenFailures) {
    return onFailAction != null && onFailAction.isInEffect(forgivenFailures)
        ? onFailAction.onFail()
        : null;
  }

  /** Returns whether the service runs, and all of its definition has passed on this node. */
  public boolean isRunningAndProven() {
    return state == State.RUNNING && neverPassed == null && !proving;
  }

  /** Returns by how long the fault came before the latest failure counted; zero if unknown. */
  public Duration detectionDelay() {
    return failingFor == null ? Duration.ZERO : failingFor;
  }

  /** What a failed start adds to the counter: Pacemaker's INFINITY. */
  public static final long FATAL = 1_000_000;

  /** What the monitor last found. */
  public enum State {
    STOPPED,
    STARTING,
    RUNNING,
    STOPPING,
    FAILED,
    /**
     * The check itself could not be made: neither healthy nor failed, and never a reason to move.
     */
    UNKNOWN
  }
}
