package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A warning whose condition is currently true.
 *
 * @param since when an evaluation first saw the condition
 * @param raised when the last alert for the warning was raised, or null if there has been none
 * @param occurrences the times of the most recent events, if the condition is a series of events
 * @param announced true if the operator already knows the cause, for example from another alert,
 *     which postpones the warning's own alert; otherwise null
 * @param unexplainedSince when the known cause ended although the condition went on, or null if the
 *     warning is announced, has never been, or has been raised
 */
public record ActiveWarning(
    Warning warning,
    Instant since,
    @Nullable Instant raised,
    List<Instant> occurrences,
    @Nullable Boolean announced,
    @Nullable Instant unexplainedSince) {

  /** Returns an active warning whose cause no other alert has reported. */
  public static ActiveWarning unannounced(
      Warning warning, Instant since, @Nullable Instant raised, List<Instant> occurrences) {
    return new ActiveWarning(warning, since, raised, occurrences, null, null);
  }

  /**
   * Returns a group's active warning of this kind, or empty if there is none. Mark a kind with
   * {@link Trait#AFFECTS_DECISIONS} if a decision reads it.
   */
  public static Optional<ActiveWarning> find(ClusterRecord record, WarningKind kind, String group) {
    return findAll(record, kind, group).findFirst();
  }

  /**
   * Returns a group's active warning of this kind, or empty if there is none or its alert has not
   * been raised yet.
   */
  public static Optional<ActiveWarning> findRaised(
      ClusterRecord record, WarningKind kind, String group) {
    return findAll(record, kind, group).filter(active -> active.raised() != null).findFirst();
  }

  /** Returns all of a group's active warnings of this kind, such as one for each resource. */
  public static Stream<ActiveWarning> findAll(
      ClusterRecord record, WarningKind kind, String group) {
    return record.warnings().stream()
        .filter(
            active -> active.warning().kind() == kind && group.equals(active.warning().group()));
  }

  public boolean isAnnounced() {
    return Boolean.TRUE.equals(announced);
  }

  /**
   * Returns a copy with the warning's current text, which records that its alert was raised now.
   * The copy no longer counts as announced by another alert.
   */
  public ActiveWarning withAlert(Warning current, Instant now) {
    return new ActiveWarning(current, since, now, occurrences, null, null);
  }

  public ActiveWarning withAnnouncement() {
    return new ActiveWarning(warning, since, raised, occurrences, true, null);
  }

  /** Returns a copy whose known cause has ended now. */
  public ActiveWarning withAnnouncementEnded(Instant now) {
    return new ActiveWarning(warning, since, raised, occurrences, null, now);
  }

  public ActiveWarning {
    occurrences = List.copyOf(occurrences);
  }
}
