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
 * The journal as lanes of time, one for each group and each node, and one for the whole cluster.
 *
 * @param from the beginning: nothing before it is shown
 * @param to now
 * @param lanes groups first, then nodes, then the cluster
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
   * The history of a group, node or cluster.
   *
   * @param spans oldest first, without overlap; a gap means unknown
   * @param marks oldest first
   */
  record Lane(LaneKind kind, String name, List<Span> spans, List<Mark> marks) {
    Lane {
      spans = List.copyOf(spans);
      marks = List.copyOf(marks);
    }
  }

  /**
   * A period in one state.
   *
   * @param to null if it is ongoing
   * @param what for a group: on, moving, stopped, partial, down, unknown, held; for a node: online,
   *     unreachable, shut-down; for the cluster: held, maintenance
   * @param node the group's node or destination
   * @param text description
   * @param epoch of the related handover; null if unknown
   */
  record Span(
      Instant from,
      @Nullable Instant to,
      SpanKind what,
      @Nullable String node,
      String text,
      @Nullable Long epoch) {}

  /**
   * An instantaneous event.
   *
   * @param what the kind of journal entry
   * @param entry number of the journal entry
   */
  record Mark(Instant at, String what, long entry, String text) {}

  /**
   * Builds the timeline.
   *
   * @param entries oldest first, including any before {@code from}
   * @param from start of the timeline
   */
  static DashboardTimeline of(ClusterView view, List<JournalEntry> entries, Instant from) {
    LaneAssembler assembler = new LaneAssembler(view);
    entries.forEach(assembler::read);
    return new DashboardTimeline(from, view.at(), assembler.lanes(from));
  }

  /** Reads the journal in order and tracks open spans. */
  private static final class LaneAssembler {

    private final ClusterView view;
    private final Map<String, LaneBuilder> groups = new LinkedHashMap<>();
    private final Map<String, LaneBuilder> nodes = new LinkedHashMap<>();
    private final LaneBuilder cluster;

    /** By group, when the outage began whose page has not been resolved so far. */
    private final Map<String, Instant> downSince = new HashMap<>();

    LaneAssembler(ClusterView view) {
      this.view = view;
      cluster = new LaneBuilder(LaneKind.CLUSTER, "cluster");
      view.groups().forEach(g -> groups.put(g.name(), new LaneBuilder(LaneKind.GROUP, g.name())));
      view.nodes().forEach(n -> nodes.put(n.name(), new LaneBuilder(LaneKind.NODE, n.name())));
    }

    List<Lane> lanes(Instant from) {
      List<Lane> lanes = new ArrayList<>();
      for (GroupView group : view.groups()) {
        LaneBuilder draft = draft(groups, LaneKind.GROUP, group.name());
        if (group.owner() != null && group.state() == GroupState.ACTIVE) {
          draft.fillIfEmpty(from, SpanKind.ON, group.owner(), "on " + group.owner());
        }
        for (OpenAlert alert : view.alerts()) {
          if (alert.kind().equals(Kebab.of(WarningKind.GROUP_DOWN))
              && alert.concerns(group.name())) {
            draft.addOutage(alert.since(), alert.recoveredAt(), alert.title());
          }
        }
        ServiceStatus service = group.availability();
        if (service.outage() == Outage.LASTING) {
          draft.startSpan(
              Objects.requireNonNullElse(service.since(), view.at()),
              service.isDown() ? SpanKind.DOWN : SpanKind.UNKNOWN,
              null,
              service.sentence(group.name()),
              null);
        }
        lanes.add(draft.since(from));
      }
      for (NodeView node : view.nodes()) {
        LaneBuilder draft = draft(nodes, LaneKind.NODE, node.name());
        if (node.presence() != NodeState.NEVER_SEEN) {
          SpanKind kind =
              switch (node.presence()) {
                case UNREACHABLE -> SpanKind.UNREACHABLE;
                case SHUT_DOWN -> SpanKind.SHUT_DOWN;
                default -> SpanKind.ONLINE;
              };
          draft.fillIfEmpty(from, kind, null, Kebab.of(kind));
        }
        if (node.lastHeard() != null) {
          draft.startSpan(
              node.lastHeard(), SpanKind.UNREACHABLE, null, "no recent heartbeat", null);
        }
        lanes.add(draft.since(from));
      }
      Lane all = cluster.since(from);
      if (!all.spans().isEmpty() || !all.marks().isEmpty()) {
        lanes.add(all);
      }
      return lanes;
    }

    void read(JournalEntry entry) {
      Instant at = entry.at();
      String text = JournalMessages.of(entry);
      switch (entry.details()) {
        case ClusterEvent.HandoverBegun h -> {
          LaneBuilder lane = group(h.group());
          if (h.from() != null) {
            lane.before(at, SpanKind.ON, h.from(), "on " + h.from());
          }
          lane.startSpan(at, SpanKind.MOVING, h.to(), text, h.epoch());
        }
        case ClusterEvent.OwnerChanged h ->
            group(h.group()).startSpan(at, SpanKind.ON, h.to(), "on " + h.to(), h.epoch());
        case ClusterEvent.GroupStopped h ->
            group(h.group()).startSpan(at, SpanKind.STOPPED, null, text, h.epoch());
        case ClusterEvent.GroupPartiallyActive h ->
            group(h.group())
                .startSpan(
                    at,
                    h.cause().isWantedStop() ? SpanKind.PARTIAL : SpanKind.DOWN,
                    h.node(),
                    text,
                    h.epoch());
        case ClusterEvent.StartFailed h -> group(h.group()).mark(entry, text);
        case ClusterEvent.AddressMoveRefused h -> group(h.group()).mark(entry, text);
        case ClusterEvent.FallbackBegun h -> group(h.group()).mark(entry, text);
        case ClusterEvent.FallbackEnded h -> group(h.group()).mark(entry, text);
        case ClusterEvent.DriftFound h -> group(h.group()).mark(entry, text);
        case ClusterEvent.ResourceFailed h ->
            groupOf(h.resource()).map(this::group).orElse(node(h.node())).mark(entry, text);
        case ClusterEvent.ResourceKilled h -> node(h.node()).mark(entry, text);
        // A successful restart is too short to draw. The event list shows it.
        case ClusterEvent.ResourceRecovered _ -> {}
        case ClusterEvent.WarningRaised h -> drawRaised(entry, h, text);
        case ClusterEvent.UnknownEvent h -> lane(h.group()).mark(entry, text);
        case ClusterEvent.WarningCleared h -> drawCleared(entry, h, text);
        case ClusterEvent.ConstraintExpiring h -> group(h.group()).mark(entry, text);
        case ClusterEvent.NodeReturned h ->
            node(h.node()).startSpan(at, SpanKind.ONLINE, null, "online", null);
        case ClusterEvent.NodeUnreachable h -> {
          Instant since = at.minus(h.unreachableFor());
          LaneBuilder lane = node(h.node());
          lane.before(since, SpanKind.ONLINE, null, "online");
          lane.startSpan(since, SpanKind.UNREACHABLE, null, text, null);
        }
        // A member that is gone has no lane any more.
        case ClusterEvent.MemberChanged h -> cluster.mark(entry, text);
        case ClusterEvent.ProbeChanged h -> node(h.node()).mark(entry, text);
        case ClusterEvent.PrimaryChanged h -> node(h.node()).mark(entry, text);
        case ClusterEvent.NodeShutDown h -> {
          node(h.node()).before(at, SpanKind.ONLINE, null, "online");
          node(h.node()).startSpan(at, SpanKind.SHUT_DOWN, null, text, null);
        }
        case ClusterEvent.Held h -> held(entry, h, text);
        case ClusterEvent.HoldEnded h -> holdEnded(entry, h, text);
        case ClusterEvent.OperatorActed h -> {
          if (h.command() instanceof OperatorCommand.Maintenance maintenance) {
            if (maintenance.on()) {
              cluster.startSpan(at, SpanKind.MAINTENANCE, null, "maintenance is on", null);
            } else {
              cluster.resume(at);
            }
          }
          cluster.mark(entry, text);
        }
        case ClusterEvent.SpecApplied _, ClusterEvent.ClusterDestroyed _ ->
            cluster.mark(entry, text);
      }
    }

    private void drawRaised(JournalEntry entry, ClusterEvent.WarningRaised raised, String text) {
      String group = raised.warning().group();
      lane(group).mark(entry, text);
      if (raised.warning().kind() == WarningKind.GROUP_DOWN && group != null) {
        downSince.putIfAbsent(group, entry.at().minus(raised.lasted()));
      }
    }

    private void drawCleared(JournalEntry entry, ClusterEvent.WarningCleared cleared, String text) {
      Warning warning = cleared.warning();
      LaneBuilder lane = lane(warning.group());
      lane.mark(entry, text);
      if (warning.kind() == WarningKind.GROUP_DOWN) {
        // If the page is older than the entries that were read, its incident has the time.
        Instant paged = entry.incident() == null ? entry.at() : entry.incident().since();
        lane.addOutage(
            Objects.requireNonNullElse(downSince.remove(warning.group()), paged),
            Objects.requireNonNullElse(cleared.recoveredAt(), entry.at()),
            warning.describe());
      }
    }

    /**
     * A group at the move limit is still served. If all nodes are unreachable, service is unknown.
     */
    private void held(JournalEntry entry, ClusterEvent.Held held, String text) {
      if (held.hold() instanceof Hold.MoveLimitReached) {
        lane(held.group()).mark(entry, text);
        return;
      }
      lane(held.group()).startSpan(entry.at(), SpanKind.HELD, null, text, null);
      if (held.hold() instanceof Hold.AllUnreachable) {
        groups
            .values()
            .forEach(lane -> lane.startSpan(entry.at(), SpanKind.UNKNOWN, null, text, null));
      }
    }

    private void holdEnded(JournalEntry entry, ClusterEvent.HoldEnded ended, String text) {
      if (ended.hold() instanceof Hold.MoveLimitReached) {
        lane(ended.group()).mark(entry, text);
        return;
      }
      lane(ended.group()).resume(entry.at());
      if (ended.hold() instanceof Hold.AllUnreachable) {
        groups.values().forEach(lane -> lane.resume(entry.at()));
      }
    }

    private LaneBuilder lane(@Nullable String group) {
      return group == null ? cluster : group(group);
    }

    private LaneBuilder group(String name) {
      return draft(groups, LaneKind.GROUP, name);
    }

    private LaneBuilder node(String name) {
      return draft(nodes, LaneKind.NODE, name);
    }

    private static LaneBuilder draft(Map<String, LaneBuilder> drafts, LaneKind kind, String name) {
      return drafts.computeIfAbsent(name, key -> new LaneBuilder(kind, name));
    }

    private Optional<String> groupOf(String resource) {
      return view.groups().stream()
          .filter(group -> group.resources().contains(resource))
          .map(GroupView::name)
          .findFirst();
    }
  }
}
