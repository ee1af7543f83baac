package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The journal entries of a handover: its causes, progress and results.
 *
 * @param entries oldest first
 */
record IncidentExcerpt(List<JournalEntry> entries) {

  /** Older entries are not causes. */
  static final Duration WINDOW_BEFORE = Duration.ofHours(1);

  /** Covers operator responses and recoveries. */
  static final Duration WINDOW_AFTER = Duration.ofMinutes(15);

  IncidentExcerpt {
    entries = List.copyOf(entries);
  }

  /**
   * Selects the entries.
   *
   * @param journal oldest first
   */
  static IncidentExcerpt of(Handover handover, List<JournalEntry> journal, ClusterSpec spec) {
    Instant from = excerptStartTime(handover, journal);
    Instant end = handover.ended();
    Instant until = end == null ? Instant.MAX : end.plus(WINDOW_AFTER);
    List<JournalEntry> selected = new ArrayList<>();
    for (JournalEntry entry : journal) {
      boolean inTime = entry.at().isAfter(from) && !entry.at().isAfter(until);
      if (inTime && isRelevantToHandover(handover, entry.details(), spec)) {
        if (startsLaterHandoverOfGroup(handover, entry)) {
          break; // The next handover has a report of its own.
        }
        selected.add(entry);
      }
    }
    return new IncidentExcerpt(selected);
  }

  /** Returns the end of the group's previous handover, at most an hour back. */
  private static Instant excerptStartTime(Handover handover, List<JournalEntry> journal) {
    Instant earliest = handover.begun().minus(WINDOW_BEFORE);
    return HandoverFinder.findAll(journal).stream()
        .filter(previous -> previous.group().equals(handover.group()))
        .filter(previous -> previous.entry() < handover.entry())
        .map(Handover::ended)
        .filter(Objects::nonNull)
        .filter(ended -> ended.isAfter(earliest))
        .reduce((first, second) -> second)
        .orElse(earliest);
  }

  private static boolean startsLaterHandoverOfGroup(Handover handover, JournalEntry entry) {
    return entry.number() > handover.entry()
        && entry.details() instanceof ClusterEvent.HandoverBegun(String group, _, _, _, _)
        && group.equals(handover.group());
  }

  private static boolean isRelevantToHandover(
      Handover handover, ClusterEvent event, ClusterSpec spec) {
    String group = groupOf(event, spec);
    return group == null || group.equals(handover.group());
  }

  /** Returns null if the event concerns all groups. */
  private static @Nullable String groupOf(ClusterEvent event, ClusterSpec spec) {
    return switch (event) {
      case ClusterEvent.ResourceFailed details ->
          spec.groupOf(details.resource()).map(group -> group.name()).orElse(null);
      case ClusterEvent.ResourceKilled details ->
          spec.groupOf(details.resource()).map(group -> group.name()).orElse(null);
      case ClusterEvent.ResourceRecovered details ->
          spec.groupOf(details.resource()).map(group -> group.name()).orElse(null);
      case ClusterEvent.WarningRaised details -> details.warning().group();
      case ClusterEvent.UnknownEvent details -> details.group();
      case ClusterEvent.WarningCleared details -> details.warning().group();
      case ClusterEvent.ConstraintExpiring details -> details.group();
      case ClusterEvent.HandoverBegun details -> details.group();
      case ClusterEvent.OwnerChanged details -> details.group();
      case ClusterEvent.GroupStopped details -> details.group();
      case ClusterEvent.GroupPartiallyActive details -> details.group();
      case ClusterEvent.StartFailed details -> details.group();
      case ClusterEvent.AddressMoveRefused details -> details.group();
      case ClusterEvent.DriftFound details -> details.group();
      case ClusterEvent.FallbackBegun details -> details.group();
      case ClusterEvent.FallbackEnded details -> details.group();
      case ClusterEvent.Held details -> details.group();
      case ClusterEvent.HoldEnded details -> details.group();
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ClusterDestroyed _,
          ClusterEvent.NodeReturned _,
          ClusterEvent.NodeUnreachable _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.MemberChanged _,
          ClusterEvent.NodeShutDown _ ->
          null;
    };
  }
}
