package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.history.Interruption;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The journal entries of a handover: its causes, progress and results.
 *
 * @param entries the selected entries, oldest first
 */
record IncidentExcerpt(List<JournalEntry> entries) {

  /**
   * How far before the handover the excerpt may start if no fault is recorded. Older entries are
   * not considered causes of the handover.
   */
  static final Duration WINDOW_BEFORE = Duration.ofHours(1);

  /**
   * How long the excerpt continues after the handover, to include operator responses and
   * recoveries.
   */
  static final Duration WINDOW_AFTER = Duration.ofMinutes(15);

  IncidentExcerpt {
    entries = List.copyOf(entries);
  }

  /**
   * Selects the journal entries that relate to a handover.
   *
   * @param outage the handover's outage, or null if none is recorded
   * @param journal the journal entries to select from, oldest first
   */
  static IncidentExcerpt of(
      Handover handover,
      @Nullable Interruption outage,
      List<JournalEntry> journal,
      ClusterSpec spec) {
    Instant from =
        findFault(handover, outage)
            .orElseGet(() -> startWithoutFault(handover, journal).plusNanos(1));
    Instant end = handover.ended();
    Instant until = end == null ? Instant.MAX : end.plus(WINDOW_AFTER);
    List<JournalEntry> selected = new ArrayList<>();
    for (JournalEntry entry : journal) {
      boolean inTime = !entry.at().isBefore(from) && !entry.at().isAfter(until);
      if (inTime && isRelevantToHandover(handover, entry.details(), spec)) {
        if (startsLaterHandoverOfGroup(handover, entry)) {
          break; // Stop at the group's next handover, which has its own report.
        }
        selected.add(entry);
      }
    }
    return new IncidentExcerpt(selected);
  }

  /** Returns the time back to which {@link #of} needs the journal. */
  static Instant earliestStart(Handover handover, @Nullable Interruption outage) {
    return findFault(handover, outage).orElse(handover.begun().minus(WINDOW_BEFORE));
  }

  /** Returns the start of an unplanned outage, unless the handover began before it. */
  private static Optional<Instant> findFault(Handover handover, @Nullable Interruption outage) {
    return Optional.ofNullable(outage)
        .filter(each -> each.kind() == Interruption.Kind.UNPLANNED)
        .map(Interruption::since)
        .filter(since -> !since.isAfter(handover.begun()));
  }

  /**
   * Returns the time after which the excerpt starts if no fault is recorded: the end of the group's
   * previous handover, but at most an hour before this handover.
   */
  private static Instant startWithoutFault(Handover handover, List<JournalEntry> journal) {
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

  /**
   * Returns the name of the group that an event concerns, or null if the event is not specific to
   * one group.
   */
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
      case ClusterEvent.RetryBegun details -> details.group();
      case ClusterEvent.NodePoweredOff details -> details.group();
      case ClusterEvent.OutageEnded details -> details.group();
      case ClusterEvent.UnknownTimeEnded details -> details.group();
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
