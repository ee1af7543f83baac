package dev.handoff.controller.switchover;

import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Schedule;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pins a group to its previous owner when a switchover fails because the cloud did not move an
 * address. Placement then chooses that node (see {@link PinnedGroups}), and an ordinary handover
 * moves the group back.
 */
public final class FailedSwitchovers {

  /**
   * How long a group stays pinned after a failed dry run. A dry run does not affect clients, so
   * this is just under a minute, which lets every scheduled evaluation retry it.
   */
  private static final Duration DRY_RUN_RETRY_DELAY = Schedule.UNTIL_NEXT_RUN;

  private FailedSwitchovers() {}

  /**
   * Returns the record updated for the switchovers and dry runs that have failed in the cloud. This
   * cancels the {@code move} or {@code standby} that asked for them, records the nodes whose dry
   * run was refused, and pins each group whose address move failed.
   */
  public static ClusterRecord recordCloudFailures(
      Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness) {
    ClusterRecord next = record;
    for (Map.Entry<Snapshot.Target, List<Moved>> run : snapshot.dryRuns().entrySet()) {
      String group = run.getKey().group();
      String to = run.getKey().node();
      if (record.spec().group(group).isEmpty() || record.spec().node(to).isEmpty()) {
        // Ignore the result, because a new spec has removed the group or the node since the dry
        // run.
        continue;
      }
      if (run.getValue().stream().anyMatch(Moved.Refused.class::isInstance)
          && !RuntimeConstraints.has(next, Kind.ADDRESS_REFUSED, group, to)) {
        next =
            RuntimeConstraints.add(
                next, RuntimeConstraint.addressRefused(group, to, snapshot.now()));
      }
      if (!run.getValue().stream().allMatch(Moved.Accepted.class::isInstance)) {
        next = cancelManualMovesTo(next, group, to);
      }
    }
    for (GroupSpec group : record.spec().groups()) {
      Assignment assignment = record.group(group.name());
      if (assignment.phase() instanceof Phase.Moving moving
          && hasSwitchoverFailed(snapshot, group, assignment, moving)) {
        String from = moving.handover().from();
        next =
            cancelManualMovesTo(
                next, group.name(), Objects.requireNonNull(assignment.destination()));
        if (from != null && record.spec().node(from).isPresent()) {
          next =
              RuntimeConstraints.add(
                  next, RuntimeConstraint.withoutRequester(group.name(), from, Kind.PINNED, null));
        }
      }
    }
    for (String node : PinnedGroups.nodesByGroup(next).values()) {
      LivenessVerdict verdict = liveness.verdictOf(node);
      if (verdict != null && !verdict.isOffline() && !verdict.isShuttingDown()) {
        next = cancelStandby(next, node, snapshot.now());
      }
    }
    return next;
  }

  /**
   * Returns whether the move is a switchover whose address move the cloud has refused, or has not
   * completed by the deadline.
   */
  private static boolean hasSwitchoverFailed(
      Snapshot snapshot, GroupSpec group, Assignment assignment, Phase.Moving moving) {
    Instant due = moving.handover().due();
    if (due == null || moving.retryAt() == null) {
      return false;
    }
    Place target = new Place.AtNode(Objects.requireNonNull(assignment.destination()));
    List<Place> missing =
        assignment.addresses(group).stream()
            .map(a -> snapshot.places().getOrDefault(a.name(), new Place.Unreadable("not asked")))
            .filter(place -> !place.equals(target))
            .toList();
    if (missing.isEmpty() || (moving.refusal() == null && snapshot.now().isBefore(due))) {
      return false;
    }
    // A call that the cloud accepted has probably moved the address. Treat such a move as failed
    // only if its time is up and a lookup shows an address in the wrong place.
    return !moving.accepted()
        || (!snapshot.now().isBefore(moving.retryAt())
            && !missing.stream().allMatch(Place.Unreadable.class::isInstance));
  }

  /** Returns the record with the group pinned to its owner until the next dry run is due. */
  static ClusterRecord pinUntilNextDryRun(ClusterRecord record, String group, Instant now) {
    String owner = Objects.requireNonNull(record.group(group).owner());
    return owner.equals(PinnedGroups.nodesByGroup(record).get(group))
        ? record
        : RuntimeConstraints.add(
            record,
            RuntimeConstraint.withoutRequester(
                group, owner, Kind.PINNED, now.plus(DRY_RUN_RETRY_DELAY)));
  }

  /**
   * Returns the record without a group's pin if the event shows that the group is leaving, or has
   * left, the node that it was pinned to.
   */
  public static ClusterRecord unpinIfGroupMoved(ClusterEvent event, ClusterRecord record) {
    return switch (event) {
      case ClusterEvent.HandoverBegun begun ->
          removePinsOnOtherNodes(record, begun.group(), begun.to());
      case ClusterEvent.OwnerChanged served ->
          removePinsOnOtherNodes(record, served.group(), served.to());
      default -> record;
    };
  }

  private static ClusterRecord removePinsOnOtherNodes(
      ClusterRecord record, String group, @Nullable String node) {
    return RuntimeConstraints.remove(
        record,
        constraint ->
            constraint.kind() == Kind.PINNED
                && constraint.group().equals(group)
                && !constraint.node().equals(node));
  }

  /**
   * Returns the record without the manual moves that could send the group, or a colocated group, to
   * the node. A failed move must be cancelled, because it would otherwise be retried at an
   * unexpected time.
   */
  static ClusterRecord cancelManualMovesTo(ClusterRecord record, String group, String node) {
    Set<String> colocatedGroups = record.spec().colocatedWith(Set.of(group));
    return RuntimeConstraints.remove(
        record,
        constraint ->
            colocatedGroups.contains(constraint.group())
                && constraint.kind() == (constraint.isOn(node) ? Kind.MOVE : Kind.AWAY));
  }

  /**
   * Returns the record with the node taken off standby, because the node has to keep a group after
   * a failed switchover. Otherwise the standby would stop that group later, for example after a
   * cleanup while the other node is still down.
   */
  static ClusterRecord cancelStandby(ClusterRecord record, String node, Instant now) {
    var online = new OperatorCommand.Online(node);
    return record.node(node).standby()
        ? record
            .withNode(node, record.node(node).withStandby(false))
            .withEvent(
                now, new ClusterEvent.OperatorActed(online, "the controller (switchover failed)"))
        : record;
  }
}
