package dev.handoff.controller.decision;

import dev.handoff.controller.handover.HandoverContext;
import dev.handoff.controller.handover.Handovers;
import dev.handoff.controller.handover.Holders;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.Verdict;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.OperatorConstraint;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.Hold;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The decision function: what was read in, what is to be committed and done out. The same code runs
 * in the functions, in the lab and in the simulation.
 *
 * <p>Static stability: while every node is silent the fault is more likely on our side than on all
 * of theirs, so nothing is moved and nobody is declared lost until one is heard again. The same
 * while too many clusters lose nodes at once.
 */
public final class Controller {

  /** Nodes that clusters lose within this time of each other are lost at once. */
  public static final Duration LOSSES_COUNT_FOR = Duration.ofMinutes(5);

  private Controller() {}

  /** Decides about one cluster. */
  public static Decision decide(Snapshot snapshot) {
    Map<String, Verdict> verdicts = Liveness.judge(snapshot.evidence());
    ClusterRecord read = snapshot.record();
    ClusterRecord record =
        read.withEachGroup(group -> Holders.observed(read, group, snapshot.evidence().readings()));
    Deletion deletion = record.deletion();
    boolean leading = deletion != null && deletion.policy() instanceof DeletionPolicy.MoveTo;
    if (deletion != null && (deletion.done() || !leading)) {
      return DeletionSteps.next(snapshot, record, verdicts, deletion);
    }
    if (allSilent(verdicts)) {
      return new Decision(hold(record, snapshot.now(), new Hold.AllSilent()), verdicts, Map.of());
    }
    if (snapshot.losses() != null && snapshot.losses().exceedSelfPreservation()) {
      Hold ours =
          new Hold.SelfPreservation(snapshot.losses().losing(), snapshot.losses().clusters());
      return new Decision(hold(record, snapshot.now(), ours), verdicts, Map.of());
    }
    Hold hold = record.hold();
    if (hold != null) {
      if (noneAlive(verdicts)) {
        return new Decision(record, verdicts, Map.of());
      }
      record = leaveHold(record, snapshot.now(), hold);
      verdicts.replaceAll((_, verdict) -> unproven(verdict));
    }
    record = NodeStatusUpdate.apply(record, verdicts, snapshot.now());
    record = Moves.withoutExpired(record, snapshot.now());
    if (record.maintenance() || unreadable(verdicts)) {
      return new Decision(record, verdicts, Map.of());
    }

    record = ExpiryWarnings.of(record, verdicts, snapshot.now());
    Map<String, PlacementDecision> choices =
        TargetSelection.choose(record, verdicts, snapshot.now());
    Decision decision = advance(snapshot, record, verdicts, choices);
    return deletion == null
        ? decision
        : DeletionSteps.ifArrived(decision, deletion, snapshot.now());
  }

  /** Takes the next step of every group. */
  static Decision advance(
      Snapshot snapshot,
      ClusterRecord record,
      Map<String, Verdict> verdicts,
      Map<String, PlacementDecision> choices) {
    Map<String, Step> steps = new TreeMap<>();
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    List<OperatorConstraint> constraints = new ArrayList<>(record.constraints());
    ClusterRecord told = record;
    for (GroupSpec group : record.spec().groups()) {
      PlacementDecision choice = choices.get(group.name());
      if (choice == null) {
        throw new IllegalStateException("placement left out " + group.name());
      }
      Step step = step(snapshot, record, verdicts, group, choice);
      steps.put(group.name(), step);
      groups.put(group.name(), step.next());
      for (ClusterEvent happening : step.events()) {
        told = told.withEvent(snapshot.now(), happening);
      }
      if (step instanceof Step.GiveUp giveUp) {
        constraints.add(given(group, giveUp));
      }
    }
    ClusterRecord next =
        told.withGroups(groups).withConstraints(Moves.arrived(constraints, groups));
    return new Decision(next, verdicts, steps);
  }

  private static Step step(
      Snapshot snapshot,
      ClusterRecord record,
      Map<String, Verdict> verdicts,
      GroupSpec group,
      PlacementDecision choice) {
    if (record.group(group.name()).epoch() == 0) {
      Optional<Step> first = FirstStart.step(record, group, verdicts, snapshot.now());
      if (first.isPresent()) {
        return first.get();
      }
    }
    HandoverContext context =
        new HandoverContext(
            record.spec(),
            group,
            choice,
            verdicts,
            storedOrders(snapshot, record, group),
            snapshot.places(),
            snapshot.results(),
            snapshot.ownMoves().contains(group.name()),
            snapshot.fences(),
            snapshot.lateBound(),
            snapshot.now());
    Step next = Handovers.advance(context, PendingProbes.update(record, group, verdicts));
    // The node is banned already, and something else keeps the group there.
    boolean again =
        next instanceof Step.GiveUp up && record.constraints().contains(given(group, up));
    if (again) {
      return new Step.WaitForNode(next.next());
    }
    return next instanceof Step.NoChange && PendingProbes.isReportOnItsWay(next.next(), verdicts)
        ? new Step.RequeueAfter(next.next(), record.spec().beat().interval())
        : next;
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
      Map<String, Long> forgiven = NodeOrders.forgiven(record.node(node), group);
      orders.of(group.name()).ifPresent(order -> stored.put(node, order.forgiving(forgiven)));
    });
    return stored;
  }

  /** A node that could not start the group is left alone until somebody has cleaned up there. */
  private static OperatorConstraint given(GroupSpec group, Step.GiveUp giveUp) {
    return new OperatorConstraint(
        group.name(), giveUp.node(), OperatorConstraint.Kind.START_FAILED, null);
  }

  private static boolean allSilent(Map<String, Verdict> verdicts) {
    return verdicts.values().stream().anyMatch(Verdict.Silent.class::isInstance)
        && verdicts.values().stream()
            .noneMatch(v -> v instanceof Verdict.Alive || v instanceof Verdict.Suspect);
  }

  private static boolean noneAlive(Map<String, Verdict> verdicts) {
    return verdicts.values().stream().noneMatch(Verdict.Alive.class::isInstance);
  }

  /** Nobody can be read: nothing may be concluded. */
  private static boolean unreadable(Map<String, Verdict> verdicts) {
    return verdicts.values().stream().allMatch(Verdict.Unreadable.class::isInstance);
  }

  private static ClusterRecord hold(ClusterRecord record, Instant now, Hold hold) {
    boolean sameKind = record.hold() != null && record.hold().getClass() == hold.getClass();
    return sameKind ? record : record.held(hold).withEvent(now, new ClusterEvent.Held(null, hold));
  }

  /** On leaving a hold every node gets a fresh window: the silence so far may have been ours. */
  private static ClusterRecord leaveHold(ClusterRecord record, Instant now, Hold hold) {
    Map<String, NodeRecord> nodes = new TreeMap<>();
    record.nodes().forEach((name, node) -> nodes.put(name, freshened(node, now)));
    ClusterRecord fresh = record.withNodes(nodes).graceSince(now).held(null);
    return fresh.withEvent(now, new ClusterEvent.HoldEnded(null, hold));
  }

  private static Verdict unproven(Verdict verdict) {
    if (!(verdict instanceof Verdict.Silent(Beat last, _, _))) {
      return verdict;
    }
    return last == null ? new Verdict.Unreadable("no beat since") : new Verdict.Alive(last);
  }

  private static NodeRecord freshened(NodeRecord node, Instant now) {
    LastBeat lastBeat = node.lastBeat();
    LastBeat fresh =
        lastBeat == null ? null : new LastBeat(lastBeat.boot(), lastBeat.sequence(), now);
    Presence presence = node.presence() == Presence.SILENT ? Presence.PRESENT : node.presence();
    return node.withLastBeat(fresh).present(presence);
  }
}
