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
  static final Duration BEFORE = Duration.ofHours(1);

  /** Covers operator responses and recoveries. */
  static final Duration AFTER = Duration.ofMinutes(15);

  IncidentExcerpt {
    entries = List.copyOf(entries);
  }

  /**
   * Selects the entries.
   *
   * @param all oldest first
   */
  static IncidentExcerpt of(Handover handover, List<JournalEntry> all, ClusterSpec spec) {
    Instant from = beginning(handover, all);
    Instant end = handover.ended();
    Instant until = end == null ? Instant.MAX : end.plus(AFTER);
    List<JournalEntry> selected = new ArrayList<>();
    for (JournalEntry entry : all) {
      boolean inTime = entry.at().isAfter(from) && !entry.at().isAfter(until);
      if (inTime && isAbout(handover, entry.details(), spec)) {
        if (isLaterDecision(handover, entry)) {
          break; // The next handover has a report of its own.
        }
        selected.add(entry);
      }
    }
    return new IncidentExcerpt(selected);
  }

  /** Returns the end of the group's previous handover, at most an hour back. */
  private static Instant beginning(Handover handover, List<JournalEntry> all) {
    Instant earliest = handover.begun().minus(BEFORE);
    return HandoverFinder.of(all).stream()
        .filter(former -> former.group().equals(handover.group()))
        .filter(former -> former.entry() < handover.entry())
        .map(Handover::ended)
        .filter(Objects::nonNull)
        .filter(ended -> ended.isAfter(earliest))
        .reduce((first, second) -> second)
        .orElse(earliest);
  }

  private static boolean isLaterDecision(Handover handover, JournalEntry entry) {
    return entry.number() > handover.entry()
        && entry.details() instanceof ClusterEvent.HandoverBegun(String group, _, _, _, _)
        && group.equals(handover.group());
  }

  private static boolean isAbout(Handover handover, ClusterEvent event, ClusterSpec spec) {
    String group = groupOf(event, spec);
    return group == null || group.equals(handover.group());
  }

  /** Returns null if the event concerns all groups. */
  private static @Nullable String groupOf(ClusterEvent event, ClusterSpec spec) {
    return switch (event) {
      case ClusterEvent.ResourceFailed h ->
          spec.groupOf(h.resource()).map(group -> group.name()).orElse(null);
      case ClusterEvent.ResourceKilled h ->
          spec.groupOf(h.resource()).map(group -> group.name()).orElse(null);
      case ClusterEvent.ResourceRecovered h ->
          spec.groupOf(h.resource()).map(group -> group.name()).orElse(null);
      case ClusterEvent.WarningRaised h -> h.warning().group();
      case ClusterEvent.UnknownEvent h -> h.group();
      case ClusterEvent.WarningCleared h -> h.warning().group();
      case ClusterEvent.ConstraintExpiring h -> h.group();
      case ClusterEvent.HandoverBegun h -> h.group();
      case ClusterEvent.OwnerChanged h -> h.group();
      case ClusterEvent.GroupStopped h -> h.group();
      case ClusterEvent.GroupPartiallyActive h -> h.group();
      case ClusterEvent.StartFailed h -> h.group();
      case ClusterEvent.AddressMoveRefused h -> h.group();
      case ClusterEvent.DriftFound h -> h.group();
      case ClusterEvent.FallbackBegun h -> h.group();
      case ClusterEvent.FallbackEnded h -> h.group();
      case ClusterEvent.Held h -> h.group();
      case ClusterEvent.HoldEnded h -> h.group();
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
