package dev.handoff.controller.alert;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Page;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.warning.Flapping;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.WarningKind;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts a journal entry to an alert; most entries need none. Whether there is an alert, its
 * attributes and its JSON depend only on the entry, with one exception: the subject, like the text,
 * says what clients get at the time of sending.
 */
public final class Alerts {

  private Alerts() {}

  /**
   * Returns the alert for an entry; empty if it needs none.
   *
   * @param record the record at the time of sending
   * @param statusByGroup whether each group is served then, by name
   * @param takeoverCandidates the nodes that can take over a group then
   */
  public static Optional<Alert> of(
      JournalEntry entry,
      ClusterRecord record,
      Map<String, ServiceStatus> statusByGroup,
      Function<GroupSpec, List<String>> takeoverCandidates) {
    AlertContent content = buildAlertContent(entry);
    if (content == null) {
      return Optional.empty();
    }
    // A page that is closed without a recovery must not read like an all-clear.
    if (entry.details() instanceof ClusterEvent.WarningCleared end && end.closedBecause() != null) {
      return Optional.of(buildAlert(entry, record, content, null, List.of()));
    }
    Clients clients =
        Clients.worstOfGroups(
                record,
                affectedGroups(record, entry, content),
                statusByGroup,
                isRecoveryStuck(entry, content))
            .orElse(null);
    List<String> currentState =
        ClusterSummary.summarize(record, statusByGroup, takeoverCandidates, entry, content);
    return Optional.of(buildAlert(entry, record, content, clients, currentState));
  }

  /**
   * Returns the alert for an entry of the past, without what clients got, which is not recorded.
   */
  public static Optional<Alert> forPastEntry(JournalEntry entry, ClusterRecord record) {
    return Optional.ofNullable(buildAlertContent(entry))
        .map(content -> buildAlert(entry, record, content, null, List.of()));
  }

  private static Alert buildAlert(
      JournalEntry entry,
      ClusterRecord record,
      AlertContent content,
      @Nullable Clients clients,
      List<String> currentState) {
    boolean outdated = clients != null && hasIncidentEndedSince(entry, record);
    SubjectLine subject = buildSubjectLine(entry, record, content, clients, outdated);
    String opening =
        clients == null
            ? ""
            : clients.sentence()
                + (outdated ? " What this alert reports is over already." : "")
                + describeOpenPage(record, content);
    return new Alert(
        entry.id(),
        entry.cluster(),
        subject.formatToFit(),
        AlertText.formatBody(
            content,
            entry,
            subject.formatInFull(),
            opening,
            currentState,
            describeKillsDuringIncident(entry, record, content),
            record),
        Json.write(buildJsonMessage(entry, content, subject.formatToFit())),
        buildMessageAttributes(entry, content));
  }

  /** Returns a sentence that keeps other news of a paged group from reading like its all-clear. */
  private static String describeOpenPage(ClusterRecord record, AlertContent content) {
    String group = content.group();
    return group != null
            && content.severity() != Severity.CRITICAL
            && Page.find(record, WarningKind.GROUP_DOWN, group).isPresent()
        ? " The critical alert group-down is still open."
        : "";
  }

  /** Describes the kills of the alert's services since its incident began, one per line. */
  private static List<String> describeKillsDuringIncident(
      JournalEntry entry, ClusterRecord record, AlertContent content) {
    Incident incident = entry.incident();
    // The mail that ends a failover reports its kills, so the one that announces it does not.
    if (incident == null || entry.details() instanceof ClusterEvent.HandoverBegun) {
      return List.of();
    }
    List<GroupSpec> groups = affectedGroups(record, entry, content);
    List<String> lines = new ArrayList<>();
    record
        .nodes()
        .forEach((name, node) ->
            node.kills().stream()
                .filter(
                    kill -> !kill.at().isBefore(incident.since()) && !kill.at().isAfter(entry.at()))
                .map(NodeRecord.Kill::report)
                .filter(
                    kill -> groups.stream().anyMatch(g -> g.resource(kill.resource()).isPresent()))
                .forEach(
                    kill -> lines.add(kill.resource() + " on " + name + ": " + kill.reason())));
    return lines;
  }

  /** Returns the groups whose clients an alert is about. */
  private static List<GroupSpec> affectedGroups(
      ClusterRecord record, JournalEntry entry, AlertContent content) {
    String groupOrResource =
        switch (entry.details()) {
          case ClusterEvent.ResourceFailed failed -> failed.resource();
          case ClusterEvent.ResourceRecovered recovered -> recovered.resource();
          case ClusterEvent.ResourceKilled killed -> killed.resource();
          default -> content.group();
        };
    if (entry.details() instanceof ClusterEvent.ClusterDestroyed) {
      return List.of();
    }
    return groupOrResource == null
        ? record.spec().groups()
        : record.spec().groupsOf(groupOrResource);
  }

  /**
   * Returns whether a mail calls an outage "down" instead of "failing over". An outage that has met
   * an obstacle, or has lasted until a page, is not called a failover.
   */
  private static boolean isRecoveryStuck(JournalEntry entry, AlertContent content) {
    return content.severity() == Severity.CRITICAL
        || entry.details() instanceof ClusterEvent.AddressMoveRefused
        || entry.details() instanceof ClusterEvent.GroupStopped
        || entry.details() instanceof ClusterEvent.GroupPartiallyActive;
  }

  /** Whether the entry's incident has ended before its alert is sent, as after a topic's outage. */
  private static boolean hasIncidentEndedSince(JournalEntry entry, ClusterRecord record) {
    Incident incident = entry.incident();
    return incident != null
        && incident.isOpen()
        && record.incidents().stream().anyMatch(i -> i.id().equals(incident.id()) && !i.isOpen());
  }

  private static SubjectLine buildSubjectLine(
      JournalEntry entry,
      ClusterRecord record,
      AlertContent content,
      @Nullable Clients clients,
      boolean outdated) {
    String group = content.group();
    List<String> contentAddresses = content.addresses();
    if (contentAddresses != null && !outdated) {
      List<String> addresses =
          contentAddresses.isEmpty()
              ? affectedGroups(record, entry, content).stream()
                  .flatMap(g -> Clients.addressNames(record, g).stream())
                  .toList()
              : contentAddresses;
      return new SubjectLine(entry.cluster(), group, addresses, content.subjects());
    }
    if (clients == null) {
      return new SubjectLine(entry.cluster(), group, List.of(), content.subjects());
    }
    boolean served = clients.state() == Clients.State.SERVED;
    String statePrefix =
        clients.state().phrase()
            + (outdated
                ? "; earlier: "
                : served && content.severity() != Severity.INFO ? ", but " : "; ");
    List<String> wordings =
        content.subjects().stream()
            .map(what ->
                statePrefix
                    + (contentAddresses == null ? what : what.replaceFirst("^is ", "it was ")))
            .toList();
    return new SubjectLine(entry.cluster(), group, clients.addresses(), wordings);
  }

  /** Returns the result of a handover in the words of its mail's subject, without the cause. */
  public static String describeResult(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    return changed.group() + " " + GroupAlerts.describeResult(entry, changed);
  }

  /** Whether an entry needs an alert. */
  public static boolean needsAlert(JournalEntry entry) {
    return buildAlertContent(entry) != null;
  }

  /** Whether an entry resolves its incident. */
  public static boolean resolvesIncident(JournalEntry entry) {
    return entry.incident() != null && !entry.incident().isOpen();
  }

  /**
   * Whether an entry reports a beginning whose resolution is in the same outbox. Then only the
   * resolution is alerted, which reports the beginning too.
   */
  public static boolean isSuperseded(JournalEntry entry, List<JournalEntry> outbox) {
    Incident incident = entry.incident();
    boolean isStartEvent =
        entry.details() instanceof ClusterEvent.HandoverBegun
            || entry.details() instanceof ClusterEvent.DriftFound;
    return isStartEvent
        && incident != null
        && outbox.stream()
            .anyMatch(later ->
                resolvesIncident(later)
                    && Objects.requireNonNull(later.incident()).id().equals(incident.id())
                    && needsAlert(later));
  }

  /**
   * The machine-readable alert: the fields of the journal entry, and those of its alert.
   *
   * @param resolves whether the incident is over
   * @param manual the page and the entry that explain it
   */
  private record Message(
      String id,
      String cluster,
      long number,
      Instant at,
      String subject,
      Severity severity,
      boolean resolves,
      String manual,
      @Nullable Incident incident,
      ClusterEvent details) {}

  private static Message buildJsonMessage(
      JournalEntry entry, AlertContent content, String subject) {
    return new Message(
        entry.id(),
        entry.cluster(),
        entry.number(),
        entry.at(),
        subject,
        content.severity(),
        resolvesIncident(entry),
        PagedEntry.manualCommandFor(entry.details()),
        entry.incident(),
        entry.details());
  }

  private static Map<String, String> buildMessageAttributes(
      JournalEntry entry, AlertContent content) {
    Map<String, String> attributes = new TreeMap<>();
    attributes.put("cluster", entry.cluster());
    attributes.put("event", Kebab.of(entry.details().getClass()));
    attributes.put("severity", Kebab.of(content.severity()));
    attributes.put("resolves", Boolean.toString(resolvesIncident(entry)));
    if (entry.incident() != null) {
      attributes.put("incident", entry.incident().id());
    }
    if (content.group() != null) {
      attributes.put("group", content.group());
    }
    if (content.node() != null) {
      attributes.put("node", content.node());
    }
    return attributes;
  }

  private static @Nullable AlertContent buildAlertContent(JournalEntry entry) {
    if (Flapping.suppressesAlert(entry)) {
      return null;
    }
    return switch (entry.details()) {
      case ClusterEvent.HandoverBegun event -> GroupAlerts.forHandoverBegun(event);
      case ClusterEvent.OwnerChanged event -> GroupAlerts.forOwnerChanged(entry, event);
      case ClusterEvent.GroupStopped event -> GroupAlerts.forGroupStopped(event);
      case ClusterEvent.GroupPartiallyActive event -> GroupAlerts.forGroupPartiallyActive(event);
      case ClusterEvent.FallbackBegun event -> FallbackAlerts.forFallbackBegun(entry, event);
      case ClusterEvent.FallbackEnded event -> FallbackAlerts.forFallbackEnded(entry, event);
      case ClusterEvent.StartFailed event -> FailureAlerts.forStartFailed(event);
      case ClusterEvent.AddressMoveRefused event -> FailureAlerts.forAddressMoveRefused(event);
      case ClusterEvent.DriftFound event -> FailureAlerts.forDriftFound(event);
      case ClusterEvent.ResourceFailed event -> FailureAlerts.forResourceFailed(event);
      case ClusterEvent.ResourceRecovered event -> FailureAlerts.forResourceRecovered(event);
      case ClusterEvent.ResourceKilled event -> FailureAlerts.forResourceKilled(entry, event);
      case ClusterEvent.MemberChanged event -> PoolAlerts.forMemberChanged(entry, event);
      case ClusterEvent.NodeUnreachable event -> ClusterAlerts.forNodeUnreachable(entry, event);
      case ClusterEvent.NodeReturned event -> ClusterAlerts.forNodeReturned(entry, event);
      // The warning of the same name reports this hold, and stays open if the hold comes and goes.
      case ClusterEvent.Held(_, Hold.AllUnreachable _),
          ClusterEvent.HoldEnded(_, Hold.AllUnreachable _) ->
          null;
      case ClusterEvent.Held event -> ClusterAlerts.forHoldStarted(event);
      case ClusterEvent.HoldEnded event -> ClusterAlerts.forHoldEnded(entry, event);
      case ClusterEvent.ConstraintExpiring event ->
          ClusterAlerts.forConstraintExpiring(entry, event);
      case ClusterEvent.ClusterDestroyed event -> ClusterAlerts.forClusterDestroyed(event);
      case ClusterEvent.WarningRaised event -> WarningAlerts.forWarningRaised(event);
      case ClusterEvent.UnknownEvent event -> ClusterAlerts.forUnknownEvent(event);
      case ClusterEvent.WarningCleared event -> WarningAlerts.forWarningCleared(event);
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _ ->
          null;
    };
  }
}
