package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Resource;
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

  /** The subject of an incident about the whole cluster. */
  public static final String CLUSTER = "cluster";

  private static final String CONSTRAINT = "constraint";
  private static final String WARNING = "warning";

  private Incidents() {}

  /** Whether an incident only tracks a warning or an expiry notice, and no failure or move. */
  public static boolean isReminder(Incident incident) {
    return List.of(CONSTRAINT, WARNING).contains(incident.about().split(" ", -1)[0]);
  }

  /** An entry with its incident, and the updated list of incidents. */
  record Assigned(JournalEntry entry, List<Incident> incidents) {}

  private enum Role {
    BEGINS,
    GOES_ON,
    ENDS
  }

  private record Part(String about, Role role) {}

  /** Returns the key of an incident about a group. */
  public static String ofGroup(String group) {
    return "group " + group;
  }

  /** Returns the key of an incident about a group's routes at their NAT gateways. */
  private static String ofFallback(String group) {
    return "fallback " + group;
  }

  /** Returns the key of an incident about a node. */
  public static String ofNode(String node) {
    return "node " + node;
  }

  /** Returns the key of an incident about a service on a node. */
  public static String ofResource(String resource, String node) {
    return "resource " + resource + " on " + node;
  }

  /** Returns the key of a constraint's expiry warning. An extended constraint has a new key. */
  public static String ofConstraint(String group, String node, @Nullable Instant until) {
    return CONSTRAINT + " " + group + " on " + node + " until " + until;
  }

  /** Whether the record has an incident with this key, open or ended. */
  public static boolean isKnown(ClusterRecord record, String about) {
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
      case ClusterEvent.HandoverBegun h -> part(ofGroup(h.group()), Role.BEGINS);
      case ClusterEvent.OwnerChanged h -> part(ofGroup(h.group()), Role.ENDS);
      case ClusterEvent.GroupStopped h ->
          part(ofGroup(h.group()), h.cause().isWantedStop() ? Role.ENDS : Role.BEGINS);
      case ClusterEvent.GroupPartiallyActive h ->
          part(
              ofGroup(h.group()),
              h.cause() instanceof Cause.TargetRoleStopped ? Role.ENDS : Role.BEGINS);
      case ClusterEvent.StartFailed h -> part(ofGroup(h.group()), Role.BEGINS);
      case ClusterEvent.AddressMoveRefused h -> part(ofGroup(h.group()), Role.BEGINS);
      case ClusterEvent.DriftFound h -> part(ofGroup(h.group()), Role.BEGINS);
      case ClusterEvent.FallbackBegun h -> part(ofFallback(h.group()), Role.BEGINS);
      case ClusterEvent.FallbackEnded h -> part(ofFallback(h.group()), Role.ENDS);
      case ClusterEvent.Held h -> part(about(h.group()), Role.BEGINS);
      case ClusterEvent.HoldEnded h ->
          part(about(h.group()), isStillDown(record, h.group()) ? Role.GOES_ON : Role.ENDS);
      case ClusterEvent.NodeUnreachable h -> part(ofNode(h.node()), Role.BEGINS);
      case ClusterEvent.MemberChanged h ->
          h.change() == ClusterEvent.MemberChanged.Change.REMOVED
              ? part(ofNode(h.node()), Role.ENDS)
              : Optional.empty();
      case ClusterEvent.NodeReturned h -> part(ofNode(h.node()), Role.ENDS);
      case ClusterEvent.ResourceFailed h ->
          part(ofResource(h.resource(), h.node()), awaitsRecovery(h) ? Role.BEGINS : Role.GOES_ON);
      case ClusterEvent.ResourceRecovered h -> part(ofResource(h.resource(), h.node()), Role.ENDS);
      case ClusterEvent.ResourceKilled h -> partOfKill(record, h);
      case ClusterEvent.ConstraintExpiring h ->
          part(ofConstraint(h.group(), h.node(), h.until()), Role.BEGINS);
      case ClusterEvent.WarningRaised h -> part(WARNING + " " + h.warning().key(), Role.BEGINS);
      case ClusterEvent.WarningCleared h -> part(WARNING + " " + h.warning().key(), Role.ENDS);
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

  private static Optional<Part> part(String about, Role role) {
    return Optional.of(new Part(about, role));
  }

  /** Returns the open restart or handover to which a kill belongs; empty if there is none. */
  private static Optional<Part> partOfKill(ClusterRecord record, ClusterEvent.ResourceKilled kill) {
    return Stream.concat(
            Stream.of(ofResource(kill.resource(), kill.node())),
            record.spec().groupsOf(kill.resource()).stream().map(group -> ofGroup(group.name())))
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

  private static String about(@Nullable String group) {
    return group == null ? CLUSTER : ofGroup(group);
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
          i.isOpen() && i.about().equals(ofGroup(begun.group()))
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
    for (Resource resource : group.resources()) {
      String start = ofResource(resource.name(), "");
      if (incident.isOpen() && incident.about().startsWith(start)) {
        String node = incident.about().substring(start.length());
        return !node.equals(owner) && record.node(node).failures(resource.name()).onFail() == null;
      }
    }
    return false;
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
      String about = ofConstraint(constraint.group(), constraint.node(), until);
      if (isShort
          && constraint.group().equals(known)
          && left.stream().noneMatch(i -> i.about().equals(about))) {
        left.add(new Incident(about, entry.id(), entry.at(), 1, null));
      }
    }
  }

  /** Whether the subject of an incident still exists in the cluster. */
  private static boolean exists(ClusterRecord record, String about) {
    String[] tokens = about.split(" ", -1);
    ClusterSpec spec = record.spec();
    return switch (tokens[0]) {
      case "group", "fallback" -> spec.group(tokens[1]).isPresent();
      case "node" -> spec.node(tokens[1]).isPresent();
      case "resource" -> spec.groupOf(tokens[1]).isPresent() && spec.node(tokens[3]).isPresent();
      case CONSTRAINT ->
          record.constraints().stream()
              .anyMatch(constraint ->
                  about.equals(
                      ofConstraint(constraint.group(), constraint.node(), constraint.until())));
      default -> true;
    };
  }
}
