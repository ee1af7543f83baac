package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A warning whose condition holds.
 *
 * @param since when an evaluation first saw the condition
 * @param raised when it was last alerted; null: not yet
 * @param occurrences the most recent times that it happened, for a condition that is a series of
 *     events
 * @param announced true: another alert has reported it since then, so it is raised later; else null
 */
public record ActiveWarning(
    Warning warning,
    Instant since,
    @Nullable Instant raised,
    List<Instant> occurrences,
    @Nullable Boolean announced) {

  /** Returns an active warning that no other alert has announced. */
  public static ActiveWarning unannounced(
      Warning warning, Instant since, @Nullable Instant raised, List<Instant> occurrences) {
    return new ActiveWarning(warning, since, raised, occurrences, null);
  }

  /** Returns a group's warning of this kind, if it has been alerted and not cleared. */
  public static Optional<ActiveWarning> findRaised(
      ClusterRecord record, WarningKind kind, String group) {
    return record.warnings().stream()
        .filter(active -> active.raised() != null && active.warning().kind() == kind)
        .filter(active -> group.equals(active.warning().group()))
        .findFirst();
  }

  public boolean isAnnounced() {
    return Boolean.TRUE.equals(announced);
  }

  /**
   * Returns a copy that records an alert about the warning in its current wording. That alert
   * replaces any earlier announcement.
   */
  public ActiveWarning withAlert(Warning current, Instant now) {
    return new ActiveWarning(current, since, now, occurrences, null);
  }

  public ActiveWarning withAnnouncement() {
    return new ActiveWarning(warning, since, raised, occurrences, true);
  }

  public ActiveWarning {
    occurrences = List.copyOf(occurrences);
  }
}
