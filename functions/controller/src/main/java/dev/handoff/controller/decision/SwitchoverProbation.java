package dev.handoff.controller.decision;

import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.controller.selection.TargetSelection;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches the new owner after a planned move: <em>every switchover is verified, or rolled
 * back</em>. If the {@link NewOwnerHealth} fails during its {@link Probation}, the group goes to
 * another ready node, or else returns once. This class only marks the failed node and withdraws the
 * request. Placement and an ordinary handover do the rest, so a rollback obeys bans, the spec and
 * fencing like any other move.
 */
public record SwitchoverProbation(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /** Returns the record in which probations have ended, or have sent their groups away. */
  public static ClusterRecord updateProbations(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      Probation probation = next.group(group.name()).probation();
      if (probation != null && !probation.over()) {
        next = new SwitchoverProbation(next, group, liveness, now).updateProbation(probation);
      }
    }
    return next;
  }

  /**
   * Returns the record with the probation of a group that is to leave its owner. A group that
   * follows a primary gets none, because the database chooses its node.
   */
  public static ClusterRecord startProbation(
      ClusterRecord record, String group, String previousOwner, Instant now) {
    return record.deletion() != null || record.spec().followedBy(group).isPresent()
        ? record
        : record.withGroup(
            group, record.group(group).withProbation(Probation.of(previousOwner, now)));
  }

  /**
   * Returns the record with a probation, if an event of a group's step begins a switchover.
   *
   * @param before the group before that step
   */
  static ClusterRecord startProbationIfSwitchover(
      ClusterEvent event,
      Assignment before,
      Map<String, PlacementDecision> choices,
      ClusterRecord record,
      Instant now) {
    String from = before.owner();
    if (!(event instanceof ClusterEvent.HandoverBegun(String group, _, String to, _, Cause cause))
        || !cause.isSwitchover()
        || from == null
        || to == null
        || from.equals(to)) {
      return record;
    }
    // A second command sends the group on. The way back still leads to the node that has served.
    if (before.isOnProbation() && !before.mayRollBackTo(to)) {
      return record;
    }
    boolean joinsAFailover =
        record.spec().colocatedWith(Set.of(group)).stream()
            .flatMap(tied -> Stream.ofNullable(choices.get(tied)))
            .anyMatch(choice -> choice.node() != null && choice.cause().isFailure());
    return joinsAFailover ? record : startProbation(record, group, from, now);
  }

  private ClusterRecord updateProbation(Probation probation) {
    Assignment assignment = record.group(group.name());
    String from = probation.from();
    // While the addresses of a rollback go ahead, the node that has failed is still the owner.
    String node =
        from.equals(assignment.destination()) ? assignment.owner() : assignment.destination();
    if (node == null
        || !group.isManaged()
        || PinnedGroups.nodesByGroup(record).containsKey(group.name())) {
      return endProbation(probation);
    }
    var health = new NewOwnerHealth(record, group, node, probation, liveness, now);
    Optional<NewOwnerHealth.Failure> failure =
        node.equals(from) ? Optional.empty() : health.findFailure();
    if (failure.isPresent()) {
      Probation failed = probation.withFailure(failure.get().description()).withFailedOn(node);
      boolean isFailureRecorded =
          node.equals(probation.failedOn())
              && failure.get().source() != NewOwnerHealth.Source.NEW_BOOT;
      return health.hadPassedBefore(failure.get())
          ? endProbation(failed)
          : moveOnOrRollBack(
              node,
              isFailureRecorded ? record : recordNewOwnerFailure(node, failure.get()),
              failed);
    }
    Optional<String> chosen = findNodeThatWouldServe(record);
    // The only successor has died before the handover began, or a probe bars it since it serves.
    if (chosen.isEmpty()) {
      String reasons = String.join("; ", computePlacement(record).reasons());
      return moveOnOrRollBack(
          node, record, probation.withFailure("no node could take over (" + reasons + ")"));
    }
    if (node.equals(from)) {
      return chosen.get().equals(from) || probation.failure() != null
          ? endProbation(probation)
          : record;
    }
    if (assignment.phase().handoverUnderWay() != null) {
      return recordProbation(record, probation.withUntil(null));
    }
    Instant until = probation.until();
    // A wrong clock may have written a time that is further away.
    if (until == null || until.isAfter(now.plus(Probation.LENGTH).plusSeconds(1))) {
      return recordProbation(record, probation.withUntil(now.plus(Probation.LENGTH)));
    }
    return health.hasPassedProbation() ? endProbation(probation) : record;
  }

  /** Returns the record in which the group avoids a failed node, and no move leads there. */
  private ClusterRecord recordNewOwnerFailure(String node, NewOwnerHealth.Failure failure) {
    ClusterRecord next = removeManualMovesForNode(record, node);
    if (record.spec().node(node).isEmpty()) {
      return next;
    }
    var failedTakeover = new TakeoverReadiness.FailedTakeover(now, failure.description(), true);
    return switch (failure.source()) {
      // A finding keeps the group away by itself, until a pass of the check clears it.
      case OUTSIDE_CHECK -> next;
      // If the node had been missed, its new boot would have cleared the mark. So this mark only
      // lasts long enough to begin the rollback.
      case NEW_BOOT -> banNode(next, node, now.plusSeconds(1));
      case OTHER ->
          banNode(
              next.withReadiness(
                  node, group.name(), readiness -> readiness.withFailedTakeover(failedTakeover)),
              node,
              RuntimeConstraint.startFailed(group, node, now).until());
    };
  }

  private ClusterRecord banNode(ClusterRecord baseRecord, String node, @Nullable Instant until) {
    return RuntimeConstraints.add(
        baseRecord,
        colocatedGroups().stream()
            .map(each ->
                RuntimeConstraint.withoutRequester(
                    each, node, RuntimeConstraint.Kind.START_FAILED, until)));
  }

  /** Returns the record in which the group leaves a failed node, if it has anywhere to go. */
  private ClusterRecord moveOnOrRollBack(
      String failedNode, ClusterRecord baseRecord, Probation probation) {
    String from = probation.from();
    ClusterRecord movedOn = recordProbation(baseRecord, probation.withUntil(null));
    Optional<String> thirdNode =
        findNodeThatWouldServe(movedOn).filter(n -> !n.equals(failedNode) && !n.equals(from));
    if (thirdNode.filter(this::hasNoRecordedFailure).isPresent()) {
      return movedOn;
    }
    ClusterRecord rolledBack =
        FailedSwitchovers.cancelStandby(removeManualMovesForNode(movedOn, from), from, now);
    Notice notice = record.noticeOf(from);
    if ((notice == null || !notice.isFinal())
        && findNodeThatWouldServe(rolledBack).filter(from::equals).isPresent()) {
      return rolledBack;
    }
    if (thirdNode.isPresent()) {
      return movedOn;
    }
    // One failed read of the former owner's beat must not cost the rollback.
    return liveness.isUnreadable(from) ? record : endProbation(probation);
  }

  private boolean hasNoRecordedFailure(String node) {
    TakeoverReadiness readiness = record.node(node).readiness(group.name());
    return readiness.failedTakeover() == null && readiness.outsideCheckFinding().isEmpty();
  }

  private ClusterRecord removeManualMovesForNode(ClusterRecord baseRecord, String node) {
    return RuntimeConstraints.remove(
        baseRecord,
        constraint ->
            constraint.kind().isMove()
                && constraint.isOn(node)
                && colocatedGroups().contains(constraint.group()));
  }

  /** Returns the node on which placement would let the group serve; empty: there is none. */
  private Optional<String> findNodeThatWouldServe(ClusterRecord candidateRecord) {
    return Optional.of(computePlacement(candidateRecord))
        .filter(choice -> RequiredResources.servesWithout(group, choice.inactive()))
        .map(PlacementDecision::node);
  }

  private PlacementDecision computePlacement(ClusterRecord candidateRecord) {
    return Objects.requireNonNull(
        TargetSelection.choose(candidateRecord, liveness, now).get(group.name()));
  }

  private Set<String> colocatedGroups() {
    return record.spec().colocatedWith(Set.of(group.name()));
  }

  private ClusterRecord endProbation(Probation probation) {
    return recordProbation(record, probation.failure() == null ? null : probation.withOver(true));
  }

  private ClusterRecord recordProbation(ClusterRecord baseRecord, @Nullable Probation probation) {
    return baseRecord.withGroup(
        group.name(), baseRecord.group(group.name()).withProbation(probation));
  }
}
