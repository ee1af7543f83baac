package dev.handoff.ui.status;

import static dev.handoff.ui.text.RelativeTime.left;
import static dev.handoff.ui.text.RelativeTime.moment;
import static dev.handoff.ui.text.RelativeTime.since;

import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.ServiceStatus.Outage;
import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.text.FailCounts;
import dev.handoff.ui.status.ClusterView.ConstraintView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.IncidentView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.Row;
import dev.handoff.ui.text.Row.Mark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a cluster's health, groups, addresses, backups and nodes. Then, like {@code crm_mon
 * -Af1}: attributes, fail-counts, failed actions, constraints, and manual moves and bans. Empty
 * sections are omitted.
 */
public final class StatusText {

  private final ClusterView view;
  private final MemberText members;
  private final int width;
  private final List<Row> rows = new ArrayList<>();

  private StatusText(ClusterView view) {
    this.view = view;
    this.members = new MemberText(view);
    Stream<String> names =
        Stream.concat(
            view.nodes().stream().map(NodeView::name),
            view.groups().stream()
                .flatMap(g -> Stream.concat(Stream.of(g.name()), indented(g.resources()))));
    this.width = Math.max(names.mapToInt(String::length).max().orElse(0), "  backup".length()) + 2;
  }

  /** Returns the lines without newlines, wrapping or colors. */
  public static List<String> lines(ClusterView view) {
    return lines(view, Integer.MAX_VALUE / 2, new AnsiColors(false));
  }

  /**
   * Returns the lines, without newlines.
   *
   * @param columns of the screen; longer lines are wrapped
   */
  public static List<String> lines(ClusterView view, int columns, AnsiColors colors) {
    return new StatusText(view)
        .rows().stream().flatMap(row -> row.lines(columns, colors).stream()).toList();
  }

  private List<Row> rows() {
    ClusterHealth health = ClusterHealth.of(view);
    rows.add(
        Row.heading(
            "Cluster %s: %s%s"
                .formatted(
                    view.cluster(),
                    health.level(),
                    health.level() == ClusterHealth.Level.OK ? allClear() : "")));
    rows.addAll(alertRows(view.alerts()));
    health.problems().forEach(p -> rows.add(row(mark(p.level()), 0, p.message())));
    if (view.deletionPolicy() != null) {
      rows.add(
          Row.heading(
              "BEING DESTROYED: "
                  + view.deletionPolicy().describe()
                  + "; 'handoff apply' cancels this"));
    }
    section("Groups", view.groups().stream().flatMap(this::group));
    section("Nodes", view.nodes().stream().map(this::node));
    section("Incidents", view.incidents().stream().map(this::incident));
    section("Node attributes", view.nodes().stream().flatMap(this::attributes));
    section("Fail-counts", services().filter(s -> s.failCount() > 0).map(this::failCount));
    section("Failed actions", services().flatMap(service -> failed(service).stream()));
    section("Warnings", services().filter(StatusText::hasWarning).map(this::warning));
    section("Constraints", view.constraints().stream().map(line -> row(Mark.NONE, 0, line)));
    section("Manual moves and bans", runtimeConstraints(kind -> !kind.isFailure()));
    section("Marks after failures", runtimeConstraints(Kind::isFailure));
    return rows;
  }

  /** Returns a row for each alert. One that only waits for its all-clear is marked as a warning. */
  static List<Row> alertRows(List<OpenAlert> alerts) {
    return alerts.stream()
        .map(alert ->
            row(alert.recoveredAt() == null ? Mark.BROKEN : Mark.WARNING, 0, alert.describe()))
        .toList();
  }

  private String allClear() {
    List<String> stopped =
        view.groups().stream()
            .filter(group -> !group.availability().isServed())
            .map(GroupView::name)
            .toList();
    if (!stopped.isEmpty()) {
      return ", stopped by the spec: " + String.join(", ", stopped);
    }
    boolean reserves =
        view.groups().stream().allMatch(group -> group.managed() && !group.backups().isEmpty());
    return ", everything is served" + (reserves ? " and can fail over" : "");
  }

  private void section(String title, Stream<Row> content) {
    List<Row> all = content.toList();
    if (!all.isEmpty()) {
      rows.add(Row.heading(title + ":"));
      rows.addAll(all);
    }
  }

  static Mark mark(ClusterHealth.Level level) {
    return switch (level) {
      case OK -> Mark.HEALTHY;
      case DEGRADED, UNKNOWN -> Mark.WARNING;
      case MOVING -> Mark.MOVING;
      case DOWN -> Mark.BROKEN;
    };
  }

  private Row named(Mark mark, String name, String text) {
    return new Row(mark, 0, width, name + " ".repeat(width - name.length()) + text);
  }

  private static Row row(Mark mark, int indent, String text) {
    return new Row(mark, indent, 2, text);
  }

  private Row node(NodeView node) {
    String presence =
        switch (node.presence()) {
          case ONLINE -> "online";
          case OVERDUE -> "NO RECENT HEARTBEAT";
          case UNREACHABLE -> "UNREACHABLE";
          case SHUT_DOWN -> "offline: it was shut down";
          case NEVER_SEEN -> "never seen";
        };
    Mark mark =
        switch (node.presence()) {
          case ONLINE -> node.standby() ? Mark.WARNING : Mark.HEALTHY;
          case UNREACHABLE -> Mark.BROKEN;
          default -> Mark.WARNING;
        };
    return named(
        mark,
        node.name(),
        presence
            + (node.standby() ? ", standby" : "")
            + follows(node)
            + (node.member() == null ? "" : ", " + node.member().describe())
            + link(node)
            + oldBeacon(node));
  }

  private static String follows(NodeView node) {
    return node.follows().entrySet().stream()
        .map(each -> ", " + each.getValue().describe(each.getKey()))
        .collect(Collectors.joining());
  }

  private static String oldBeacon(NodeView node) {
    return node.oldBeacon() == null
        ? ""
        : "; its beacon " + node.oldBeacon() + " is older than the controller";
  }

  private static String link(NodeView node) {
    return node.link() == null
        ? ""
        : node.link().entrySet().stream()
            .map(peer -> "; link to " + peer.getKey() + ": " + describe(peer.getValue()))
            .collect(Collectors.joining());
  }

  private static String describe(LinkReport.State link) {
    return switch (link) {
      case UP -> "up";
      case FAILSAFE -> "up, but that node cannot reach the store";
      case DOWN, LOST, RELEASED -> "down";
    };
  }

  private Stream<Row> group(GroupView group) {
    String where = group.owner() == null ? "" : " on " + group.owner();
    String why = group.detail() == null ? "" : ": " + group.detail();
    ServiceStatus service = group.availability();
    Mark mark =
        service.outage() == Outage.INTENDED ? Mark.NONE : mark(ClusterHealth.level(service));
    String state =
        group.state() == GroupState.ACTIVE && !service.isServed()
            ? "placed"
            : group.state().toString();
    List<Row> all = new ArrayList<>();
    String managed = group.managed() ? "" : " (not managed)";
    // The lines under the cluster's name already say why an outage lasts.
    boolean lasting = service.outage() == Outage.LASTING;
    Instant start = service.isServed() ? null : service.since();
    String since = start == null ? "" : " (since " + moment(start) + ")";
    String outage =
        start == null || !lasting
            ? ""
            : (service.isDown() ? "; down since " : "; in doubt since ") + moment(start);
    all.add(named(mark, group.name(), state + where + managed + why + outage));
    if (!lasting && (!service.isServed() || group.state() != GroupState.ACTIVE)) {
      all.add(named(mark, "", service.describe() + since));
    }
    group.reasons().forEach(reason -> all.add(row(Mark.NONE, 2, "- " + reason)));
    for (String member : group.resources()) {
      all.add(named(members.mark(group, member), "  " + member, members.describe(group, member)));
    }
    all.addAll(reserve(group));
    return all.stream();
  }

  /** Lists the nodes that can take over, and why the others cannot. */
  private List<Row> reserve(GroupView group) {
    int others = group.backups().size() + group.ineligible().size();
    if (group.owner() == null || !group.managed() || group.state() == GroupState.PARTIAL) {
      return List.of();
    }
    List<Row> all = new ArrayList<>();

    if (group.backups().isEmpty()) {
      String none = others == 0 ? "none: there is no other node" : "none";
      all.add(named(others == 0 ? Mark.NONE : Mark.WARNING, "  backup", none));
    } else if (!group.freeCandidates().isEmpty()) {
      String names = String.join(", ", group.freeCandidates());
      all.add(named(Mark.HEALTHY, "  backup", names + " can take over"));
    }
    group
        .lastResort()
        .values()
        .forEach(sentence -> all.add(named(Mark.HEALTHY, "  backup", sentence)));
    group.ineligible().forEach(bar -> all.add(row(Mark.NONE, 4, "- " + ineligible(bar))));
    return all;
  }

  private static String ineligible(IneligibleNode bar) {
    String end =
        bar.remedies().isEmpty() ? "" : " (fix: " + String.join(", ", bar.remedies()) + ")";
    return bar.node() + ": " + bar.why() + end;
  }

  private static Stream<String> indented(List<String> names) {
    return names.stream().map(name -> "  " + name);
  }

  private Row incident(IncidentView incident) {
    String often = incident.times() > 1 ? ", " + incident.times() + " times in a row" : "";
    return row(
        incident.times() == 0 ? Mark.NONE : Mark.WARNING,
        0,
        "%s since %s%s (%s)"
            .formatted(
                incident.about().describe(),
                since(incident.since(), view.at()),
                often,
                incident.id()));
  }

  private Stream<Row> attributes(NodeView node) {
    return node.attributes().entrySet().stream()
        .map(a -> named(Mark.NONE, node.name(), a.getKey() + ": " + a.getValue()));
  }

  private Stream<ServiceView> services() {
    return view.groups().stream().flatMap(group -> group.services().stream());
  }

  private Row failCount(ServiceView service) {
    boolean fatal = service.failCount() >= ResourceReport.FATAL;
    String count = FailCounts.of(service.failCount(), service.threshold().value());
    String last = service.lastFailure() == null ? "" : ", last " + moment(service.lastFailure());
    Instant expires = service.expires();
    String end = expires == null ? "" : ", expires in " + left(view.at(), expires);
    return named(
        fatal || Meta.isAtThreshold(service.failCount(), service.threshold().value())
            ? Mark.BROKEN
            : Mark.WARNING,
        service.node(),
        service.name() + ": " + count + last + end);
  }

  /** Returns the current failure, or else the last counted one. */
  private Optional<Row> failed(ServiceView service) {
    boolean now = service.state() == State.FAILED || members.isUnknown(service);
    String detail = now ? service.detail() : service.failCount() > 0 ? service.lastDetail() : null;
    return Optional.ofNullable(detail)
        .map(text ->
            named(now ? Mark.BROKEN : Mark.NONE, service.node(), service.name() + ": " + text));
  }

  /** Returns whether a node reports a detail for a service that has not failed. */
  private static boolean hasWarning(ServiceView service) {
    return service.detail() != null
        && service.failCount() == 0
        && List.of(State.RUNNING, State.STOPPED).contains(service.state());
  }

  private Row warning(ServiceView service) {
    return named(Mark.NONE, service.node(), service.name() + ": " + service.detail());
  }

  private Stream<Row> runtimeConstraints(Predicate<Kind> wanted) {
    return view.runtimeConstraints().stream()
        .filter(constraint -> wanted.test(constraint.kind()))
        .map(this::runtimeConstraint);
  }

  /** Describes a move, a ban or the mark of a failure, its remaining time and how to remove it. */
  private Row runtimeConstraint(ConstraintView constraint) {
    String description =
        switch (constraint.kind()) {
          case PREFER -> "prefers " + constraint.node() + " since a move";
          case MOVE -> "asked to move to " + constraint.node();
          case AWAY, AT_RISK, DRAIN -> "asked to leave " + constraint.node();
          case BAN -> "BANNED from " + constraint.node();
          case ADDRESS_REFUSED -> "the cloud refused to move it to " + constraint.node();
          case OUTSIDE_CHECK_FAILED -> "its outside-check failed on " + constraint.node();
          case START_FAILED -> "failed to start or take over on " + constraint.node();
          case PINNED -> constraint.node() + " still serves it, because its move has failed";
        };
    Instant until = constraint.until();
    String end = until == null ? "no end" : left(view.at(), until) + " left";
    boolean against = constraint.kind() == Kind.BAN || constraint.kind().isFailure();
    String rest = ", " + end + "; undo: " + constraint.undo();
    if (constraint.kind() == Kind.PINNED) {
      rest =
          until == null
              ? "; allow another attempt: " + constraint.undo()
              : "; Handoff asks the cloud each minute";
    }
    return named(against ? Mark.WARNING : Mark.NONE, constraint.group(), description + rest);
  }
}
