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

  /** Lead time of an operator constraint's expiry warning. Shorter constraints get none. */
  public static final Duration EXPIRY_LEAD_TIME = Duration.ofMinutes(5);

  /** Keeps the record small. The oldest incidents are dropped first. */
  private static final int MAX_INCIDENTS = 100;

  private Incidents() {}

  /** Whether an incident only tracks a warning or an expiry notice, and no failure or move. */
  public static boolean isReminder(Incident incident) {
    return incident.about() instanceof IncidentSubject.Constraint
        || incident.about() instanceof IncidentSubject.Warning;
  }

  /** An entry with its incident, and the updated list of incidents. */
  record Assigned(JournalEntry entry, List<Incident> incidents) {}

  private enum Role {
    BEGINS,
    GOES_ON,
    ENDS
  }

  private record Part(IncidentSubject about, Role role) {}

  /** Returns the subject of a constraint's expiry warning. */
  public static IncidentSubject subjectOf(RuntimeConstraint constraint) {
    return new IncidentSubject.Constraint(
        constraint.group(), constraint.node(), constraint.until());
  }

  /** Whether the record has an incident with this subject, open or ended. */
  public static boolean isKnown(ClusterRecord record, IncidentSubject about) {
    return record.incidents().stream().anyMatch(incident -> incident.about().equals(about));
  }

  static Assigned assign(ClusterRecord record, JournalEntry entry) {
    List<Incident> left = new ArrayList<>();
    for (Incident incident : record.incidents()) {
      if (!incident.isExpired(entry.at()) && exists(record, incident.about())) {
        left.add(incident);
      }
    }
    dropAfterMove(record, entry.details(), left);
    addShortConstraints(record, entry, left);
    restartIfServed(record, entry, left);
    Incident incident =
        part(record, entry.details()).flatMap(part -> take(part, entry, left)).orElse(null);
    while (left.size() > MAX_INCIDENTS) {
      left.removeFirst();
    }
    return new Assigned(entry.withIncident(incident), left);
  }

  /** Returns the entry's incident, updated by the entry; empty: it has none. */
  private static Optional<Incident> take(Part part, JournalEntry entry, List<Incident> all) {
    Incident before = null;
    for (Incident incident : all) {
      before = incident.about().equals(part.about()) ? incident : before;
    }
    if (before != null && before.isOpen()) {
      if (part.role() != Role.ENDS) {
        return Optional.of(before);
      }
      Incident ended = before.withEnd(entry.at());
      all.replaceAll(incident -> incident.about().equals(part.about()) ? ended : incident);
      return Optional.of(ended);
    }
    if (part.role() != Role.BEGINS) {
      return Optional.empty();
    }
    int times = !countsAsFailure(entry.details()) ? 0 : before == null ? 1 : before.times() + 1;
    all.remove(before);
    Incident begun = new Incident(part.about(), entry.id(), entry.at(), times, null);
    all.add(begun);
    return Optional.of(begun);
  }

  private static boolean countsAsFailure(ClusterEvent event) {
    return !(event instanceof ClusterEvent.HandoverBegun begun) || begun.cause().isFailure();
  }

  private static Optional<Part> part(ClusterRecord record, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.HandoverBegun h -> part(new IncidentSubject.Group(h.group()), Role.BEGINS);
      case ClusterEvent.OwnerChanged h -> part(new IncidentSubject.Group(h.group()), Role.ENDS);
      case ClusterEvent.GroupStopped h ->
          part(
              new IncidentSubject.Group(h.group()),
              h.cause().isWantedStop() ? Role.ENDS : Role.BEGINS);
      case ClusterEvent.GroupPartiallyActive h ->
          part(
              new IncidentSubject.Group(h.group()),
              h.cause() instanceof Cause.TargetRoleStopped ? Role.ENDS : Role.BEGINS);
      case ClusterEvent.StartFailed h -> part(new IncidentSubject.Group(h.group()), Role.BEGINS);
      case ClusterEvent.AddressMoveRefused h ->
          part(new IncidentSubject.Group(h.group()), Role.BEGINS);
      case ClusterEvent.DriftFound h -> part(new IncidentSubject.Group(h.group()), Role.BEGINS);
      case ClusterEvent.FallbackBegun h ->
          part(new IncidentSubject.Fallback(h.group()), Role.BEGINS);
      case ClusterEvent.FallbackEnded h -> part(new IncidentSubject.Fallback(h.group()), Role.ENDS);
      case ClusterEvent.Held h -> part(about(h.group()), Role.BEGINS);
      case ClusterEvent.HoldEnded h ->
          part(about(h.group()), isStillDown(record, h.group()) ? Role.GOES_ON : Role.ENDS);
      case ClusterEvent.NodeUnreachable h -> part(new IncidentSubject.Node(h.node()), Role.BEGINS);
      case ClusterEvent.MemberChanged h ->
          h.change() == ClusterEvent.MemberChanged.Change.REMOVED
              ? part(new IncidentSubject.Node(h.node()), Role.ENDS)
              : Optional.empty();
      case ClusterEvent.NodeReturned h -> part(new IncidentSubject.Node(h.node()), Role.ENDS);
      case ClusterEvent.ResourceFailed h ->
          part(
              new IncidentSubject.Resource(h.resource(), h.node()),
              awaitsRecovery(h) ? Role.BEGINS : Role.GOES_ON);
      case ClusterEvent.ResourceRecovered h ->
          part(new IncidentSubject.Resource(h.resource(), h.node()), Role.ENDS);
      case ClusterEvent.ResourceKilled h -> partOfKill(record, h);
      case ClusterEvent.ConstraintExpiring h ->
          part(new IncidentSubject.Constraint(h.group(), h.node(), h.until()), Role.BEGINS);
      case ClusterEvent.WarningRaised h -> part(h.warning().key(), Role.BEGINS);
      case ClusterEvent.WarningCleared h -> part(h.warning().key(), Role.ENDS);
      case ClusterEvent.SpecApplied _,
          ClusterEvent.UnknownEvent _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ClusterDestroyed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _ ->
          Optional.empty();
    };
  }

  private static Optional<Part> part(IncidentSubject about, Role role) {
    return Optional.of(new Part(about, role));
  }

  /** Returns the open restart or handover to which a kill belongs; empty if there is none. */
  private static Optional<Part> partOfKill(ClusterRecord record, ClusterEvent.ResourceKilled kill) {
    return Stream.<IncidentSubject>concat(
            Stream.of(new IncidentSubject.Resource(kill.resource(), kill.node())),
            record.spec().groupsOf(kill.resource()).stream()
                .map(group -> new IncidentSubject.Group(group.name())))
        .filter(about -> record.incident(about).isPresent())
        .findFirst()
        .flatMap(about -> part(about, Role.GOES_ON));
  }

  /** The end of a hold does not end the outage of a group. */
  private static boolean isStillDown(ClusterRecord record, @Nullable String name) {
    return Optional.ofNullable(name)
        .flatMap(record.spec()::group)
        .filter(group ->
            !RequiredResources.areStoppedBySpec(group, record.group(group.name()).inactive()))
        .isPresent();
  }

  private static IncidentSubject about(@Nullable String group) {
    return group == null ? new IncidentSubject.Cluster() : new IncidentSubject.Group(group);
  }

  /**
   * Resets the start time of a group's open incident at a handover, if the group was serving until
   * then. For example, a group at the move limit has an open incident but still serves. If its
   * owner then dies, the failover time must not include the earlier part of the incident.
   */
  private static void restartIfServed(
      ClusterRecord record, JournalEntry entry, List<Incident> left) {
    if (entry.details() instanceof ClusterEvent.HandoverBegun begun
        && !(begun.cause() instanceof Cause.Cancelled)
        && hasServedSoFar(record.group(begun.group()))) {
      left.replaceAll(i ->
          i.isOpen() && i.about().equals(new IncidentSubject.Group(begun.group()))
              ? new Incident(i.about(), i.id(), entry.at(), i.times(), null)
              : i);
    }
  }

  private static boolean hasServedSoFar(Assignment group) {
    Phase.Handover handover = group.phase().handoverUnderWay();
    return group.phase() instanceof Phase.Settled
        || (group.isMovingAhead() && handover != null && !handover.cause().isFailure());
  }

  /**
   * Whether the service is expected to run again on the same node. At its threshold the group
   * moves, which is a separate incident.
   */
  public static boolean awaitsRecovery(ClusterEvent.ResourceFailed failed) {
    boolean leaves = Meta.isAtThreshold(failed.failCount(), failed.threshold());
    boolean fatal = failed.failCount() >= ResourceReport.FATAL;
    return failed.onFail() != null || (!leaves && !fatal);
  }

  /** Drops the incidents of services that were stopped because their group left the node. */
  private static void dropAfterMove(ClusterRecord record, ClusterEvent event, List<Incident> left) {
    switch (event) {
      case ClusterEvent.OwnerChanged h -> dropElsewhere(record, h.group(), h.to(), left);
      case ClusterEvent.GroupPartiallyActive h -> dropElsewhere(record, h.group(), h.node(), left);
      case ClusterEvent.GroupStopped h -> dropElsewhere(record, h.group(), "", left);
      default -> {}
    }
  }

  private static void dropElsewhere(
      ClusterRecord record, String name, String owner, List<Incident> left) {
    record
        .spec()
        .group(name)
        .ifPresent(group ->
            left.removeIf(incident -> isOfServiceElsewhere(record, group, owner, incident)));
  }

  private static boolean isOfServiceElsewhere(
      ClusterRecord record, GroupSpec group, String owner, Incident incident) {
    return incident.isOpen()
        && incident.about() instanceof IncidentSubject.Resource(String resource, String node)
        && group.resource(resource).isPresent()
        && !node.equals(owner)
        && record.node(node).failures(resource).onFail() == null;
  }

  /** A constraint of a few minutes needs no expiry warning: the operator has just set it. */
  private static void addShortConstraints(
      ClusterRecord record, JournalEntry entry, List<Incident> left) {
    String group =
        entry.details() instanceof ClusterEvent.OperatorActed acted
            ? switch (acted.command()) {
              case OperatorCommand.Ban ban -> ban.group();
              case OperatorCommand.Move move -> move.group();
              default -> null;
            }
            : null;
    String known =
        group == null ? null : record.spec().groupOf(group).map(GroupSpec::name).orElse(null);
    for (RuntimeConstraint constraint : record.constraints()) {
      Instant until = constraint.until();
      boolean isShort = until != null && !until.isAfter(entry.at().plus(EXPIRY_LEAD_TIME));
      IncidentSubject about = subjectOf(constraint);
      if (isShort
          && constraint.group().equals(known)
          && left.stream().noneMatch(i -> i.about().equals(about))) {
        left.add(new Incident(about, entry.id(), entry.at(), 1, null));
      }
    }
  }

  /** Whether the subject of an incident still exists in the cluster. */
  private static boolean exists(ClusterRecord record, IncidentSubject about) {
    ClusterSpec spec = record.spec();
    return switch (about) {
      case IncidentSubject.Group(String group) -> spec.group(group).isPresent();
      case IncidentSubject.Fallback(String group) -> spec.group(group).isPresent();
      case IncidentSubject.Node(String node) -> spec.node(node).isPresent();
      case IncidentSubject.Resource(String resource, String node) ->
          spec.groupOf(resource).isPresent() && spec.node(node).isPresent();
      case IncidentSubject.Constraint _ ->
          record.constraints().stream().map(Incidents::subjectOf).anyMatch(about::equals);
      case IncidentSubject.Cluster _, IncidentSubject.Warning _ -> true;
      // No event of this version can end such an incident, so it would stay open forever.
      case IncidentSubject.Unknown _ -> false;
    };
  }
}
