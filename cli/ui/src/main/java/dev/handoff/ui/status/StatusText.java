package dev.handoff.ui.status;

import static dev.handoff.ui.text.RelativeTime.formatRemainingTime;
import static dev.handoff.ui.text.RelativeTime.formatTimestamp;
import static dev.handoff.ui.text.RelativeTime.formatTimestampAndAge;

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
 * Renders a cluster's health, groups, addresses, backups and nodes. Like Pacemaker's {@code crm_mon
 * -Af1}, it then lists attributes, fail-counts, failed actions, constraints, and manual moves and
 * bans. Empty sections are omitted.
 */
public final class StatusText {

  private final ClusterView view;
  private final MemberText members;
  private final int nameColumnWidth;
  private final List<Row> rows = new ArrayList<>();

  private StatusText(ClusterView view) {
    this.view = view;
    this.members = new MemberText(view);
    Stream<String> names =
        Stream.concat(
            view.nodes().stream().map(NodeView::name),
            view.groups().stream()
                .flatMap(g -> Stream.concat(Stream.of(g.name()), indentNames(g.resources()))));
    this.nameColumnWidth =
        Math.max(names.mapToInt(String::length).max().orElse(0), "  backup".length()) + 2;
  }

  /** Renders the cluster's status as lines without line terminators, wrapping or colors. */
  public static List<String> lines(ClusterView view) {
    return lines(view, Integer.MAX_VALUE / 2, new AnsiColors(false));
  }

  /**
   * Renders the cluster's status as lines without line terminators.
   *
   * @param columns the screen width, at which longer lines are wrapped
   */
  public static List<String> lines(ClusterView view, int columns, AnsiColors colors) {
    return new StatusText(view)
        .buildRows().stream().flatMap(row -> row.renderLines(columns, colors).stream()).toList();
  }

  private List<Row> buildRows() {
    ClusterHealth health = ClusterHealth.of(view);
    rows.add(
        Row.heading(
            "Cluster %s: %s%s"
                .formatted(
                    view.cluster(),
                    health.level(),
                    health.level() == ClusterHealth.Level.OK ? describeHealthyCluster() : "")));
    rows.addAll(alertRows(view.alerts()));
    health
        .problems()
        .forEach(p -> rows.add(buildPlainRow(statusMarkFor(p.level()), 0, p.message())));
    if (view.deletionPolicy() != null) {
      rows.add(
          Row.heading(
              "BEING DESTROYED: "
                  + view.deletionPolicy().describe()
                  + "; 'handoff apply' cancels this"));
    }
    appendSection("Groups", view.groups().stream().flatMap(this::buildGroupRows));
    appendSection("Nodes", view.nodes().stream().map(this::buildNodeRow));
    appendSection("Incidents", view.incidents().stream().map(this::buildIncidentRow));
    appendSection("Node attributes", view.nodes().stream().flatMap(this::buildAttributeRows));
    appendSection(
        "Fail-counts", allServices().filter(s -> s.failCount() > 0).map(this::buildFailCountRow));
    appendSection(
        "Failed actions", allServices().flatMap(service -> buildFailureRow(service).stream()));
    appendSection(
        "Warnings", allServices().filter(StatusText::hasWarning).map(this::buildWarningRow));
    appendSection(
        "Constraints", view.constraints().stream().map(line -> buildPlainRow(Mark.NONE, 0, line)));
    appendSection("Manual moves and bans", buildRuntimeConstraintRows(kind -> !kind.isFailure()));
    appendSection("Marks after failures", buildRuntimeConstraintRows(Kind::isFailure));
    return rows;
  }

  /**
   * Returns a row for each open alert. An alert whose problem has already ended is shown as a
   * warning instead of a failure.
   */
  static List<Row> alertRows(List<OpenAlert> alerts) {
    return alerts.stream()
        .map(alert ->
            buildPlainRow(
                alert.recoveredAt() == null ? Mark.BROKEN : Mark.WARNING, 0, alert.describe()))
        .toList();
  }

  private String describeHealthyCluster() {
    List<String> stopped =
        view.groups().stream()
            .filter(group -> !group.availability().isServed() || group.isServedDespiteStop())
            .map(group ->
                group.name()
                    + (group.isServedDespiteStop() ? " (" + group.despiteStop() + ")" : ""))
            .toList();
    if (!stopped.isEmpty()) {
      return ", stopped by the spec: " + String.join(", ", stopped);
    }
    boolean allCanFailOver =
        view.groups().stream().allMatch(group -> group.managed() && !group.backups().isEmpty());
    return ", everything is served" + (allCanFailOver ? " and can fail over" : "");
  }

  private void appendSection(String title, Stream<Row> content) {
    List<Row> all = content.toList();
    if (!all.isEmpty()) {
      rows.add(Row.heading(title + ":"));
      rows.addAll(all);
    }
  }

  static Mark statusMarkFor(ClusterHealth.Level level) {
    return switch (level) {
      case OK -> Mark.HEALTHY;
      case DEGRADED, UNKNOWN -> Mark.WARNING;
      case MOVING -> Mark.MOVING;
      case DOWN -> Mark.BROKEN;
    };
  }

  private Row buildLabeledRow(Mark mark, String label, String text) {
    return new Row(
        mark, 0, nameColumnWidth, label + " ".repeat(nameColumnWidth - label.length()) + text);
  }

  private static Row buildPlainRow(Mark mark, int indent, String text) {
    return new Row(mark, indent, 2, text);
  }

  private Row buildNodeRow(NodeView node) {
    String presence =
        switch (node.presence()) {
          case ONLINE -> "online";
          case OVERDUE -> "NO RECENT HEARTBEAT";
          case UNREACHABLE -> "UNREACHABLE";
          case SHUT_DOWN -> "offline: it was shut down";
          case NEVER_SEEN -> "never seen";
        };
    if (node.poweredOff() != null && !node.poweredOff().unconfirmed()) {
      String state = node.poweredOff().terminated() ? "TERMINATED" : "POWERED OFF";
      return buildLabeledRow(
          Mark.BROKEN, node.name(), state + " by Handoff" + (node.standby() ? ", standby" : ""));
    }
    Mark mark =
        switch (node.presence()) {
          case ONLINE -> node.standby() ? Mark.WARNING : Mark.HEALTHY;
          case UNREACHABLE -> Mark.BROKEN;
          default -> Mark.WARNING;
        };
    return buildLabeledRow(
        mark,
        node.name(),
        presence
            + (node.standby() ? ", standby" : "")
            + describePrimaryRoles(node)
            + (node.member() == null ? "" : ", " + node.member().describe())
            + describePeerLinks(node)
            + describeOutdatedBeacon(node));
  }

  private static String describePrimaryRoles(NodeView node) {
    return node.follows().entrySet().stream()
        .map(each -> ", " + each.getValue().describe(each.getKey()))
        .collect(Collectors.joining());
  }

  private static String describeOutdatedBeacon(NodeView node) {
    return node.oldBeacon() == null
        ? ""
        : "; its beacon " + node.oldBeacon() + " is older than the controller";
  }

  private static String describePeerLinks(NodeView node) {
    return node.link() == null
        ? ""
        : node.link().entrySet().stream()
            .map(peer -> "; link to " + peer.getKey() + ": " + describeLinkState(peer.getValue()))
            .collect(Collectors.joining());
  }

  private static String describeLinkState(LinkReport.State link) {
    return switch (link) {
      case UP -> "up";
      case FAILSAFE -> "up, but that node cannot reach the store";
      case DOWN, LOST, RELEASED -> "down";
    };
  }

  private Stream<Row> buildGroupRows(GroupView group) {
    String where = group.owner() == null ? "" : " on " + group.owner();
    String why = group.detail() == null ? "" : ": " + group.detail();
    ServiceStatus service = group.availability();
    Mark mark =
        service.outage() == Outage.INTENDED
            ? Mark.NONE
            : statusMarkFor(ClusterHealth.healthLevelOf(service));
    String state =
        group.state() == GroupState.ACTIVE && !service.isServed()
            ? "placed"
            : group.state().toString();
    List<Row> groupRows = new ArrayList<>();
    String managed = group.managed() ? "" : " (not managed)";
    // For a lasting outage, show only its start time here, because the list of problems at the top
    // of the status already gives the reason.
    boolean lasting = service.outage() == Outage.LASTING;
    Instant start = service.isServed() ? null : service.since();
    String since = start == null ? "" : " (since " + formatTimestamp(start) + ")";
    String outage =
        start == null || !lasting
            ? ""
            : (service.isDown() ? "; down since " : "; in doubt since ") + formatTimestamp(start);
    if (group.isServedDespiteStop()) {
      groupRows.add(
          buildLabeledRow(
              Mark.NONE, group.name(), "stopped by the spec, but " + group.despiteStop()));
    } else {
      groupRows.add(buildLabeledRow(mark, group.name(), state + where + managed + why + outage));
      if (!lasting && (!service.isServed() || group.state() != GroupState.ACTIVE)) {
        groupRows.add(buildLabeledRow(mark, "", service.describe() + since));
      }
    }
    group.reasons().forEach(reason -> groupRows.add(buildPlainRow(Mark.NONE, 2, "- " + reason)));
    for (String member : group.resources()) {
      groupRows.add(
          buildLabeledRow(
              members.statusMarkFor(group, member),
              "  " + member,
              members.describe(group, member)));
    }
    groupRows.addAll(buildBackupRows(group));
    return groupRows.stream();
  }

  /** Lists the nodes that can take over, and why the others cannot. */
  private List<Row> buildBackupRows(GroupView group) {
    if (group.owner() == null || !group.managed() || group.state() == GroupState.PARTIAL) {
      return List.of();
    }
    List<Row> backupRows = new ArrayList<>();
    Optional<String> suspension = view.describeFailoverSuspension();
    if (group.backups().isEmpty()) {
      String none = group.ineligible().isEmpty() ? "none: there is no other node" : "none";
      backupRows.add(
          buildLabeledRow(group.lacksBackup() ? Mark.WARNING : Mark.NONE, "  backup", none));
    } else if (suspension.isPresent()) {
      String names = String.join(", ", group.backups());
      backupRows.add(
          buildLabeledRow(Mark.WARNING, "  backup", names + ", but not while " + suspension.get()));
    } else {
      if (!group.switchoverCandidates().isEmpty()) {
        String names = String.join(", ", group.switchoverCandidates());
        backupRows.add(buildLabeledRow(Mark.HEALTHY, "  backup", names + " can take over"));
      }
      group
          .lastResort()
          .values()
          .forEach(sentence -> backupRows.add(buildLabeledRow(Mark.HEALTHY, "  backup", sentence)));
    }
    group
        .ineligible()
        .forEach(ineligible ->
            backupRows.add(buildPlainRow(Mark.NONE, 4, "- " + describeIneligibleNode(ineligible))));
    return List.copyOf(backupRows);
  }

  private static String describeIneligibleNode(IneligibleNode ineligible) {
    String end =
        ineligible.remedies().isEmpty()
            ? ""
            : " (fix: " + String.join(", ", ineligible.remedies()) + ")";
    return ineligible.node() + ": " + ineligible.why() + end;
  }

  private static Stream<String> indentNames(List<String> names) {
    return names.stream().map(name -> "  " + name);
  }

  private Row buildIncidentRow(IncidentView incident) {
    String repetitions = incident.times() > 1 ? ", " + incident.times() + " times in a row" : "";
    return buildPlainRow(
        incident.times() == 0 ? Mark.NONE : Mark.WARNING,
        0,
        "%s since %s%s (%s)"
            .formatted(
                incident.about().describe(),
                formatTimestampAndAge(incident.since(), view.at()),
                repetitions,
                incident.id()));
  }

  private Stream<Row> buildAttributeRows(NodeView node) {
    return node.attributes().entrySet().stream()
        .map(a -> buildLabeledRow(Mark.NONE, node.name(), a.getKey() + ": " + a.getValue()));
  }

  private Stream<ServiceView> allServices() {
    return view.groups().stream().flatMap(group -> group.services().stream());
  }

  private Row buildFailCountRow(ServiceView service) {
    boolean fatal = service.failCount() >= ResourceReport.FATAL;
    String count = FailCounts.describeCount(service.failCount(), service.threshold().value());
    String last =
        service.lastFailure() == null ? "" : ", last " + formatTimestamp(service.lastFailure());
    Instant expires = service.expires();
    String end = expires == null ? "" : ", expires in " + formatRemainingTime(view.at(), expires);
    return buildLabeledRow(
        fatal || Meta.isAtThreshold(service.failCount(), service.threshold().value())
            ? Mark.BROKEN
            : Mark.WARNING,
        service.node(),
        service.name() + ": " + count + last + end);
  }

  /**
   * Returns a row with the cause of the service's current failure, or else of its last counted
   * failure. Returns empty if there is no cause to show.
   */
  private Optional<Row> buildFailureRow(ServiceView service) {
    boolean isFailingNow =
        service.state() == State.FAILED || members.isUnexpectedlyUnknown(service);
    String detail =
        isFailingNow ? service.detail() : service.failCount() > 0 ? service.lastDetail() : null;
    return Optional.ofNullable(detail)
        .map(text ->
            buildLabeledRow(
                isFailingNow ? Mark.BROKEN : Mark.NONE,
                service.node(),
                service.name() + ": " + text));
  }

  /**
   * Returns whether a service has a warning, which is a detail text that the node reports although
   * the service has not failed.
   */
  private static boolean hasWarning(ServiceView service) {
    return service.detail() != null
        && service.failCount() == 0
        && List.of(State.RUNNING, State.STOPPED).contains(service.state());
  }

  private Row buildWarningRow(ServiceView service) {
    return buildLabeledRow(Mark.NONE, service.node(), service.name() + ": " + service.detail());
  }

  private Stream<Row> buildRuntimeConstraintRows(Predicate<Kind> kindFilter) {
    return view.runtimeConstraints().stream()
        .filter(constraint -> kindFilter.test(constraint.kind()))
        .map(this::buildRuntimeConstraintRow);
  }

  /**
   * Returns the row for a constraint that a manual move, a ban or a failure has created, with its
   * remaining time and the command that removes it.
   */
  private Row buildRuntimeConstraintRow(ConstraintView constraint) {
    Instant until = constraint.until();
    String end = until == null ? "no end" : formatRemainingTime(view.at(), until) + " left";
    boolean isWarning = constraint.kind() == Kind.BAN || constraint.kind().isFailure();
    String suffix = ", " + end + "; undo: " + constraint.undo();
    if (constraint.kind() == Kind.PINNED) {
      suffix =
          until == null
              ? "; allow another attempt: " + constraint.undo()
              : "; Handoff asks the cloud each minute";
    }
    return buildLabeledRow(
        isWarning ? Mark.WARNING : Mark.NONE, constraint.group(), constraint.describe() + suffix);
  }
}
