package dev.handoff.controller.decision;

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
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Marks the groups whose switchover failed because the cloud did not move an address. Placement
 * then chooses the former owner (see {@link PinnedGroups}), and an ordinary handover moves the
 * group back.
 */
public final class FailedSwitchovers {

  /** A dry run costs clients nothing, so the schedule repeats it. This is just under its minute. */
  private static final Duration DRY_RUN_RETRY_DELAY = Duration.ofSeconds(50);

  private FailedSwitchovers() {}

  /** Returns the record with what the cloud has answered to the switchovers and their dry runs. */
  public static ClusterRecord recordCloudFailures(
      Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness) {
    ClusterRecord next = record;
    for (Map.Entry<Snapshot.Target, List<Moved>> run : snapshot.dryRuns().entrySet()) {
      String group = run.getKey().group();
      String to = run.getKey().node();
      if (record.spec().group(group).isEmpty() || record.spec().node(to).isEmpty()) {
        continue; // A spec was applied meanwhile.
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

  /** Whether this is a switchover, and the cloud has refused it or has let its time pass. */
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
    // A call that the cloud has accepted has probably moved the address, although no read shows it.
    return !moving.accepted()
        || (!snapshot.now().isBefore(moving.retryAt())
            && !missing.stream().allMatch(Place.Unreadable.class::isInstance));
  }

  /** Returns the record in which a group stays with its owner until the next dry run. */
  static ClusterRecord pinUntilNextDryRun(ClusterRecord record, String group, Instant now) {
    String owner = Objects.requireNonNull(record.group(group).owner());
    return owner.equals(PinnedGroups.nodesByGroup(record).get(group))
        ? record
        : RuntimeConstraints.add(
            record,
            RuntimeConstraint.withoutRequester(
                group, owner, Kind.PINNED, now.plus(DRY_RUN_RETRY_DELAY)));
  }

  /** Returns the record without the mark of a group that has left its node after all. */
  static ClusterRecord unpinIfGroupMoved(ClusterEvent event, ClusterRecord record) {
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

  /** An operator's move that has failed is withdrawn, or it would be tried again at some time. */
  static ClusterRecord cancelManualMovesTo(ClusterRecord record, String group, String node) {
    Set<String> colocatedGroups = record.spec().colocatedWith(Set.of(group));
    return RuntimeConstraints.remove(
        record,
        constraint ->
            colocatedGroups.contains(constraint.group())
                && constraint.kind() == (constraint.isOn(node) ? Kind.MOVE : Kind.AWAY));
  }

  /**
   * Returns the record without the standby of a node that keeps a group. Otherwise the standby
   * would stop that group later, for example after a cleanup while the other node is still away.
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
