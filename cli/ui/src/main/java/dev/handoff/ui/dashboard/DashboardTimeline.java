package dev.handoff.ui.dashboard;

import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.dashboard.LaneBuilder.State;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.JournalMessages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The journal as a timeline chart, with one lane (row) for each group, one for each node, and one
 * for the whole cluster.
 *
 * @param from the start of the displayed period
 * @param to the end of the displayed period, which is the current time
 * @param lanes the lanes of the groups, then of the nodes, then of the cluster
 */
record DashboardTimeline(Instant from, Instant to, List<Lane> lanes) {

  DashboardTimeline {
    lanes = List.copyOf(lanes);
  }

  enum LaneKind {
    GROUP,
    NODE,
    CLUSTER
  }

  enum SpanKind {
    SERVED,
    /** An unplanned outage. */
    DOWN,
    /** A planned outage. */
    PLANNED,
    UNKNOWN,
    HELD,
    ONLINE,
    UNREACHABLE,
    SHUT_DOWN,
    MAINTENANCE
  }

  /**
   * One row of the timeline, which shows the history of a group, a node or the cluster.
   *
   * @param spans the periods in each state, oldest first and without overlap. During a gap, the
   *     state is unknown
   * @param marks the instantaneous events, oldest first
   */
  record Lane(LaneKind kind, String name, List<Span> spans, List<Mark> marks) {
    Lane {
      spans = List.copyOf(spans);
      marks = List.copyOf(marks);
    }
  }

  /**
   * A period that a group, a node or the cluster spent in one state.
   *
   * @param to the end of the period, or null if it is ongoing
   * @param what the state. A group is served, down, in a planned outage or unknown. A node is
   *     online, unreachable, shut down or unknown. The cluster is held or in maintenance
   * @param node the node that serves the group, or null if there is none
   * @param text a description for display
   */
  record Span(
      Instant from, @Nullable Instant to, SpanKind what, @Nullable String node, String text) {}

  /**
   * An instantaneous event on the timeline.
   *
   * @param what the kind of journal entry
   * @param entry number of the journal entry
   */
  record Mark(Instant at, String what, long entry, String text) {}

  /** Identifies a lane, because a group and a node may have the same name. */
  private record LaneId(LaneKind kind, String name) {
    static final LaneId CLUSTER = new LaneId(LaneKind.CLUSTER, "cluster");

    static LaneId ofNode(String node) {
      return new LaneId(LaneKind.NODE, node);
    }

    static LaneId ofGroupOrCluster(@Nullable String group) {
      return group == null ? CLUSTER : new LaneId(LaneKind.GROUP, group);
    }

    Lane toLane(LaneBuilder spans, Map<LaneId, List<Mark>> marks, Instant from) {
      return new Lane(kind, name, spans.buildFrom(from), marks.getOrDefault(this, List.of()));
    }
  }

  /**
   * Builds the timeline.
   *
   * @param entries all journal entries since {@code from}, oldest first
   * @param from the start of the timeline
   */
  static DashboardTimeline of(
      ClusterView view, List<JournalEntry> entries, Interruptions interruptions, Instant from) {
    Map<LaneId, List<Mark>> marks = collectMarks(view, entries, from);
    List<Lane> lanes = new ArrayList<>();
    List<Interruption> ofAllGroups = new ArrayList<>();
    for (GroupView group : view.groups()) {
      LaneBuilder spans = GroupLane.draw(group, entries, interruptions, view.at());
      lanes.add(LaneId.ofGroupOrCluster(group.name()).toLane(spans, marks, from));
      ofAllGroups.addAll(interruptions.of(group.name()));
    }
    for (NodeView node : view.nodes()) {
      LaneBuilder spans = new NodeLane(node, entries, ofAllGroups).draw();
      lanes.add(LaneId.ofNode(node.name()).toLane(spans, marks, from));
    }
    Lane cluster = LaneId.CLUSTER.toLane(drawCluster(entries), marks, from);
    if (!cluster.spans().isEmpty() || !cluster.marks().isEmpty()) {
      lanes.add(cluster);
    }
    return new DashboardTimeline(from, view.at(), lanes);
  }

  /** Draws the cluster's holds, and its maintenance where no hold covers that. */
  private static LaneBuilder drawCluster(List<JournalEntry> entries) {
    LaneBuilder lane = new LaneBuilder();
    State hold = null;
    State maintenance = null;
    for (JournalEntry entry : entries) {
      switch (entry.details()) {
        case ClusterEvent.Held held when held.group() == null ->
            hold = State.of(SpanKind.HELD, JournalMessages.describe(entry));
        case ClusterEvent.HoldEnded ended when ended.group() == null -> hold = null;
        case ClusterEvent.OperatorActed(OperatorCommand.Maintenance command, _) ->
            maintenance = command.on() ? State.of(SpanKind.MAINTENANCE, "maintenance is on") : null;
        default -> {
          continue;
        }
      }
      State shown = hold == null ? maintenance : hold;
      if (shown == null) {
        lane.clearFrom(entry.at());
      } else {
        lane.paint(entry.at(), null, shown);
      }
    }
    return lane;
  }

  private static Map<LaneId, List<Mark>> collectMarks(
      ClusterView view, List<JournalEntry> entries, Instant from) {
    Map<LaneId, List<Mark>> marks = new HashMap<>();
    for (JournalEntry entry : entries) {
      LaneId lane = findLaneOfMark(view, entry.details());
      if (lane != null && !entry.at().isBefore(from)) {
        String what = Kebab.of(entry.details().getClass());
        marks
            .computeIfAbsent(lane, _ -> new ArrayList<>())
            .add(new Mark(entry.at(), what, entry.number(), JournalMessages.describe(entry)));
      }
    }
    return marks;
  }

  /** Returns the lane on which an event gets a mark, or null if a span or a pin shows it. */
  private static @Nullable LaneId findLaneOfMark(ClusterView view, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.StartFailed e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.AddressMoveRefused e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.FallbackBegun e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.FallbackEnded e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.DriftFound e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.RetryBegun e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.ConstraintExpiring e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.GroupStopped e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.GroupPartiallyActive e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.UnknownEvent e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.Held e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.HoldEnded e -> LaneId.ofGroupOrCluster(e.group());
      case ClusterEvent.WarningRaised e -> LaneId.ofGroupOrCluster(e.warning().group());
      case ClusterEvent.WarningCleared e -> LaneId.ofGroupOrCluster(e.warning().group());
      case ClusterEvent.ResourceFailed e ->
          view.groups().stream()
              .filter(group -> group.resources().contains(e.resource()))
              .map(group -> LaneId.ofGroupOrCluster(group.name()))
              .findFirst()
              .orElse(LaneId.ofNode(e.node()));
      case ClusterEvent.ResourceKilled e -> LaneId.ofNode(e.node());
      case ClusterEvent.NodePoweredOff e -> LaneId.ofNode(e.node());
      case ClusterEvent.ProbeChanged e -> LaneId.ofNode(e.node());
      case ClusterEvent.PrimaryChanged e -> LaneId.ofNode(e.node());
      // A member that has left its pool no longer has a lane of its own.
      case ClusterEvent.MemberChanged _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.SpecApplied _,
          ClusterEvent.ClusterDestroyed _ ->
          LaneId.CLUSTER;
      case ClusterEvent.HandoverBegun _,
          ClusterEvent.OwnerChanged _,
          ClusterEvent.OutageEnded _,
          ClusterEvent.UnknownTimeEnded _,
          ClusterEvent.ResourceRecovered _,
          ClusterEvent.NodeReturned _,
          ClusterEvent.NodeUnreachable _,
          ClusterEvent.NodeShutDown _ ->
          null;
    };
  }
}
