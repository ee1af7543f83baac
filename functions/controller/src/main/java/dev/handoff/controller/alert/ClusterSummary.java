package dev.handoff.controller.alert;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.text.Columns;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.TimeText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Summarizes a cluster's record: served groups, degraded nodes and backups. */
final class ClusterSummary {

  /** Line limit. {@code handoff status} shows the rest. */
  private static final int MAX_LINES = 12;

  private final ClusterRecord record;
  private final Instant now;
  private final Map<String, ServiceStatus> statusByGroup;
  private final Function<GroupSpec, List<String>> takeoverCandidates;

  /** Whether the alert already gives the reason for a hold. */
  private final boolean isHoldAlert;

  private ClusterSummary(
      ClusterRecord record,
      Map<String, ServiceStatus> statusByGroup,
      Function<GroupSpec, List<String>> takeoverCandidates,
      JournalEntry entry) {
    this.statusByGroup = statusByGroup;
    this.takeoverCandidates = takeoverCandidates;
    this.record = record;
    this.now = entry.at();
    this.isHoldAlert = entry.details() instanceof ClusterEvent.Held;
  }

  /** Returns lines for the alert's group, unhealthy groups, degraded nodes and bans. */
  static List<String> summarize(
      ClusterRecord record,
      Map<String, ServiceStatus> statusByGroup,
      Function<GroupSpec, List<String>> takeoverCandidates,
      JournalEntry entry,
      AlertContent content) {
    if (entry.details() instanceof ClusterEvent.ClusterDestroyed) {
      return List.of();
    }
    List<String> lines =
        new ClusterSummary(record, statusByGroup, takeoverCandidates, entry)
            .buildSummaryLines(content);
    if (lines.size() <= MAX_LINES) {
      return lines;
    }
    List<String> truncated = new ArrayList<>(lines.subList(0, MAX_LINES - 1));
    truncated.add(
        "and %d more: handoff status --cluster %s"
            .formatted(lines.size() - truncated.size(), entry.cluster()));
    return truncated;
  }

  private List<String> buildSummaryLines(AlertContent content) {
    List<List<String>> rows = new ArrayList<>();
    for (GroupSpec group : record.spec().groups()) {
      Assignment assignment = record.group(group.name());
      ServiceStatus status =
          statusByGroup.getOrDefault(group.name(), ServiceStatus.unknown(null, "it is new"));
      boolean healthy =
          status.isServed()
              && assignment.phase() instanceof Phase.Settled
              && assignment.hold() == null;
      if (!healthy || group.name().equals(content.group()) || content.group() == null) {
        rows.add(List.of(group.name(), describeGroup(group, assignment, status)));
        describeHold(group, assignment, status).ifPresent(line -> rows.add(List.of("", line)));
      }
    }
    for (NodeSpec node : record.spec().nodes()) {
      describeNodeProblems(node).ifPresent(what -> rows.add(List.of(node.name(), what)));
    }
    List<String> lines = new ArrayList<>(Columns.formatRows(rows));
    record.constraints().stream()
        .filter(this::isActiveBan)
        .map(this::describeBan)
        .forEach(lines::add);
    if (record.maintenance()) {
      lines.add(
          "Maintenance is on: nothing is moved. It "
              + TimeText.describeExpiry(now, record.maintenanceUntil(), "handoff maintenance off")
              + ".");
    }
    if (record.hold() != null && !isHoldAlert) {
      lines.add("On hold: " + record.hold().describe() + ".");
    }
    return lines;
  }

  private String describeGroup(GroupSpec group, Assignment assignment, ServiceStatus status) {
    String state = describeState(assignment, status);
    if (assignment.hold() instanceof Hold.MoveLimitReached && status.isServed()) {
      return state
          + "; at the move limit"
          + (record.hold() == null ? "; " + describeBackups(group) : "");
    }
    if (assignment.hold() != null) {
      return state; // The hold has a line of its own.
    }
    // Which node could follow the next owner is of no interest before that one serves.
    boolean showsBackups =
        record.hold() == null
            && status.isServed()
            && assignment.phase().handoverUnderWay() == null
            && RequiredResources.of(group).size() == group.resources().size();
    return state
        + describeProgress(group, assignment, status)
        + (showsBackups ? "; " + describeBackups(group) : "");
  }

  private static String describeState(Assignment assignment, ServiceStatus status) {
    // The rest of the line says what the handover is waiting for.
    if (status.outage() == ServiceStatus.Outage.TRANSIENT
        && assignment.phase().handoverUnderWay() != null) {
      return "not served yet";
    }
    return status.state() == ServiceStatus.State.UNKNOWN
        ? "state unknown: " + status.reason()
        : status.describe();
  }

  /** Returns what the group waits for, with a leading semicolon; empty: nothing. */
  private static String describeProgress(
      GroupSpec group, Assignment assignment, ServiceStatus status) {
    String to = assignment.destination();
    String otherHolders = Phrases.joinWithAnd(assignment.otherHolders());
    return switch (assignment.phase()) {
      case Phase.Releasing _ when to == null -> "; it is being stopped on " + otherHolders;
      case Phase.Releasing _ ->
          "; it goes to %s once it has stopped on %s".formatted(to, otherHolders);
      case Phase.Waiting waiting ->
          "; starts on " + assignment.owner() + " after " + waiting.first();
      case Phase.Moving moving when moving.moved() != null ->
          "; it starts once " + otherHolders + " has had time to stop it";
      case Phase.Moving _ -> "; its addresses are moving to " + to;
      case Phase.PartiallyActive _
          when status.isServed()
              && RequiredResources.areStoppedBySpec(group, assignment.inactive()) ->
          "; " + String.join(", ", assignment.inactive()) + " stopped";
      // An adopted group is served already, and one that has only its address will not be.
      case Phase.Starting _
          when !status.isServed()
              && RequiredResources.servesWithout(group, assignment.inactive()) ->
          "; starting on " + assignment.owner();
      case Phase.Starting _, Phase.Stopped _, Phase.Settled _, Phase.PartiallyActive _ -> "";
    };
  }

  /**
   * Says that a hold blocks the group; empty: none does, or a served group is only at the move
   * limit.
   */
  private Optional<String> describeHold(
      GroupSpec group, Assignment assignment, ServiceStatus status) {
    Hold hold = assignment.hold();
    if (hold == null || hold instanceof Hold.MoveLimitReached) {
      return Optional.ofNullable(hold)
          .filter(_ -> !status.isServed())
          .map(h -> h.describe(group.name(), now));
    }
    String to = assignment.destination();
    return Optional.of(
        (to == null ? "it is blocked" : "its move to " + to + " is blocked")
            + (isHoldAlert ? "" : ": " + hold.describe(group.name(), now)));
  }

  private String describeBackups(GroupSpec group) {
    List<String> nodes = takeoverCandidates.apply(group);
    return nodes.isEmpty() ? Takeover.NO_CANDIDATE : Phrases.joinWithAnd(nodes) + " can take over";
  }

  private boolean isBannedByFailures(GroupSpec group, Resource resource, String node) {
    int threshold = group.options(resource.name()).meta().migrationThreshold().value();
    var failures = record.node(node).failures(resource.name());
    return failures.onFail() != null || Meta.isAtThreshold(failures.count(), threshold);
  }

  private Optional<String> describeNodeProblems(NodeSpec node) {
    NodeRecord nodeRecord = record.node(node.name());
    List<String> problems = new ArrayList<>();
    switch (nodeRecord.presence()) {
      case UNREACHABLE -> problems.add("unreachable");
      case SHUT_DOWN -> problems.add("shut down");
      case NEVER_SEEN -> problems.add("never seen");
      case ONLINE -> {}
    }
    if (nodeRecord.standby()) {
      problems.add("on standby until 'handoff online " + node.name() + "'");
    }
    nodeRecord
        .failures()
        .forEach((resource, failures) -> {
          if (failures.count() > 0) {
            problems.add(describeResourceFailures(resource, node.name()));
          }
        });
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }

  private String describeResourceFailures(String resource, String node) {
    ClusterSpec spec = record.spec();
    GroupSpec group = spec.groupOf(resource).orElse(null);
    var failures = record.node(node).failures(resource);
    if (group == null) {
      return resource + " failed";
    }
    int threshold = group.options(resource).meta().migrationThreshold().value();
    String failCountText = FailCounts.describeFailures(failures.count(), threshold);
    ServiceStatus status = statusByGroup.get(group.name());
    // The last node keeps a group whatever has failed there, so "cannot run it" would be false.
    if (status != null && status.isServed() && node.equals(status.node())) {
      return resource + " is running, after " + describePastFailures(failures.count(), threshold);
    }
    boolean isBanned =
        spec.group(group.name())
            .filter(g -> isBannedByFailures(g, requireResource(g, resource), node))
            .isPresent();
    // The node's own words may begin with the same "did not start".
    String detail =
        failures.detail() == null
            ? ""
            : " (" + failures.detail().replace(failCountText + ": ", "") + ")";
    return resource
        + " "
        + failCountText
        + detail
        + (isBanned ? ", so it cannot run " + group.name() : "");
  }

  private static String describePastFailures(int count, int threshold) {
    if (count >= ResourceReport.FATAL) {
      return "a failed start on this node";
    }
    return (count == 1 ? "1 failure" : count + " failures")
        + " on this node"
        + (FailCounts.isFinite(threshold) ? " (the limit is " + threshold + ")" : "");
  }

  private static Resource requireResource(GroupSpec group, String name) {
    return group.resource(name).orElseThrow();
  }

  private boolean isActiveBan(RuntimeConstraint constraint) {
    boolean isBan =
        switch (constraint.kind()) {
          case BAN, START_FAILED -> true;
          case PREFER, MOVE, AWAY, AT_RISK, DRAIN, ADDRESS_REFUSED, OUTSIDE_CHECK_FAILED, PINNED ->
              false;
        };
    return isBan && !constraint.isExpired(now);
  }

  private String describeBan(RuntimeConstraint constraint) {
    String what = constraint.kind() == Kind.BAN ? " is banned from " : " may not start again on ";
    @Nullable Instant until = constraint.until();
    return constraint.group()
        + what
        + constraint.node()
        + (until == null ? "" : " until " + Phrases.formatDateTime(until))
        + "; lifted by: "
        + constraint.undoCommand();
  }
}
