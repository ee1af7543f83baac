package dev.handoff.controller.decision;

import dev.handoff.controller.handover.HandoverContext;
import dev.handoff.controller.handover.Handovers;
import dev.handoff.controller.handover.Holders;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.OperatorConstraint;
import dev.handoff.controller.warning.Conditions;
import dev.handoff.controller.warning.Warnings;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Warning;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The decision function: it maps what was read to what must be committed and done. The same code
 * runs in the functions, in the lab and in the simulation.
 *
 * <p>Static stability: if every node is silent, the fault is more likely on the controller's side.
 * So no node is declared lost until one reports again, and nothing moves but {@linkplain Fallbacks
 * routes with a fallback}.
 */
public final class Controller {

  private Controller() {}

  /** Decides about one cluster. docs/engineering/failover-path.md follows one call. */
  public static Decision decide(Snapshot snapshot) {
    Map<String, LivenessVerdict> verdicts = Liveness.judge(snapshot.evidence());
    ClusterRecord read = snapshot.record();
    ClusterRecord record =
        read.withEachGroup(group -> Holders.observed(read, group, snapshot.evidence().readings()));
    Deletion deletion = record.deletion();
    boolean movesToNode = deletion != null && deletion.policy() instanceof DeletionPolicy.MoveTo;
    if (deletion != null && (deletion.done() || !movesToNode)) {
      return DeletionSteps.next(snapshot, record, verdicts, deletion);
    }
    if (allSilent(verdicts)) {
      return Fallbacks.whileHeld(
          snapshot, hold(record, snapshot.now(), new Hold.AllSilent()), verdicts);
    }
    Hold hold = record.hold();
    if (hold != null) {
      if (noneAlive(verdicts)) {
        return Fallbacks.whileHeld(snapshot, record, verdicts);
      }
      record = leaveHold(record, snapshot.now(), hold);
      verdicts.replaceAll((_, verdict) -> unproven(verdict));
    }
    record = update(record, verdicts, snapshot.now());
    if (record.nodes().values().stream().anyMatch(NodeRecord::mayRunDropped)) {
      record = DroppedServices.withoutStopped(record, verdicts, snapshot.fences());
    }
    Decision decision =
        record.maintenance() || unreadable(verdicts)
            ? new Decision(record, verdicts, Map.of())
            : place(snapshot, record, verdicts);
    if (deletion != null) {
      return DeletionSteps.ifArrived(decision, deletion, snapshot.now());
    }
    if (!decision.moves().isEmpty() || !decision.fallbacks().isEmpty()) {
      return decision; // The addresses come first. The next round updates the warnings.
    }
    List<Warning> conditions =
        Conditions.of(decision.next(), verdicts, snapshot.places(), snapshot.now());
    record = Warnings.update(decision.next(), conditions, verdicts, snapshot.now());
    return new Decision(record, verdicts, decision.steps());
  }

  /** Records what the beats report, and ends what has expired. */
  private static ClusterRecord update(
      ClusterRecord read, Map<String, LivenessVerdict> verdicts, Instant now) {
    ClusterRecord record = NodeStatusUpdate.apply(read, verdicts, now);
    if (!record.pending().isEmpty()) {
      record = ChangedDefinitions.update(record, verdicts);
    }
    if (!record.spec().constraints().isEmpty()) {
      record = ProbeChanges.apply(record, verdicts, now);
    }
    record = Standings.update(read, record, verdicts, now);
    if (!record.constraints().isEmpty()) {
      record = Moves.withoutExpired(record, now);
    }
    Instant until = record.maintenanceUntil();
    if (until == null || now.isBefore(until)) {
      return record;
    }
    var off = new OperatorCommand.Maintenance(false);
    return record
        .withMaintenance(false, null)
        .withEvent(now, new ClusterEvent.OperatorActed(off, "the controller (lifetime over)"));
  }

  /** Chooses a node for every group, and takes the next step towards it. */
  private static Decision place(
      Snapshot snapshot, ClusterRecord updated, Map<String, LivenessVerdict> verdicts) {
    Instant now = snapshot.now();
    ClusterRecord record =
        updated.constraints().isEmpty() ? updated : ExpiryWarnings.of(updated, verdicts, now);
    record =
        Fallbacks.withRoutesAtGateways(snapshot, Standings.withoutOverdueMoves(snapshot, record));
    Map<String, PlacementDecision> choices = TargetSelection.choose(record, verdicts, now);
    int maxMoves = record.spec().limits().maxMoves();
    if (record.groups().values().stream().anyMatch(group -> group.moves().size() >= maxMoves)) {
      ClusterRecord parked = MoveLimit.park(record, choices, verdicts, now);
      choices = parked.equals(record) ? choices : TargetSelection.choose(parked, verdicts, now);
      record = parked;
    }
    for (Map.Entry<String, PlacementDecision> choice : choices.entrySet()) {
      String from = record.group(choice.getKey()).owner();
      if (choice.getValue().cause() instanceof Cause.BetterNode to
          && from != null
          && !from.equals(to.node())) {
        MoveFacts facts = new MoveFacts(snapshot.record(), record, verdicts, now);
        choice.setValue(choice.getValue().because(facts.cause(choice.getKey(), from, to.node())));
      }
    }
    return Fallbacks.after(snapshot, advance(snapshot, record, verdicts, choices), choices);
  }

  /** Takes the next step of every group. */
  static Decision advance(
      Snapshot snapshot,
      ClusterRecord record,
      Map<String, LivenessVerdict> verdicts,
      Map<String, PlacementDecision> choices) {
    Map<String, Step> steps = new TreeMap<>();
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    List<OperatorConstraint> constraints = new ArrayList<>(record.constraints());
    ClusterRecord withEvents = record;
    for (GroupSpec group : Sequencing.inStartOrder(record.spec())) {
      PlacementDecision choice = choices.get(group.name());
      if (choice == null) {
        throw new IllegalStateException("placement left out " + group.name());
      }
      if (Sequencing.hasPredecessor(record.spec(), group.name())) {
        choice =
            Sequencing.constrain(
                group.name(), choices, snapshot.record(), record.withGroups(groups), verdicts);
      }
      Step step =
          RefusedNodes.note(
              group.name(),
              step(snapshot, record, verdicts, group, choice),
              constraints,
              snapshot.now());
      steps.put(group.name(), step);
      groups.put(group.name(), step.next());
      for (ClusterEvent event : step.events()) {
        withEvents = withEvents.withEvent(snapshot.now(), event);
        if (event instanceof ClusterEvent.DriftFound drift) {
          withEvents = Warnings.drifted(withEvents, drift, snapshot.now());
        }
      }
      if (step instanceof Step.GiveUp giveUp) {
        constraints.add(OperatorConstraint.startFailed(group, giveUp.node(), snapshot.now()));
      }
    }
    ClusterRecord next = withEvents.withGroups(groups);
    if (!constraints.isEmpty() || !record.constraints().isEmpty()) {
      next = next.withConstraints(Moves.arrived(constraints, groups));
    }
    for (Map.Entry<String, Step> step : steps.entrySet()) {
      GroupSpec group = record.spec().group(step.getKey()).orElseThrow();
      for (ClusterEvent event : step.getValue().events()) {
        next = Standings.after(event, group, record.group(group.name()), next, snapshot.now());
      }
    }
    return new Decision(next, verdicts, steps);
  }

  private static Step step(
      Snapshot snapshot,
      ClusterRecord record,
      Map<String, LivenessVerdict> verdicts,
      GroupSpec group,
      PlacementDecision choice) {
    Assignment assignment = record.group(group.name());
    // The record is new or restored, so a member that it does not know may run the group.
    boolean begins =
        assignment.isRestored()
            || (assignment.epoch() == 0
                && (choice.node() != null || !assignment.holders().isEmpty()));
    if (begins && group.isManaged() && !snapshot.knowsAllMembers()) {
      return new Step.AwaitListing(assignment);
    }
    if (assignment.epoch() == 0) {
      Optional<Step> first = FirstStart.step(snapshot, record, group, verdicts, choice);
      if (first.isPresent()) {
        return first.get() instanceof Step.RequeueAfter(Assignment waiting, _)
            ? DroppedServices.fence(record, waiting, verdicts, snapshot.fences())
                .orElse(first.get())
            : first.get();
      }
    }
    boolean probing = assignment.isRestored() || !assignment.awaitingProbes().isEmpty();
    HandoverContext context =
        new HandoverContext(
            record,
            group,
            choice,
            verdicts,
            snapshot.hasNewBeat(),
            storedOrders(snapshot, record, group),
            snapshot.places(),
            snapshot.results(),
            snapshot.ownMoves().get(group.name()),
            snapshot.fences(),
            snapshot.lateBound(),
            Objects.requireNonNullElse(record.addressesCheckedAt(), snapshot.now()),
            snapshot.now());
    Step next =
        Handovers.advance(
            context, probing ? PendingProbes.update(record, group, verdicts) : assignment);
    // The node is banned already, and something else keeps the group there.
    boolean again =
        next instanceof Step.GiveUp up
            && record.constraints().stream()
                .anyMatch(c -> c.isFailedStartOn(up.node()) && c.group().equals(group.name()));
    if (again) {
      return new Step.WaitForNode(next.next());
    }
    if (!(next instanceof Step.NoChange(Assignment waiting))
        || waiting.awaitingProbes().isEmpty()) {
      return next;
    }
    return DroppedServices.fence(record, waiting, verdicts, snapshot.fences())
        .orElse(
            PendingProbes.isReportExpected(record, waiting, verdicts)
                    || !waiting.holders().equals(assignment.holders())
                ? new Step.RequeueAfter(waiting, record.spec().beat().interval())
                : next);
  }

  /** Returns each node's stored order. Another evaluation may send what the record has forgiven. */
  private static Map<String, Order> storedOrders(
      Snapshot snapshot, ClusterRecord record, GroupSpec group) {
    Map<String, Order> stored = new TreeMap<>();
    Map<String, NodeReading> readings = snapshot.evidence().readings();
    readings.forEach((node, reading) -> {
      Orders orders = reading.orders();
      if (orders == null
          || (reading instanceof NodeReading.Heard(Beat beat, _)
              && !orders.boot().equals(beat.boot()))) {
        return; // Orders for an earlier boot are void.
      }
      Map<String, Long> forgiven = record.node(node).forgiven(group);
      orders.of(group.name()).ifPresent(order -> stored.put(node, order.forgiving(forgiven)));
    });
    return stored;
  }

  private static boolean allSilent(Map<String, LivenessVerdict> verdicts) {
    return verdicts.values().stream().anyMatch(LivenessVerdict.Silent.class::isInstance)
        && verdicts.values().stream()
            .noneMatch(
                v -> v instanceof LivenessVerdict.Alive || v instanceof LivenessVerdict.Suspect);
  }

  private static boolean noneAlive(Map<String, LivenessVerdict> verdicts) {
    return verdicts.values().stream().noneMatch(LivenessVerdict.Alive.class::isInstance);
  }

  /** Whether no node can be read. Then nothing may be concluded. */
  private static boolean unreadable(Map<String, LivenessVerdict> verdicts) {
    return !verdicts.isEmpty()
        && verdicts.values().stream().allMatch(LivenessVerdict.Unreadable.class::isInstance);
  }

  private static ClusterRecord hold(ClusterRecord record, Instant now, Hold hold) {
    boolean sameKind = record.hold() != null && record.hold().getClass() == hold.getClass();
    return sameKind ? record : record.held(hold).withEvent(now, new ClusterEvent.Held(null, hold));
  }

  /** After a hold every node gets a grace period: the fault may have been the controller's. */
  private static ClusterRecord leaveHold(ClusterRecord record, Instant now, Hold hold) {
    Map<String, NodeRecord> nodes = new TreeMap<>();
    record.nodes().forEach((name, node) -> nodes.put(name, withGracePeriod(node, now)));
    ClusterRecord fresh = record.withNodes(nodes).graceSince(now).held(null);
    return fresh.withEvent(now, new ClusterEvent.HoldEnded(null, hold));
  }

  private static LivenessVerdict unproven(LivenessVerdict verdict) {
    if (!(verdict instanceof LivenessVerdict.Silent(Beat last, _, _, _, _))) {
      return verdict;
    }
    return last == null
        ? new LivenessVerdict.Unreadable("no beat since")
        : new LivenessVerdict.Alive(last);
  }

  private static NodeRecord withGracePeriod(NodeRecord node, Instant now) {
    LastBeat lastBeat = node.lastBeat();
    LastBeat fresh =
        lastBeat == null ? null : new LastBeat(lastBeat.boot(), lastBeat.sequence(), now);
    Presence presence = node.presence() == Presence.SILENT ? Presence.PRESENT : node.presence();
    return node.withLastBeat(fresh).present(presence);
  }
}
