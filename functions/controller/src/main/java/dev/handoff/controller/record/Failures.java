package dev.handoff.controller.record;

import dev.handoff.events.OnFailAction;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The failures of one resource on one node. The node's counter only grows; forgiving raises the
 * mark up to which it does not count, so that repeated and late beats can never count twice.
 *
 * @param reported the node's own counter, see {@link ResourceReport#failures()}
 * @param forgiven part of it that a cleanup or the failure-timeout has taken away
 * @param last when an evaluation first saw the newest failure, by the controller's clock; null when
 *     there was none
 * @param detail the node's description of the newest failure; null: none
 * @param aftermath the on-fail action, other than a restart, in the node's last beat; null: none
 */
public record Failures(
    long reported,
    long forgiven,
    @Nullable Instant last,
    @Nullable String detail,
    @Nullable OnFailAction aftermath) {

  public static final Failures NONE = new Failures(0, 0, null);

  /** Details are only for display, and the record must stay small. */
  private static final int MAX_DETAIL = 160;

  /** Creates failures whose on-fail action is a restart. */
  public Failures(long reported, long forgiven, @Nullable Instant last) {
    this(reported, forgiven, last, null, null);
  }

  /** Returns the on-fail action, other than a restart, of a failure that still counts; or null. */
  public @Nullable OnFail onFail() {
    return aftermath != null && aftermath.holds(forgiven) ? aftermath.onFail() : null;
  }

  /** Returns the fail-count that users see, from 0 to 1,000,000 (INFINITY). */
  public int count() {
    return Math.clamp(reported - forgiven, 0, (int) ResourceReport.FATAL);
  }

  /** Applies the counter of a beat. A smaller counter means that the node has rebooted. */
  public Failures reporting(long counter, Instant now) {
    return reporting(counter, null, now);
  }

  /** Applies the counter of a beat, with the node's description of the failure. */
  public Failures reporting(long counter, @Nullable String description, Instant now) {
    if (counter == reported) {
      return this;
    }
    String kept =
        description == null
            ? null
            : description.substring(0, Math.min(description.length(), MAX_DETAIL));
    return counter > reported
        ? new Failures(counter, forgiven, now, kept, aftermath)
        : new Failures(counter, 0, counter > 0 ? now : null, counter > 0 ? kept : null, null);
  }

  /** Applies the counter of a beat, but forgives the new failures because they were expected. */
  public Failures disregarding(long counter) {
    return counter >= reported
        ? new Failures(counter, forgiven + counter - reported, last, detail, aftermath)
        : new Failures(counter, counter, null);
  }

  /** Returns when the failures expire; null: only by a cleanup, as is always so if they block. */
  public @Nullable Instant expiry(Duration failureTimeout) {
    return last == null || !failureTimeout.isPositive() || onFail() == OnFail.BLOCK
        ? null
        : last.plus(failureTimeout);
  }

  /** Applies the on-fail action that a beat reports. */
  public Failures withOnFailAction(@Nullable OnFailAction newest) {
    return new Failures(reported, forgiven, last, detail, newest);
  }

  public Failures forgive() {
    return new Failures(reported, reported, null);
  }
}
