package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups related events into incidents, such as a failover from start to finish, or a node's outage
 * until it returns. {@link ClusterRecord} calls this class when an event is added. Incidents are
 * stored in the record, so one evaluation can resolve an incident that another opened.
 */
public final class Incidents {

  /**
   * How long before a manual move or ban expires the operator is warned. A constraint with a
   * shorter lifetime gets no warning.
   */
  public static final Duration EXPIRY_LEAD_TIME = Duration.ofMinutes(5);

  /**
   * The maximum number of stored incidents, which keeps the record small. The oldest incidents are
   * dropped first.
   */
  private static final int MAX_INCIDENTS = 100;

  private Incidents() {}

  /**
   * Returns whether an incident only tracks a warning or the expiry of a constraint, rather than a
   * failure or a move.
   */
  public static boolean isWarningOrExpiryNotice(Incident incident) {
    return incident.about() instanceof IncidentSubject.Constraint
        || incident.about() instanceof IncidentSubject.Warning;
  }

  /** A journal entry with its incident, and the updated list of incidents. */
  record Assigned(JournalEntry entry, List<Incident> incidents) {}

  private enum Action {
    OPEN,
    CONTINUE,
    CLOSE
  }

  /** The effect of an event on the incident with this subject. */
  private record IncidentUpdate(IncidentSubject subject, Action action) {}

  /** Returns the incident subject that identifies the expiry warning of a constraint. */
  public static IncidentSubject subjectOf(RuntimeConstraint constraint) {
    return new IncidentSubject.Constraint(
        constraint.group(), constraint.node(), constraint.until());
  }

  /** Returns whether the record has an incident with this subject, open or ended. */
  public static boolean hasIncidentAbout(ClusterRecord record, IncidentSubject subject) {
    return record.incidents().stream().anyMatch(incident -> incident.about().equals(subject));
  }

  static Assigned assignToIncident(ClusterRecord record, JournalEntry entry) {
    List<Incident> incidents = new ArrayList<>();
    for (Incident incident : record.incidents()) {
      if (!incident.isExpired(entry.at()) && subjectStillExists(record, incident.about())) {
        incidents.add(incident);
      }
    }
    dropServiceIncidentsAfterMove(record, entry.details(), incidents);
    suppressShortExpiryWarnings(record, entry, incidents);
    resetIncidentStartIfServing(record, entry, incidents);
    Incident incident =
        incidentUpdateForEvent(record, entry.details())
            .flatMap(update -> applyIncidentUpdate(update, entry, incidents))
            .orElse(null);
    while (incidents.size() > MAX_INCIDENTS) {
      incidents.removeFirst();
    }
    return new Assigned(entry.withIncident(incident), incidents);
  }

  /**
   * Opens, continues or closes an incident in the list, and returns that incident. Returns empty if
   * there is no open incident to continue or close.
   */
  private static Optional<Incident> applyIncidentUpdate(
      IncidentUpdate update, JournalEntry entry, List<Incident> incidents) {
    Incident existing = null;
    for (Incident incident : incidents) {
      existing = incident.about().equals(update.subject()) ? incident : existing;
    }
    if (existing != null && existing.isOpen()) {
      if (update.action() != Action.CLOSE) {
        return Optional.of(existing);
      }
      Incident ended = existing.withEnd(entry.at());
      incidents.replaceAll(
          incident -> incident.about().equals(update.subject()) ? ended : incident);
      return Optional.of(ended);
    }
    if (update.action() != Action.OPEN) {
      return Optional.empty();
    }
    int failureCount =
        !countsAsFailure(entry.details()) ? 0 : existing == null ? 1 : existing.times() + 1;
    incidents.remove(existing);
    Instant since =
        entry.details() instanceof ClusterEvent.NodeUnreachable lost
            ? entry.at().minus(lost.unreachableFor())
            : entry.at();
    Incident opened = new Incident(update.subject(), entry.id(), since, failureCount, null);
    incidents.add(opened);
    return Optional.of(opened);
  }

  private static boolean countsAsFailure(ClusterEvent event) {
    return !(event instanceof ClusterEvent.HandoverBegun begun) || begun.cause().isFailure();
  }

  private static Optional<IncidentUpdate> incidentUpdateForEvent(
      ClusterRecord record, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.HandoverBegun h ->
          createIncidentUpdate(new IncidentSubject.Group(h.group()), Action.OPEN);
      case ClusterEvent.OwnerChanged h ->
          createIncidentUpdate(new IncidentSubject.Group(h.group()), Action.CLOSE);
      case ClusterEvent.GroupStopped h ->
          createIncidentUpdate(
              new IncidentSubject.Group(h.group()),
              h.cause().isRequestedStop() ? Action.CLOSE : Action.OPEN);
      case ClusterEvent.GroupPartiallyActive h ->
          createIncidentUpdate(
              new IncidentSubject.Group(h.group()),
              h.cause() instanceof Cause.TargetRoleStopped || h.onlyOptional()
                  ? Action.CLOSE
                  : Action.OPEN);
      case ClusterEvent.StartFailed h ->
          createIncidentUpdate(new IncidentSubject.Group(h.group()), Action.OPEN);
      case ClusterEvent.AddressMoveRefused h ->
          createIncidentUpdate(new IncidentSubject.Group(h.group()), Action.OPEN);
      case ClusterEvent.DriftFound h ->
          createIncidentUpdate(new IncidentSubject.Group(h.group()), Action.OPEN);
      case ClusterEvent.FallbackBegun h ->
          createIncidentUpdate(new IncidentSubject.Fallback(h.group()), Action.OPEN);
      case ClusterEvent.FallbackEnded h ->
          createIncidentUpdate(new IncidentSubject.Fallback(h.group()), Action.CLOSE);
      case ClusterEvent.Held h ->
          createIncidentUpdate(groupOrClusterSubject(h.group()), Action.OPEN);
      case ClusterEvent.HoldEnded h ->
          createIncidentUpdate(
              groupOrClusterSubject(h.group()),
              isGroupStillDown(record, h.group()) ? Action.CONTINUE : Action.CLOSE);
      case ClusterEvent.NodeUnreachable h ->
          createIncidentUpdate(new IncidentSubject.Node(h.node()), Action.OPEN);
      case ClusterEvent.NodePoweredOff h ->
          createIncidentUpdate(
              new IncidentSubject.Node(h.node()), h.unconfirmed() ? Action.CONTINUE : Action.OPEN);
      case ClusterEvent.MemberChanged h ->
          h.change() == ClusterEvent.MemberChanged.Change.REMOVED
              ? createIncidentUpdate(new IncidentSubject.Node(h.node()), Action.CLOSE)
              : Optional.empty();
      case ClusterEvent.NodeReturned h ->
          createIncidentUpdate(new IncidentSubject.Node(h.node()), Action.CLOSE);
      case ClusterEvent.ResourceFailed h ->
          createIncidentUpdate(
              new IncidentSubject.Resource(h.resource(), h.node()),
              awaitsRecovery(h) ? Action.OPEN : Action.CONTINUE);
      case ClusterEvent.ResourceRecovered h ->
          createIncidentUpdate(new IncidentSubject.Resource(h.resource(), h.node()), Action.CLOSE);
      case ClusterEvent.ResourceKilled h -> incidentUpdateForKill(record, h);
      case ClusterEvent.ConstraintExpiring h ->
          createIncidentUpdate(
              new IncidentSubject.Constraint(h.group(), h.node(), h.until()), Action.OPEN);
      case ClusterEvent.WarningRaised h -> createIncidentUpdate(h.warning().key(), Action.OPEN);
      case ClusterEvent.WarningCleared h -> createIncidentUpdate(h.warning().key(), Action.CLOSE);
      case ClusterEvent.SpecApplied _,
          ClusterEvent.UnknownEvent _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ClusterDestroyed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.RetryBegun _,
          ClusterEvent.OutageEnded _,
          ClusterEvent.UnknownTimeEnded _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _ ->
          Optional.empty();
    };
  }

  private static Optional<IncidentUpdate> createIncidentUpdate(
      IncidentSubject subject, Action action) {
    return Optional.of(new IncidentUpdate(subject, action));
  }

  /**
   * Returns an update that adds the kill of a service to the open incident of its restart or its
   * group's handover, or empty if neither incident is open.
   */
  private static Optional<IncidentUpdate> incidentUpdateForKill(
      ClusterRecord record, ClusterEvent.ResourceKilled kill) {
    return Stream.<IncidentSubject>concat(
            Stream.of(new IncidentSubject.Resource(kill.resource(), kill.node())),
            record.spec().groupsWithResource(kill.resource()).stream()
                .map(group -> new IncidentSubject.Group(group.name())))
        .filter(subject -> record.findOpenIncident(subject).isPresent())
        .findFirst()
        .flatMap(subject -> createIncidentUpdate(subject, Action.CONTINUE));
  }

  /**
   * Returns whether a group has inactive resources that the spec wants to run. The group's incident
   * then stays open when a hold ends, because the outage continues.
   */
  private static boolean isGroupStillDown(ClusterRecord record, @Nullable String groupName) {
    return Optional.ofNullable(groupName)
        .flatMap(record.spec()::group)
        .filter(group ->
            !RequiredResources.areStoppedBySpec(group, record.group(group.name()).inactive()))
        .isPresent();
  }

  private static IncidentSubject groupOrClusterSubject(@Nullable String group) {
    return group == null ? new IncidentSubject.Cluster() : new IncidentSubject.Group(group);
  }

  /**
   * Resets the start time of a group's open incident at a handover, if the group was serving until
   * then. For example, a group at the move limit has an open incident but still serves. If its
   * owner then dies, the failover time must not include the earlier part of the incident.
   */
  private static void resetIncidentStartIfServing(
      ClusterRecord record, JournalEntry entry, List<Incident> incidents) {
    if (entry.details() instanceof ClusterEvent.HandoverBegun begun
        && !(begun.cause() instanceof Cause.Cancelled)
        && wasServingUntilNow(record, begun.group())) {
      incidents.replaceAll(i ->
          i.isOpen() && i.about().equals(new IncidentSubject.Group(begun.group()))
              ? new Incident(i.about(), i.id(), entry.at(), i.times(), null)
              : i);
    }
  }

  private static boolean wasServingUntilNow(ClusterRecord record, String name) {
    Assignment group = record.group(name);
    Phase.Handover handover = group.phase().handoverUnderWay();
    return record.spec().group(name).filter(group::isSettled).isPresent()
        || (group.areAddressesMovingAhead() && handover != null && !handover.cause().isFailure());
  }

  /**
   * Returns whether a failed service is expected to run again on the same node. The result is false
   * after a fatal failure or at the {@code migration-threshold}, because the group then moves,
   * which is a separate incident. If the failure has an {@code on-fail} action, the result is
   * always true.
   */
  public static boolean awaitsRecovery(ClusterEvent.ResourceFailed failed) {
    boolean isAtThreshold = Meta.isAtThreshold(failed.failCount(), failed.threshold());
    boolean fatal = failed.failCount() >= ResourceReport.FATAL;
    return failed.onFail() != null || (!isAtThreshold && !fatal);
  }

  /** Drops the incidents of services that were stopped because their group left the node. */
  private static void dropServiceIncidentsAfterMove(
      ClusterRecord record, ClusterEvent event, List<Incident> incidents) {
    switch (event) {
      case ClusterEvent.OwnerChanged h ->
          dropIncidentsOnNonOwners(record, h.group(), h.to(), incidents);
      case ClusterEvent.GroupPartiallyActive h ->
          dropIncidentsOnNonOwners(record, h.group(), h.node(), incidents);
      case ClusterEvent.GroupStopped h ->
          dropIncidentsOnNonOwners(record, h.group(), "", incidents);
      default -> {}
    }
  }

  private static void dropIncidentsOnNonOwners(
      ClusterRecord record, String groupName, String owner, List<Incident> incidents) {
    record
        .spec()
        .group(groupName)
        .ifPresent(group ->
            incidents.removeIf(
                incident -> isServiceIncidentOnNonOwner(record, group, owner, incident)));
  }

  private static boolean isServiceIncidentOnNonOwner(
      ClusterRecord record, GroupSpec group, String owner, Incident incident) {
    return incident.isOpen()
        && incident.about() instanceof IncidentSubject.Resource(String resource, String node)
        && group.resource(resource).isPresent()
        && !node.equals(owner)
        && record.node(node).failures(resource).onFail() == null;
  }

  /**
   * Suppresses the expiry warning of a manual move or ban that lasts only a few minutes, because
   * the operator has just set it. Adding the warning's incident in advance makes the warning count
   * as already sent.
   */
  private static void suppressShortExpiryWarnings(
      ClusterRecord record, JournalEntry entry, List<Incident> incidents) {
    String group =
        entry.details() instanceof ClusterEvent.OperatorActed acted
            ? switch (acted.command()) {
              case OperatorCommand.Ban ban -> ban.group();
              case OperatorCommand.Move move -> move.group();
              default -> null;
            }
            : null;
    String resolvedGroup =
        group == null ? null : record.spec().groupOf(group).map(GroupSpec::name).orElse(null);
    for (RuntimeConstraint constraint : record.constraints()) {
      Instant until = constraint.until();
      boolean isShort = until != null && !until.isAfter(entry.at().plus(EXPIRY_LEAD_TIME));
      IncidentSubject subject = subjectOf(constraint);
      if (isShort
          && constraint.group().equals(resolvedGroup)
          && incidents.stream().noneMatch(i -> i.about().equals(subject))) {
        incidents.add(new Incident(subject, entry.id(), entry.at(), 1, null));
      }
    }
  }

  /** Returns whether the subject of an incident still exists in the cluster. */
  private static boolean subjectStillExists(ClusterRecord record, IncidentSubject subject) {
    ClusterSpec spec = record.spec();
    return switch (subject) {
      case IncidentSubject.Group(String group) -> spec.group(group).isPresent();
      case IncidentSubject.Fallback(String group) -> spec.group(group).isPresent();
      case IncidentSubject.Node(String node) -> spec.node(node).isPresent();
      case IncidentSubject.Resource(String resource, String node) ->
          spec.hasResource(resource) && spec.node(node).isPresent();
      case IncidentSubject.Constraint _ ->
          record.constraints().stream().map(Incidents::subjectOf).anyMatch(subject::equals);
      case IncidentSubject.Cluster _, IncidentSubject.Warning _ -> true;
      // Drop an incident whose subject this version of Handoff does not know. No event could close
      // the incident, so it would stay open forever.
      case IncidentSubject.Unknown _ -> false;
    };
  }
}
