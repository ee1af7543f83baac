package dev.handoff.controller.steps;

import dev.handoff.controller.adoption.FirstStart;
import dev.handoff.controller.adoption.RunningCopies;
import dev.handoff.controller.adoption.UnprovenStart;
import dev.handoff.controller.change.PendingInspections;
import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.handover.HandoverContext;
import dev.handoff.controller.handover.Handovers;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.OutsideCheckUpdate;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.selection.Moves;
import dev.handoff.controller.switchover.FailedSwitchovers;
import dev.handoff.controller.switchover.RefusedNodes;
import dev.handoff.controller.switchover.SwitchoverDryRun;
import dev.handoff.controller.switchover.SwitchoverProbation;
import dev.handoff.controller.switchover.TakeoverReadinessUpdate;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Takes each group one step towards the node that placement has chosen. It visits the groups in
 * start order, and calls {@link Handovers} for each group that does not have to wait.
 */
public final class GroupSteps {
  private GroupSteps() {}

  /**
   * Returns the decision that contains the next step of every group, and the record after these
   * steps.
   *
   * @throws IllegalStateException if {@code placements} has no entry for one of the spec's groups
   */
  public static Decision advanceGroups(
      Snapshot snapshot,
      ClusterRecord initialRecord,
      ClusterLiveness liveness,
      Map<String, PlacementDecision> placements) {
    SwitchoverDryRun switchovers =
        SwitchoverDryRun.evaluateSwitchovers(snapshot, initialRecord, liveness, placements);
    ClusterRecord record =
        RunningCopies.grantConsentIfPreviouslyOwned(
            switchovers.record(), snapshot.evidence().readings());
    Map<String, PlacementDecision> choices = switchovers.choices();
    Map<String, Step> steps = new TreeMap<>();
    Map<String, Assignment> groups = new TreeMap<>(record.groups());

    ClusterRecord withEvents = record;
    for (GroupSpec group : Sequencing.inStartOrder(record.spec())) {
      PlacementDecision choice = choices.get(group.name());
      if (choice == null) {
        throw new IllegalStateException("placement left out " + group.name());
      }
      if (Sequencing.hasPredecessor(record.spec(), group.name())) {
        choice =
            Sequencing.applyOrderConstraints(
                group.name(), choices, snapshot.record(), record.withGroups(groups), liveness);
      }
      // A switchover normally waits for its dry run, and a failover may wait for the owner. Skip
      // these waits if an order constraint forces the group to restart anyway. For example, when a
      // database fails over, its web server must stop first, and so cannot wait.
      Step step =
          choice.follows() == null
              ? findStepThatWaitsForOwner(record.group(group.name()), snapshot.now())
                  .orElse(switchovers.waitingSteps().get(group.name()))
              : null;
      if (step == null) {
        Step proposedStep =
            nextStepForGroup(snapshot, clearWaitForConsent(record, group), liveness, group, choice);
        RefusedNodes refusals =
            RefusedNodes.updateAfterStep(proposedStep, group.name(), withEvents, snapshot.now());
        step = refusals.step();
        withEvents = refusals.record();
      }
      steps.put(group.name(), step);
      groups.put(group.name(), step.next());
      for (ClusterEvent event : step.events()) {
        withEvents = withEvents.withEvent(snapshot.now(), event);
      }
      if (step instanceof Step.GiveUp giveUp) {
        withEvents =
            RuntimeConstraints.add(
                withEvents, RuntimeConstraint.startFailed(group, giveUp.node(), snapshot.now()));
      }
    }
    ClusterRecord next = withEvents.withGroups(groups);

    for (Map.Entry<String, Step> step : steps.entrySet()) {
      GroupSpec group = record.spec().group(step.getKey()).orElseThrow();
      for (ClusterEvent event : step.getValue().events()) {
        next =
            TakeoverReadinessUpdate.applyHandoverEvent(
                event, group, record.group(group.name()), next, snapshot.now());
        next = FailedSwitchovers.unpinIfGroupMoved(event, next);
        next = OutsideCheckUpdate.updateGuess(event, next);
        next =
            SwitchoverProbation.startProbationIfSwitchover(
                event, record.group(group.name()), choices, next, snapshot.now());
      }
    }
    return Decision.withoutDeletion(Moves.completeManualMoves(next), liveness, steps);
  }

  private static Optional<Step> findStepThatWaitsForOwner(Assignment assignment, Instant now) {
    return assignment
        .findOngoingOwnerWait(now)
        .map(wait -> new Step.RequeueAfter(assignment, Duration.between(now, wait.until())));
  }

  /**
   * Returns the record without the group's wait for the operator's consent to stop duplicate copies
   * of a service. {@link FirstStart} restores the wait in each round in which it still applies.
   */
  private static ClusterRecord clearWaitForConsent(ClusterRecord record, GroupSpec group) {
    Assignment assignment = record.group(group.name());
    return assignment.copies() == null
        ? record
        : record.withGroup(
            group.name(), assignment.withCopies(null).withPhase(Assignment.NONE.phase()));
  }

  private static Step nextStepForGroup(
      Snapshot snapshot,
      ClusterRecord record,
      ClusterLiveness liveness,
      GroupSpec group,
      PlacementDecision choice) {
    Assignment assignment = record.group(group.name());
    // Delay the first start until the record contains all pool members, because an unknown member
    // may already be running the group.
    boolean isFirstStartDue =
        assignment.isNew() && (choice.node() != null || !assignment.holders().isEmpty());
    if (isFirstStartDue && group.isManaged() && !snapshot.knowsAllPoolMembers()) {
      return new Step.AwaitListing(
          assignment.withCopies(RunningCopies.copiesAwaitingConsent(snapshot.record(), group)));
    }
    if (assignment.isNew()) {
      Optional<Step> first = FirstStart.findNextStep(snapshot, record, group, liveness, choice);
      if (first.isPresent()) {
        return first.get();
      }
    }
    // A new service may start once the other nodes have confirmed that they do not run it. Postpone
    // that check while this group waits for another group to start. Otherwise the new service would
    // start too early and violate the order constraint.
    boolean mayUpdateInspections =
        !assignment.awaitingInspection().isEmpty() && choice.awaits() == null;
    HandoverContext context =
        new HandoverContext(
            record,
            group,
            choice,
            liveness,
            snapshot.hasNewBeat(),
            storedOrders(snapshot, record, group),
            snapshot.places(),
            snapshot.moveResults(),
            snapshot.ownMoves().get(group.name()),
            snapshot.fenceResults(),
            snapshot.lateBound(),
            Objects.requireNonNullElse(record.observations().addressesCheckedAt(), snapshot.now()),
            snapshot.now());
    Optional<Step> unproven =
        group.isManaged() && Objects.equals(choice.node(), assignment.owner())
            ? new UnprovenStart(record, group, liveness, snapshot.now()).findGiveUpStep()
            : Optional.empty();
    Step next =
        unproven.orElseGet(() ->
            Handovers.advance(
                context,
                mayUpdateInspections
                    ? PendingInspections.completeInspections(record, group, liveness)
                    : assignment));
    // Do not return an address to an owner that may be dead. An operator may have taken over
    // manually while the controller was down.
    if (next.events().stream().anyMatch(ClusterEvent.DriftFound.class::isInstance)
        && Optional.ofNullable(assignment.owner())
            .map(liveness::verdictOf)
            .filter(owner -> Liveness.mayHaveDiedUnnoticed(snapshot.evidence(), owner))
            .isPresent()) {
      return new Step.WaitForNode(assignment);
    }
    // Do not report a failed start twice. If the node is already banned for a failed start but
    // placement still keeps the group there, just wait.
    boolean isAlreadyBanned =
        next instanceof Step.GiveUp giveUp
            && RuntimeConstraints.has(
                record, RuntimeConstraint.Kind.START_FAILED, group.name(), giveUp.node());
    if (isAlreadyBanned) {
      return new Step.WaitForNode(next.next());
    }
    if (!(next instanceof Step.NoChange(Assignment waiting))
        || waiting.awaitingInspection().isEmpty()) {
      return next;
    }
    return PendingInspections.isReportExpected(waiting, liveness)
            || !waiting.holders().equals(assignment.holders())
        ? new Step.RequeueAfter(waiting, record.spec().beat().interval())
        : next;
  }

  /**
   * Returns the group's order in the state store for each node. Each order also includes the
   * failures that the record has cleared since, because another evaluation may send that update to
   * the node at any time.
   */
  private static Map<String, Order> storedOrders(
      Snapshot snapshot, ClusterRecord record, GroupSpec group) {
    Map<String, Order> stored = new TreeMap<>();
    Map<String, NodeReading> readings = snapshot.evidence().readings();
    readings.forEach((node, reading) -> {
      Orders orders = reading.orders();
      if (orders == null
          || (reading instanceof NodeReading.Heard(Beat beat, _)
              && !orders.boot().equals(beat.boot()))) {
        // Skip a node that has no orders for its current boot, because a reboot voids earlier
        // orders.
        return;
      }
      boolean mayUseOtherNames =
          !record.hasIssued(orders)
              || (record.node(node).isKnownToBeGone()
                  && record.worstCasePlansOf(node).unknown()
                  && !PlanVersions.isCurrent(record, orders.planVersion()));
      if (mayUseOtherNames && !orders.isClusterDestroyed()) {
        // Assume that the node is ordered to run this group. Its orders come from an older cluster
        // record or spec, which may use other names for the same services.
        stored.put(node, Order.forWholeGroup(group.name(), 0, Role.ACTIVE, Map.of()));
        return;
      }
      Map<String, Long> forgiven = record.node(node).forgivenFailureCounts(group);
      orders
          .findOrder(group.name())
          .ifPresent(order -> stored.put(node, order.withMoreForgiven(forgiven)));
    });
    return stored;
  }
}
