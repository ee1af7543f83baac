package dev.handoff.controller.switchover;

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
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches the new owner after a planned move: <em>every switchover is verified, or rolled
 * back</em>. If {@link NewOwnerHealth} finds a failure during the {@link Probation}, the group
 * moves to another ready node, or else is rolled back once to its previous owner. This class only
 * records the failure and cancels the request for the move. Placement and an ordinary handover do
 * the rest, so a rollback obeys bans, the spec and fencing like any other move.
 */
public record SwitchoverProbation(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /** The length of a ban that only has to steer the handover that starts now. */
  private static final Duration BRIEF_BAN = Duration.ofSeconds(1);

  /**
   * Returns the record with every running probation updated. A probation ends if the new owner has
   * passed. If the new owner has failed, the record makes the group leave that node where possible.
   */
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
   * Returns the record with a new probation for a group that is about to leave its owner. A group
   * that follows a database's primary gets no probation, because the database chooses its node.
   */
  public static ClusterRecord startProbation(
      ClusterRecord record, String group, String previousOwner, Instant now) {
    return record.deletion() != null || record.spec().followedBy(group).isPresent()
        ? record
        : record.withGroup(
            group, record.group(group).withProbation(Probation.of(previousOwner, now)));
  }

  /**
   * Returns the record with a new probation if the event is the start of a switchover.
   *
   * @param before the group's assignment before the step that caused the event
   */
  public static ClusterRecord startProbationIfSwitchover(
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
    // If the previous switchover is still being verified, keep its probation instead of starting a
    // new one. A rollback then returns to the original owner, even if a second command has sent the
    // group to a third node. A group that returns to its original owner gets a new probation only
    // if the node that it leaves has served. Otherwise a rollback would go to the target of a
    // cancelled move, and would withdraw the standby that cancelled it.
    boolean hasServed = before.phase().handoverUnderWay() == null;
    if (before.isOnProbation() && !(hasServed && before.mayRollBackTo(to))) {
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
    // Find the node that is on probation, which is normally the destination of the addresses.
    // During a rollback, the addresses may already be returning to the previous owner, so use the
    // current owner instead.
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
    // Try to roll back if no node can serve the group. For example, the only successor has died
    // before the handover started, or a probe has made it ineligible after it took over.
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
    // Start the probation timer now that the handover is complete. Also restart the timer if its
    // end is too far ahead, because a wrong clock may have written that time.
    if (until == null || until.isAfter(now.plus(Probation.LENGTH).plusSeconds(1))) {
      return recordProbation(record, probation.withUntil(now.plus(Probation.LENGTH)));
    }
    return health.hasPassedProbation() ? endProbation(probation) : record;
  }

  /**
   * Returns the record in which the group avoids the failed node, and manual moves to that node are
   * cancelled.
   */
  private ClusterRecord recordNewOwnerFailure(String node, NewOwnerHealth.Failure failure) {
    ClusterRecord next = removeManualMovesForNode(record, node);
    if (record.spec().node(node).isEmpty()) {
      return next;
    }
    var failedTakeover = new TakeoverReadiness.FailedTakeover(now, failure.description(), true);
    ClusterRecord withFailbackBlocked =
        next.withReadiness(
            node, group.name(), readiness -> readiness.withFailedTakeover(failedTakeover));
    return switch (failure.source()) {
      // Add no ban, because the recorded failure of the outside check already keeps the group away
      // until the check passes.
      case OUTSIDE_CHECK -> next;
      // Ban a rebooted node for only a second, which is enough to start the rollback. A reboot
      // normally clears this kind of ban, and this node has already rebooted.
      case NEW_BOOT -> banNode(next, node, now.plus(BRIEF_BAN));
      // Add no ban, because placement already avoids a node that is down or that the cloud has
      // refused. No service has failed there, so the node must be able to take over later. With
      // 'when-all-fail: stop', a ban would keep it idle during an outage.
      case NODE_DOWN, ADDRESS_REFUSED -> withFailbackBlocked;
      case SERVICE ->
          banNode(
              withFailbackBlocked, node, RuntimeConstraint.startFailed(group, node, now).until());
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

  /**
   * Returns the record in which the group leaves a failed node. The preferred target is a third
   * node that has not failed, then the previous owner, then any third node. If there is no target,
   * the probation ends.
   */
  private ClusterRecord moveOnOrRollBack(
      String failedNode, ClusterRecord baseRecord, Probation probation) {
    String from = probation.from();
    ClusterRecord movedOn = recordProbation(baseRecord, probation.withUntil(null));
    Predicate<String> isThirdNode = node -> !node.equals(failedNode) && !node.equals(from);
    ClusterRecord avoidingFailedNodes = banNodesThatFailedEarlier(movedOn, isThirdNode);
    if (findNodeThatWouldServe(avoidingFailedNodes)
        .filter(isThirdNode.and(this::hasNoRecordedFailure))
        .isPresent()) {
      return avoidingFailedNodes;
    }
    ClusterRecord rolledBack =
        FailedSwitchovers.cancelStandby(
            removeManualMovesForNode(avoidingFailedNodes, from), from, now);
    Notice notice = record.noticeOf(from);
    if ((notice == null || !notice.isFinal())
        && findNodeThatWouldServe(rolledBack).filter(from::equals).isPresent()) {
      return rolledBack;
    }
    if (findNodeThatWouldServe(movedOn).filter(isThirdNode).isPresent()) {
      return movedOn;
    }
    // Keep the probation open if the previous owner's heartbeat could not be read, so that one
    // failed read does not prevent the rollback.
    return liveness.isUnreadable(from) ? record : endProbation(probation);
  }

  /**
   * Returns the record with a brief ban of each candidate that has failed a takeover. Otherwise two
   * preferred nodes that keep dropping out would pass the group back and forth, because placement
   * would choose the one that is back instead of the previous owner.
   */
  private ClusterRecord banNodesThatFailedEarlier(
      ClusterRecord baseRecord, Predicate<String> isCandidate) {
    ClusterRecord next = baseRecord;
    for (String node : liveness.nodes()) {
      if (isCandidate.test(node)
          && record.node(node).readiness(group.name()).failedTakeover() != null) {
        next = banNode(next, node, now.plus(BRIEF_BAN));
      }
    }
    // Restore the bans that existed before, so that none of them is shortened.
    return RuntimeConstraints.add(next, baseRecord.constraints().stream());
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

  /**
   * Returns the node on which placement would let the group serve with the given record, or empty
   * if there is no such node.
   */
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
    return recordProbation(record, probation.withEnd());
  }

  private ClusterRecord recordProbation(ClusterRecord baseRecord, @Nullable Probation probation) {
    return baseRecord.withGroup(
        group.name(), baseRecord.group(group.name()).withProbation(probation));
  }
}
