package dev.handoff.ui.dashboard;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.ServiceStatus.Outage;
import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.GroupState;
import dev.handoff.ui.status.JournalMessages;
import dev.handoff.ui.status.NodeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    ON,
    MOVING,
    STOPPED,
    PARTIAL,
    DOWN,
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
   * @param what the state. A group is on a node, moving, stopped, partial, down, unknown or held. A
   *     node is online, unreachable or shut down. The cluster is held or in maintenance
   * @param node the node that the group is on or is moving to, or null if there is none
   * @param text a description for display
   * @param epoch the epoch of the related handover, or null if it is unknown
   */
  record Span(
      Instant from,
      @Nullable Instant to,
      SpanKind what,
      @Nullable String node,
      String text,
      @Nullable Long epoch) {}

  /**
   * An instantaneous event on the timeline.
   *
   * @param what the kind of journal entry
   * @param entry number of the journal entry
   */
  record Mark(Instant at, String what, long entry, String text) {}

  /**
   * Builds the timeline.
   *
   * @param entries the journal entries, oldest first, including any before {@code from}
   * @param from start of the timeline
   */
  static DashboardTimeline of(ClusterView view, List<JournalEntry> entries, Instant from) {
    LaneAssembler assembler = new LaneAssembler(view);
    entries.forEach(assembler::addEntry);
    return new DashboardTimeline(from, view.at(), assembler.buildLanes(from));
  }

  /** Builds the timeline's lanes from journal entries, which must be added oldest first. */
  private static final class LaneAssembler {

    private final ClusterView view;
    private final Map<String, LaneBuilder> groups = new LinkedHashMap<>();
    private final Map<String, LaneBuilder> nodes = new LinkedHashMap<>();
    private final LaneBuilder cluster;

    /**
     * The start of each group's outage, for the groups whose {@code group-down} alert is still open
     * in the entries added so far.
     */
    private final Map<String, Instant> downSince = new HashMap<>();

    LaneAssembler(ClusterView view) {
      this.view = view;
      cluster = new LaneBuilder(LaneKind.CLUSTER, "cluster");
      view.groups().forEach(g -> groups.put(g.name(), new LaneBuilder(LaneKind.GROUP, g.name())));
      view.nodes().forEach(n -> nodes.put(n.name(), new LaneBuilder(LaneKind.NODE, n.name())));
    }

    List<Lane> buildLanes(Instant from) {
      List<Lane> lanes = new ArrayList<>();
      for (GroupView group : view.groups()) {
        LaneBuilder laneBuilder = getOrCreateLane(groups, LaneKind.GROUP, group.name());
        if (group.owner() != null && group.state() == GroupState.ACTIVE) {
          laneBuilder.fillIfEmpty(from, SpanKind.ON, group.owner(), "on " + group.owner());
        }
        for (OpenAlert alert : view.alerts()) {
          if (alert.kind().equals(Kebab.of(WarningKind.GROUP_DOWN))
              && alert.affectsGroup(group.name())) {
            laneBuilder.addOutage(alert.since(), alert.recoveredAt(), alert.title());
          }
        }
        ServiceStatus service = group.availability();
        if (service.outage() == Outage.LASTING) {
          laneBuilder.startSpan(
              Objects.requireNonNullElse(service.since(), view.at()),
              service.isDown() ? SpanKind.DOWN : SpanKind.UNKNOWN,
              null,
              service.describeAsSentence(group.name()),
              null);
        }
        lanes.add(laneBuilder.buildFrom(from));
      }
      for (NodeView node : view.nodes()) {
        LaneBuilder laneBuilder = getOrCreateLane(nodes, LaneKind.NODE, node.name());
        if (node.presence() != NodeState.NEVER_SEEN) {
          SpanKind kind =
              switch (node.presence()) {
                case UNREACHABLE -> SpanKind.UNREACHABLE;
                case SHUT_DOWN -> SpanKind.SHUT_DOWN;
                default -> SpanKind.ONLINE;
              };
          laneBuilder.fillIfEmpty(from, kind, null, Kebab.of(kind));
        }
        if (node.lastHeard() != null) {
          laneBuilder.startSpan(
              node.lastHeard(), SpanKind.UNREACHABLE, null, "no recent heartbeat", null);
        }
        lanes.add(laneBuilder.buildFrom(from));
      }
      Lane clusterLane = cluster.buildFrom(from);
      if (!clusterLane.spans().isEmpty() || !clusterLane.marks().isEmpty()) {
        lanes.add(clusterLane);
      }
      return lanes;
    }

    void addEntry(JournalEntry entry) {
      Instant at = entry.at();
      String text = JournalMessages.describe(entry);
      switch (entry.details()) {
        case ClusterEvent.HandoverBegun event -> {
          LaneBuilder lane = groupLane(event.group());
          if (event.from() != null) {
            lane.fillBeforeIfEmpty(at, SpanKind.ON, event.from(), "on " + event.from());
          }
          lane.startSpan(at, SpanKind.MOVING, event.to(), text, event.epoch());
        }
        case ClusterEvent.OwnerChanged event ->
            groupLane(event.group())
                .startSpan(at, SpanKind.ON, event.to(), "on " + event.to(), event.epoch());
        case ClusterEvent.GroupStopped event ->
            groupLane(event.group()).startSpan(at, SpanKind.STOPPED, null, text, event.epoch());
        case ClusterEvent.GroupPartiallyActive event ->
            groupLane(event.group())
                .startSpan(
                    at,
                    event.cause().isRequestedStop() ? SpanKind.PARTIAL : SpanKind.DOWN,
                    event.node(),
                    text,
                    event.epoch());
        case ClusterEvent.StartFailed event -> groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.AddressMoveRefused event ->
            groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.FallbackBegun event ->
            groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.FallbackEnded event ->
            groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.DriftFound event -> groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.ResourceFailed event ->
            findGroupOfResource(event.resource())
                .map(this::groupLane)
                .orElse(nodeLane(event.node()))
                .addEventMarker(entry, text);
        case ClusterEvent.ResourceKilled event ->
            nodeLane(event.node()).addEventMarker(entry, text);
        // Draw nothing, because a successful restart is too short to see. The event list shows the
        // restart.
        case ClusterEvent.ResourceRecovered _ -> {}
        case ClusterEvent.WarningRaised event -> drawWarningRaised(entry, event, text);
        case ClusterEvent.UnknownEvent event ->
            groupOrClusterLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.WarningCleared event -> drawWarningCleared(entry, event, text);
        case ClusterEvent.RetryBegun event -> groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.ConstraintExpiring event ->
            groupLane(event.group()).addEventMarker(entry, text);
        case ClusterEvent.OutageEnded _, ClusterEvent.UnknownTimeEnded _ -> {}
        case ClusterEvent.NodePoweredOff event ->
            nodeLane(event.node()).addEventMarker(entry, text);
        case ClusterEvent.NodeReturned event ->
            nodeLane(event.node()).startSpan(at, SpanKind.ONLINE, null, "online", null);
        case ClusterEvent.NodeUnreachable event -> {
          Instant since = at.minus(event.unreachableFor());
          LaneBuilder lane = nodeLane(event.node());
          lane.fillBeforeIfEmpty(since, SpanKind.ONLINE, null, "online");
          lane.startSpan(since, SpanKind.UNREACHABLE, null, text, null);
        }
        // Draw pool changes on the cluster's lane, because a member that has left no longer has its
        // own lane.
        case ClusterEvent.MemberChanged event -> cluster.addEventMarker(entry, text);
        case ClusterEvent.ProbeChanged event -> nodeLane(event.node()).addEventMarker(entry, text);
        case ClusterEvent.PrimaryChanged event ->
            nodeLane(event.node()).addEventMarker(entry, text);
        case ClusterEvent.NodeShutDown event -> {
          nodeLane(event.node()).fillBeforeIfEmpty(at, SpanKind.ONLINE, null, "online");
          nodeLane(event.node()).startSpan(at, SpanKind.SHUT_DOWN, null, text, null);
        }
        case ClusterEvent.Held event -> drawHoldStarted(entry, event, text);
        case ClusterEvent.HoldEnded event -> drawHoldEnded(entry, event, text);
        case ClusterEvent.OperatorActed event -> {
          if (event.command() instanceof OperatorCommand.Maintenance maintenance) {
            if (maintenance.on()) {
              cluster.startSpan(at, SpanKind.MAINTENANCE, null, "maintenance is on", null);
            } else {
              cluster.resumeInterruptedSpan(at);
            }
          }
          cluster.addEventMarker(entry, text);
        }
        case ClusterEvent.SpecApplied _, ClusterEvent.ClusterDestroyed _ ->
            cluster.addEventMarker(entry, text);
      }
    }

    private void drawWarningRaised(
        JournalEntry entry, ClusterEvent.WarningRaised raised, String text) {
      String group = raised.warning().group();
      groupOrClusterLane(group).addEventMarker(entry, text);
      if (raised.warning().kind() == WarningKind.GROUP_DOWN && group != null) {
        downSince.putIfAbsent(group, entry.at().minus(raised.lasted()));
      }
    }

    private void drawWarningCleared(
        JournalEntry entry, ClusterEvent.WarningCleared cleared, String text) {
      Warning warning = cleared.warning();
      LaneBuilder lane = groupOrClusterLane(warning.group());
      lane.addEventMarker(entry, text);
      if (warning.kind() == WarningKind.GROUP_DOWN) {
        // Fall back to the incident's start time for the outage, in case the alert was raised
        // before the oldest journal entry that was read.
        Instant alertedAt = entry.incident() == null ? entry.at() : entry.incident().since();
        lane.addOutage(
            Objects.requireNonNullElse(downSince.remove(warning.group()), alertedAt),
            Objects.requireNonNullElse(cleared.recoveredAt(), entry.at()),
            warning.describe());
      }
    }

    /**
     * Draws the start of a hold. Reaching the move limit is drawn as a single event, because the
     * group is still served. If all nodes are unreachable, the state of every group is drawn as
     * unknown.
     */
    private void drawHoldStarted(JournalEntry entry, ClusterEvent.Held held, String text) {
      if (held.hold() instanceof Hold.MoveLimitReached) {
        groupOrClusterLane(held.group()).addEventMarker(entry, text);
        return;
      }
      groupOrClusterLane(held.group()).startSpan(entry.at(), SpanKind.HELD, null, text, null);
      if (held.hold() instanceof Hold.AllUnreachable) {
        groups
            .values()
            .forEach(lane -> lane.startSpan(entry.at(), SpanKind.UNKNOWN, null, text, null));
      }
    }

    private void drawHoldEnded(JournalEntry entry, ClusterEvent.HoldEnded ended, String text) {
      if (ended.hold() instanceof Hold.MoveLimitReached) {
        groupOrClusterLane(ended.group()).addEventMarker(entry, text);
        return;
      }
      groupOrClusterLane(ended.group()).resumeInterruptedSpan(entry.at());
      if (ended.hold() instanceof Hold.AllUnreachable) {
        groups.values().forEach(lane -> lane.resumeInterruptedSpan(entry.at()));
      }
    }

    private LaneBuilder groupOrClusterLane(@Nullable String group) {
      return group == null ? cluster : groupLane(group);
    }

    private LaneBuilder groupLane(String name) {
      return getOrCreateLane(groups, LaneKind.GROUP, name);
    }

    private LaneBuilder nodeLane(String name) {
      return getOrCreateLane(nodes, LaneKind.NODE, name);
    }

    private static LaneBuilder getOrCreateLane(
        Map<String, LaneBuilder> lanesByName, LaneKind kind, String name) {
      return lanesByName.computeIfAbsent(name, key -> new LaneBuilder(kind, name));
    }

    private Optional<String> findGroupOfResource(String resource) {
      return view.groups().stream()
          .filter(group -> group.resources().contains(resource))
          .map(GroupView::name)
          .findFirst();
    }
  }
}
