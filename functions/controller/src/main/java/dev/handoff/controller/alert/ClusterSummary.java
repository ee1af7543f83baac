package dev.handoff.controller.alert;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.serving.HandoverStep;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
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

/**
 * Builds the "Now" section of an alert, which shows the state of the groups, their backups and the
 * degraded nodes.
 */
final class ClusterSummary {

  /**
   * The maximum number of lines in the summary. A longer summary is truncated, and refers the
   * reader to {@code handoff status}.
   */
  private static final int MAX_LINES = 12;

  private final ClusterRecord record;
  private final Instant now;
  private final Map<String, ServiceStatus> statusByGroup;
  private final Function<GroupSpec, Takeover> takeoverOf;

  /**
   * Whether the alert itself reports a hold. If so, the summary does not repeat the reason for the
   * hold.
   */
  private final boolean isHoldAlert;

  private ClusterSummary(
      ClusterRecord record,
      Map<String, ServiceStatus> statusByGroup,
      Function<GroupSpec, Takeover> takeoverOf,
      JournalEntry entry) {
    this.statusByGroup = statusByGroup;
    this.takeoverOf = takeoverOf;
    this.record = record;
    this.now = entry.at();
    this.isHoldAlert = entry.details() instanceof ClusterEvent.Held;
  }

  /**
   * Returns the summary, truncated to {@link #MAX_LINES} lines. It covers the alert's group,
   * unhealthy groups, degraded nodes and bans.
   */
  static List<String> summarize(
      ClusterRecord record,
      Map<String, ServiceStatus> statusByGroup,
      Function<GroupSpec, Takeover> takeoverOf,
      JournalEntry entry,
      AlertContent content) {
    if (entry.details() instanceof ClusterEvent.ClusterDestroyed) {
      return List.of();
    }
    List<String> lines =
        new ClusterSummary(record, statusByGroup, takeoverOf, entry).buildSummaryLines(content);
    if (lines.size() <= MAX_LINES) {
      return lines;
    }
    List<String> truncated = new ArrayList<>(lines.subList(0, MAX_LINES - 1));
    truncated.add("and %d more: handoff status".formatted(lines.size() - truncated.size()));
    return List.copyOf(truncated);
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
        // Finding the next attempt runs placement many times, so skip it for a line that is cut.
        Optional.ofNullable(assignment.outage())
            .filter(_ -> rows.size() < MAX_LINES)
            .map(_ -> takeoverOf.apply(group).nextAttempt())
            .ifPresent(attempt -> rows.add(List.of("", attempt.describe())));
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
      return state; // Omit the hold here, because describeHold gives it a separate line.
    }
    // List the backups only for a group that is served and is not moving. During a handover, the
    // backups are irrelevant until the new owner serves.
    boolean showsBackups =
        record.hold() == null
            && status.isServed()
            && assignment.phase().handoverUnderWay() == null
            && !RequiredResources.isPartlyStoppedBySpec(group);
    return state
        + describeProgress(group, assignment, status)
        + (showsBackups ? "; " + describeBackups(group) : "");
  }

  private static String describeState(Assignment assignment, ServiceStatus status) {
    // Omit the reason during a handover, because describeProgress appends the step that the
    // handover is waiting for.
    if (status.outage() == ServiceStatus.Outage.TRANSIENT
        && assignment.phase().handoverUnderWay() != null) {
      return "not served yet";
    }
    return status.state() == ServiceStatus.State.UNKNOWN
        ? "state unknown: " + status.reason()
        : status.describe();
  }

  /**
   * Describes the step that the group is waiting for, or the resources that the spec stops. The
   * text starts with a semicolon, and is empty if there is nothing to add.
   */
  private static String describeProgress(
      GroupSpec group, Assignment assignment, ServiceStatus status) {
    List<String> inactive = assignment.inactive();
    return switch (assignment.phase()) {
      case Phase.PartiallyActive _
          when status.isServed() && RequiredResources.areStoppedBySpec(group, inactive) ->
          "; " + String.join(", ", inactive) + " stopped";
      // Show "starting" only if the start will end an outage. For example, the group may already be
      // served, because Handoff found it running. Or the owner may be allowed to take only the
      // address, without the services.
      case Phase.Starting _
          when status.isServed() || !RequiredResources.servesWithout(group, inactive) ->
          "";
      case Phase _ -> HandoverStep.describe(assignment).map("; "::concat).orElse("");
    };
  }

  /**
   * Describes the hold that blocks a group. Returns empty if the group is not on hold, or if it is
   * served and has only reached the move limit.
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
    List<String> nodes = takeoverOf.apply(group).candidates();
    return nodes.isEmpty() ? Takeover.NO_CANDIDATE : Phrases.joinWithAnd(nodes) + " can take over";
  }

  private Optional<String> describeNodeProblems(NodeSpec node) {
    NodeRecord nodeRecord = record.node(node.name());
    List<String> problems = new ArrayList<>();
    switch (nodeRecord.presence()) {
      case NodeRecord.Presence _
          when record.findPowerOff(node.name()).filter(off -> !off.unconfirmed()).isPresent() ->
          problems.add(node.isPoolMember() ? "terminated by Handoff" : "powered off by Handoff");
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
    GroupSpec group = record.spec().groupsWithResource(resource).stream().findFirst().orElse(null);
    var failures = record.node(node).failures(resource);
    if (group == null) {
      return resource + " failed";
    }
    int threshold = group.options(resource).meta().migrationThreshold().value();
    String failCountText = FailCounts.describeFailures(failures.count(), threshold);
    ServiceStatus status = statusByGroup.get(group.name());
    // Do not report that the node "cannot run" a group that it is serving. If no other node is
    // available, a node can keep a group despite its fail-count.
    if (status != null && status.isServed() && node.equals(status.node())) {
      return resource + " is running, after " + describePastFailures(failures.count(), threshold);
    }
    boolean isBanned = failures.onFail() != null || Meta.isAtThreshold(failures.count(), threshold);
    // Avoid printing the same words twice. The node's error message may repeat failCountText, for
    // example "did not start".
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
