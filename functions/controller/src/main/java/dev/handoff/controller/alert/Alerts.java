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
   * @param service whether each group is served then, by name
   * @param candidates the nodes that can take over a group then
   */
  public static Optional<Alert> of(
      JournalEntry entry,
      ClusterRecord record,
      Map<String, ServiceStatus> service,
      Function<GroupSpec, List<String>> candidates) {
    AlertContent content = content(entry);
    if (content == null) {
      return Optional.empty();
    }
    // A page that is closed without a recovery must not read like an all-clear.
    if (entry.details() instanceof ClusterEvent.WarningCleared end && end.closedBecause() != null) {
      return Optional.of(alert(entry, record, content, null, List.of()));
    }
    Clients clients =
        Clients.of(record, groups(record, entry, content), service, isStuck(entry, content))
            .orElse(null);
    List<String> now = ClusterSummary.lines(record, service, candidates, entry, content);
    return Optional.of(alert(entry, record, content, clients, now));
  }

  /**
   * Returns the alert for an entry of the past, without what clients got, which is not recorded.
   */
  public static Optional<Alert> past(JournalEntry entry, ClusterRecord record) {
    return Optional.ofNullable(content(entry))
        .map(content -> alert(entry, record, content, null, List.of()));
  }

  private static Alert alert(
      JournalEntry entry,
      ClusterRecord record,
      AlertContent content,
      @Nullable Clients clients,
      List<String> now) {
    boolean outdated = clients != null && isOver(entry, record);
    SubjectLine subject = subject(entry, record, content, clients, outdated);
    String opening =
        clients == null
            ? ""
            : clients.sentence()
                + (outdated ? " What this alert reports is over already." : "")
                + describeOpenPage(record, content);
    return new Alert(
        entry.id(),
        entry.cluster(),
        subject.fitted(),
        AlertText.of(
            content,
            entry,
            subject.whole(),
            opening,
            now,
            killsDuringIncident(entry, record, content),
            record),
        Json.write(message(entry, content, subject.fitted())),
        attributes(entry, content));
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
  private static List<String> killsDuringIncident(
      JournalEntry entry, ClusterRecord record, AlertContent content) {
    Incident incident = entry.incident();
    // The mail that ends a failover reports its kills, so the one that announces it does not.
    if (incident == null || entry.details() instanceof ClusterEvent.HandoverBegun) {
      return List.of();
    }
    List<GroupSpec> groups = groups(record, entry, content);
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
  private static List<GroupSpec> groups(
      ClusterRecord record, JournalEntry entry, AlertContent content) {
    String name =
        switch (entry.details()) {
          case ClusterEvent.ResourceFailed failed -> failed.resource();
          case ClusterEvent.ResourceRecovered recovered -> recovered.resource();
          case ClusterEvent.ResourceKilled killed -> killed.resource();
          default -> content.group();
        };
    if (entry.details() instanceof ClusterEvent.ClusterDestroyed) {
      return List.of();
    }
    return name == null ? record.spec().groups() : record.spec().groupsOf(name);
  }

  /**
   * Returns whether a mail calls an outage "down" instead of "failing over". An outage that has met
   * an obstacle, or has lasted until a page, is not called a failover.
   */
  private static boolean isStuck(JournalEntry entry, AlertContent content) {
    return content.severity() == Severity.CRITICAL
        || entry.details() instanceof ClusterEvent.AddressMoveRefused
        || entry.details() instanceof ClusterEvent.GroupStopped
        || entry.details() instanceof ClusterEvent.GroupPartiallyActive;
  }

  /** Whether the entry's incident has ended before its alert is sent, as after a topic's outage. */
  private static boolean isOver(JournalEntry entry, ClusterRecord record) {
    Incident then = entry.incident();
    return then != null
        && then.isOpen()
        && record.incidents().stream().anyMatch(i -> i.id().equals(then.id()) && !i.isOpen());
  }

  private static SubjectLine subject(
      JournalEntry entry,
      ClusterRecord record,
      AlertContent content,
      @Nullable Clients clients,
      boolean outdated) {
    String group = content.group();
    List<String> own = content.addresses();
    if (own != null && !outdated) {
      List<String> addresses =
          own.isEmpty()
              ? groups(record, entry, content).stream()
                  .flatMap(g -> Clients.addresses(record, g).stream())
                  .toList()
              : own;
      return new SubjectLine(entry.cluster(), group, addresses, content.subjects());
    }
    if (clients == null) {
      return new SubjectLine(entry.cluster(), group, List.of(), content.subjects());
    }
    boolean served = clients.state() == Clients.State.SERVED;
    String start =
        clients.state().phrase()
            + (outdated
                ? "; earlier: "
                : served && content.severity() != Severity.INFO ? ", but " : "; ");
    List<String> wordings =
        content.subjects().stream()
            .map(what -> start + (own == null ? what : what.replaceFirst("^is ", "it was ")))
            .toList();
    return new SubjectLine(entry.cluster(), group, clients.addresses(), wordings);
  }

  /** Returns the result of a handover in the words of its mail's subject, without the cause. */
  public static String describeResult(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
    return changed.group() + " " + GroupAlerts.describeResult(entry, changed);
  }

  /** Whether an entry needs an alert. */
  public static boolean needsAlert(JournalEntry entry) {
    return content(entry) != null;
  }

  /** Whether an entry resolves its incident. */
  public static boolean resolves(JournalEntry entry) {
    return entry.incident() != null && !entry.incident().isOpen();
  }

  /**
   * Whether an entry reports a beginning whose resolution is in the same outbox. Then only the
   * resolution is alerted, which reports the beginning too.
   */
  public static boolean isSuperseded(JournalEntry entry, List<JournalEntry> outbox) {
    Incident begun = entry.incident();
    boolean onlyBegins =
        entry.details() instanceof ClusterEvent.HandoverBegun
            || entry.details() instanceof ClusterEvent.DriftFound;
    return onlyBegins
        && begun != null
        && outbox.stream()
            .anyMatch(later ->
                resolves(later)
                    && Objects.requireNonNull(later.incident()).id().equals(begun.id())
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

  private static Message message(JournalEntry entry, AlertContent content, String subject) {
    return new Message(
        entry.id(),
        entry.cluster(),
        entry.number(),
        entry.at(),
        subject,
        content.severity(),
        resolves(entry),
        PagedEntry.command(entry.details()),
        entry.incident(),
        entry.details());
  }

  private static Map<String, String> attributes(JournalEntry entry, AlertContent content) {
    Map<String, String> attributes = new TreeMap<>();
    attributes.put("cluster", entry.cluster());
    attributes.put("event", Kebab.of(entry.details().getClass()));
    attributes.put("severity", Kebab.of(content.severity()));
    attributes.put("resolves", Boolean.toString(resolves(entry)));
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

  private static @Nullable AlertContent content(JournalEntry entry) {
    if (Flapping.covers(entry)) {
      return null;
    }
    return switch (entry.details()) {
      case ClusterEvent.HandoverBegun h -> GroupAlerts.begun(h);
      case ClusterEvent.OwnerChanged h -> GroupAlerts.moved(entry, h);
      case ClusterEvent.GroupStopped h -> GroupAlerts.stopped(h);
      case ClusterEvent.GroupPartiallyActive h -> GroupAlerts.incomplete(h);
      case ClusterEvent.FallbackBegun h -> FallbackAlerts.begun(entry, h);
      case ClusterEvent.FallbackEnded h -> FallbackAlerts.ended(entry, h);
      case ClusterEvent.StartFailed h -> FailureAlerts.startFailed(h);
      case ClusterEvent.AddressMoveRefused h -> FailureAlerts.stuck(h);
      case ClusterEvent.DriftFound h -> FailureAlerts.drifted(h);
      case ClusterEvent.ResourceFailed h -> FailureAlerts.failed(h);
      case ClusterEvent.ResourceRecovered h -> FailureAlerts.recovered(h);
      case ClusterEvent.ResourceKilled h -> FailureAlerts.killed(entry, h);
      case ClusterEvent.MemberChanged h -> PoolAlerts.of(entry, h);
      case ClusterEvent.NodeUnreachable h -> ClusterAlerts.unreachable(entry, h);
      case ClusterEvent.NodeReturned h -> ClusterAlerts.returned(entry, h);
      // The warning of the same name reports this hold, and stays open if the hold comes and goes.
      case ClusterEvent.Held(_, Hold.AllUnreachable _),
          ClusterEvent.HoldEnded(_, Hold.AllUnreachable _) ->
          null;
      case ClusterEvent.Held h -> ClusterAlerts.held(h);
      case ClusterEvent.HoldEnded h -> ClusterAlerts.holdEnded(entry, h);
      case ClusterEvent.ConstraintExpiring h -> ClusterAlerts.expires(entry, h);
      case ClusterEvent.ClusterDestroyed h -> ClusterAlerts.destroyed(h);
      case ClusterEvent.WarningRaised h -> WarningAlerts.raised(h);
      case ClusterEvent.UnknownEvent h -> ClusterAlerts.unknown(h);
      case ClusterEvent.WarningCleared h -> WarningAlerts.cleared(h);
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _ ->
          null;
    };
  }
}
