package dev.handoff.controller.record;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Downtime;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A critical warning that has been sent, and has not been resolved yet. It can outlast its {@link
 * ActiveWarning}, because it is resolved only after the recovery has been stable for some time.
 *
 * @param warning the warning as it was last sent
 * @param since when the condition started
 * @param sentAt when the alert or its daily reminder was last sent
 * @param recoveredAt when the current recovery started, or null if the problem persists
 * @param seemedServedSince the time since which the group has seemed to serve clients although the
 *     page stays open, or otherwise null. Either a failure of its outside check is disputed, or the
 *     page has returned and stays open for longer
 * @param downtime the group's outages that have ended while the page was open, or null if none has
 */
public record Page(
    Warning warning,
    Instant since,
    Instant sentAt,
    @Nullable Instant recoveredAt,
    @Nullable Instant seemedServedSince,
    @Nullable Downtime downtime) {

  /** Returns a group's unresolved critical warning of this kind, or empty if there is none. */
  public static Optional<Page> find(ClusterRecord record, WarningKind kind, String group) {
    return record.alerting().pages().stream()
        .filter(page -> page.warning.kind() == kind && group.equals(page.warning.group()))
        .findFirst();
  }

  /**
   * Returns whether this critical warning can be resolved only when its group serves clients again.
   */
  public boolean resolvesOnlyWhenServing() {
    return warning.kind() == WarningKind.GROUP_DOWN;
  }

  /**
   * Returns whether the condition of this critical warning is still among the record's active
   * warnings.
   */
  public boolean isActiveIn(ClusterRecord record) {
    return record.warnings().stream()
        .anyMatch(active -> active.warning().key().equals(warning.key()));
  }

  public Page withRecoveredAt(@Nullable Instant time) {
    return new Page(warning, since, sentAt, time, seemedServedSince, downtime);
  }

  public Page withSeemedServedSince(@Nullable Instant time) {
    return new Page(warning, since, sentAt, recoveredAt, time, downtime);
  }

  /** Returns a copy whose all-clear also reports this outage. */
  public Page withOutage(ClusterEvent.OutageEnded outage) {
    return new Page(
        warning, since, sentAt, recoveredAt, seemedServedSince, Downtime.sum(downtime, outage));
  }
}
