package dev.handoff.ui.dashboard;

import dev.handoff.controller.history.Interruption;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Schedule;
import dev.handoff.ui.dashboard.DashboardTimeline.SpanKind;
import dev.handoff.ui.dashboard.LaneBuilder.State;
import dev.handoff.ui.status.ClusterView.NodeView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Draws a node's lane. The node's own journal entries are not enough for that, because the
 * controller declares no node unreachable while all of them are silent.
 */
final class NodeLane {

  private static final State ONLINE = State.of(SpanKind.ONLINE, "online");
  private static final State UNREACHABLE = State.of(SpanKind.UNREACHABLE, "unreachable");
  private static final State SHUT_DOWN = State.of(SpanKind.SHUT_DOWN, "shut down");
  private static final State NOT_KNOWN = State.of(SpanKind.UNKNOWN, "not known");

  private final NodeView node;
  private final List<JournalEntry> entries;
  private final List<Interruption> interruptions;
  private final LaneBuilder lane = new LaneBuilder();

  /**
   * Prepares the lane.
   *
   * @param entries the journal entries, oldest first
   * @param interruptions the interruptions of all groups
   */
  NodeLane(NodeView node, List<JournalEntry> entries, List<Interruption> interruptions) {
    this.node = node;
    this.entries = entries;
    this.interruptions = interruptions;
  }

  LaneBuilder draw() {
    drawOwnEntries();
    drawHolds();
    for (Interruption outage : interruptions) {
      if (isLossOfThisNode(outage.cause())) {
        Instant until = outage.until();
        Instant end =
            findNextChange(outage.since())
                .map(JournalEntry::at)
                .filter(at -> until == null || at.isBefore(until))
                .orElse(until);
        lane.paintOver(SpanKind.ONLINE, outage.since(), end, UNREACHABLE);
        lane.paintOver(SpanKind.UNKNOWN, outage.since(), end, UNREACHABLE);
      }
    }
    for (JournalEntry entry : entries) {
      if (entry.details() instanceof UnknownTimeEnded time
          && time.why() == UnknownTimeEnded.Why.NO_EVALUATIONS) {
        lane.paintOver(SpanKind.ONLINE, time.since(), time.until(), NOT_KNOWN);
      }
    }
    if (node.lastHeard() != null) {
      lane.paint(node.lastHeard(), null, State.of(SpanKind.UNREACHABLE, "no recent heartbeat"));
    }
    return lane;
  }

  private void drawOwnEntries() {
    List<JournalEntry> changes = entries.stream().filter(this::changesPresence).toList();
    if (changes.isEmpty()) {
      switch (node.presence()) {
        case ONLINE, OVERDUE -> lane.paint(Instant.MIN, null, ONLINE);
        case UNREACHABLE -> lane.paint(Instant.MIN, null, UNREACHABLE);
        case SHUT_DOWN -> lane.paint(Instant.MIN, null, SHUT_DOWN);
        case NEVER_SEEN -> {}
      }
    } else if (!(changes.getFirst().details() instanceof ClusterEvent.NodeReturned)) {
      lane.paint(Instant.MIN, null, ONLINE);
    }
    for (JournalEntry entry : changes) {
      switch (entry.details()) {
        case ClusterEvent.NodeUnreachable lost ->
            lane.paint(entry.at().minus(lost.unreachableFor()), null, UNREACHABLE);
        case ClusterEvent.NodeShutDown _ -> lane.paint(entry.at(), null, SHUT_DOWN);
        default -> lane.paint(entry.at(), null, ONLINE);
      }
    }
  }

  /** Draws the times in which every node was unreachable. */
  private void drawHolds() {
    Instant heldAt = null;
    for (JournalEntry entry : entries) {
      if (entry.details() instanceof ClusterEvent.Held(_, Hold.AllUnreachable _)) {
        heldAt = entry.at();
        lane.paintOver(SpanKind.ONLINE, findEarliestLoss(heldAt), heldAt, NOT_KNOWN);
      } else if (entry.details() instanceof ClusterEvent.HoldEnded(_, Hold.AllUnreachable _)) {
        Instant since = heldAt == null ? Instant.MIN : heldAt;
        lane.paintOver(SpanKind.ONLINE, since, entry.at(), UNREACHABLE);
        lane.paintOver(SpanKind.ONLINE, entry.at(), findEndOfDoubt(entry.at()), NOT_KNOWN);
        heldAt = null;
      }
    }
    if (heldAt != null) {
      lane.paintOver(SpanKind.ONLINE, heldAt, null, UNREACHABLE);
    }
  }

  /**
   * Returns from when the node may have been lost before a hold. Only a scheduled run notices that
   * all nodes are silent, and an interruption that began shortly before narrows the time down.
   */
  private Instant findEarliestLoss(Instant heldAt) {
    Instant earliest = heldAt.minus(Schedule.TWO_RUNS);
    return interruptions.stream()
        .filter(each -> each.until() == null || !each.until().isBefore(heldAt))
        .map(Interruption::since)
        .filter(since -> since.isAfter(earliest) && since.isBefore(heldAt))
        .min(Comparator.naturalOrder())
        .orElse(earliest);
  }

  /**
   * Returns until when the node may have stayed silent after a hold. One node ends the hold for
   * all, so a node that returns or is declared unreachable soon afterwards may not have been back.
   */
  private Instant findEndOfDoubt(Instant holdEnd) {
    return findNextChange(holdEnd.minusNanos(1))
        .map(JournalEntry::at)
        .filter(at -> at.isBefore(holdEnd.plus(Schedule.TWO_RUNS)))
        .orElse(holdEnd);
  }

  private Optional<JournalEntry> findNextChange(Instant after) {
    return entries.stream()
        .filter(entry -> entry.at().isAfter(after) && changesPresence(entry))
        .findFirst();
  }

  private boolean changesPresence(JournalEntry entry) {
    return switch (entry.details()) {
      case ClusterEvent.NodeReturned event -> event.node().equals(node.name());
      case ClusterEvent.NodeUnreachable event -> event.node().equals(node.name());
      case ClusterEvent.NodeShutDown event -> event.node().equals(node.name());
      default -> false;
    };
  }

  private boolean isLossOfThisNode(@Nullable Cause cause) {
    return switch (cause) {
      case Cause.NodeUnreachable lost -> lost.node().equals(node.name());
      case Cause.NodeRebooted rebooted -> rebooted.node().equals(node.name());
      case null, default -> false;
    };
  }
}
