package dev.handoff.ui.status;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.RelativeTime;
import dev.handoff.ui.text.Row;
import dev.handoff.ui.text.Row.Mark;
import dev.handoff.ui.text.Timestamps;
import java.time.Instant;
import java.util.List;

/** Renders journal entries for the terminal, each with its number, time, age and event. */
public final class HistoryText {

  private static final int AGO_WIDTH = 11;

  private HistoryText() {}

  /**
   * Renders the journal entries as lines without line terminators.
   *
   * @param columns the screen width, at which longer lines are wrapped
   */
  public static List<String> renderLines(
      List<JournalEntry> entries, Instant now, int columns, AnsiColors colors) {
    return entries.stream()
        .flatMap(entry -> buildEntryRow(entry, now).renderLines(columns, colors).stream())
        .toList();
  }

  private static Row buildEntryRow(JournalEntry entry, Instant now) {
    String ago = RelativeTime.formatAge(entry.at(), now);
    String head =
        "%4d  %s  %s  "
            .formatted(
                entry.number(),
                Timestamps.iso(entry.at()),
                ago + " ".repeat(Math.max(0, AGO_WIDTH - ago.length())));
    return new Row(
        statusMarkFor(entry.details()), 0, head.length(), head + JournalMessages.describe(entry));
  }

  private static Mark statusMarkFor(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.OwnerChanged _,
          ClusterEvent.NodeReturned _,
          ClusterEvent.HoldEnded _,
          ClusterEvent.FallbackEnded _,
          ClusterEvent.WarningCleared _,
          ClusterEvent.ResourceRecovered _ ->
          Mark.HEALTHY;
      case ClusterEvent.UnknownEvent _, ClusterEvent.ResourceKilled _ -> Mark.WARNING;
      case ClusterEvent.MemberChanged details ->
          details.change() == ClusterEvent.MemberChanged.Change.UNFIT ? Mark.WARNING : Mark.NONE;
      case ClusterEvent.WarningRaised details ->
          details.warning().severity() == Severity.CRITICAL ? Mark.BROKEN : Mark.WARNING;
      case ClusterEvent.HandoverBegun _ -> Mark.MOVING;
      case ClusterEvent.ResourceFailed _,
          ClusterEvent.NodeUnreachable _,
          ClusterEvent.DriftFound _,
          ClusterEvent.FallbackBegun _,
          ClusterEvent.StartFailed _,
          ClusterEvent.RetryBegun _,
          ClusterEvent.NodePoweredOff _,
          ClusterEvent.ConstraintExpiring _ ->
          Mark.WARNING;
      case ClusterEvent.OutageEnded details -> details.planned() ? Mark.NONE : Mark.WARNING;
      case ClusterEvent.UnknownTimeEnded _ -> Mark.NONE;
      case ClusterEvent.GroupStopped details ->
          details.cause().isRequestedStop() ? Mark.NONE : Mark.BROKEN;
      case ClusterEvent.GroupPartiallyActive _,
          ClusterEvent.AddressMoveRefused _,
          ClusterEvent.Held _ ->
          Mark.BROKEN;
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ClusterDestroyed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _ ->
          Mark.NONE;
    };
  }
}
