package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A critical warning that has been sent, and has not been resolved yet. It can outlast its {@link
 * ActiveWarning}, because the all-clear waits until the recovery has lasted.
 *
 * @param warning the condition as it was last sent
 * @param since when the condition began
 * @param sentAt when the alert or its daily reminder was last sent
 * @param recoveredAt when the present recovery began, or null if the problem is there now
 * @param disputedSince since when the group has seemed served, apart from a disputed outside check;
 *     otherwise null
 */
public record Page(
    Warning warning,
    Instant since,
    Instant sentAt,
    @Nullable Instant recoveredAt,
    @Nullable Instant disputedSince) {

  /** Returns a group's open page of this kind, if there is one. */
  public static Optional<Page> find(ClusterRecord record, WarningKind kind, String group) {
    return record.alerting().pages().stream()
        .filter(page -> page.warning.kind() == kind && group.equals(page.warning.group()))
        .findFirst();
  }

  /** Returns whether the page's recovery requires that its group is served. */
  public boolean resolvesOnlyWhenServing() {
    return warning.kind() == WarningKind.GROUP_DOWN
        || warning.kind() == WarningKind.FAILS_EVERYWHERE;
  }

  /** Returns whether the record lists the page's condition as present. */
  public boolean isActiveIn(ClusterRecord record) {
    return record.warnings().stream()
        .anyMatch(active -> active.warning().key().equals(warning.key()));
  }

  public Page withRecoveredAt(@Nullable Instant time) {
    return new Page(warning, since, sentAt, time, disputedSince);
  }

  public Page withDisputedSince(@Nullable Instant time) {
    return new Page(warning, since, sentAt, recoveredAt, time);
  }
}
