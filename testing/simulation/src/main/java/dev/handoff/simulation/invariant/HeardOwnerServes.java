package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Announced.Presence;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The guarantee of failsafe mode: an owner that has lost the store, and that all its peers hear,
 * stops only if an order says so, or if another node may start.
 *
 * <p>It looks at each service that stops on a node which has read no orders for as long as
 * isolation takes. The cluster must have been in working order since shortly before that node's
 * last contact: the beacons need a few beats to learn of each other.
 */
final class HeardOwnerServes implements Invariant {

  /** Faults that harm no link, beacon or service, and do not keep orders from being stored. */
  private static final Set<FaultKind> HARMLESS =
      EnumSet.of(
          FaultKind.CUT,
          FaultKind.STORE_OUTAGE,
          FaultKind.NODE_LEAVE,
          FaultKind.PEERS_UNREADABLE,
          FaultKind.PEERS_LATE,
          FaultKind.GATEWAY_LOST,
          FaultKind.PROBE_BLIND,
          FaultKind.NODE_CLOCK_JUMP,
          FaultKind.NOTIFIER_FAILS,
          FaultKind.JOURNAL_DOWN,
          FaultKind.FENCE_FAILS,
          FaultKind.OPERATOR,
          FaultKind.FORGOTTEN,
          FaultKind.WRONG_SPEC,
          FaultKind.SPEC_CHANGE);

  /** Until when something disturbs the whole cluster. */
  private long disturbedNanos;

  /** When the controller last had a reason to give each node a new order, or to replace it. */
  private final Map<String, Long> reasonNanos = new HashMap<>();

  /** When the journal last said something else of each node. */
  private final Map<String, Long> presenceNanos = new HashMap<>();

  @Override
  public String name() {
    return "heard-owner-serves";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.FaultBegan began when !HARMLESS.contains(began.fault().kind()) ->
          // A fault of a test has no duration, and may never end.
          disturbedNanos =
              Math.max(
                  disturbedNanos,
                  began.fault().lastingNanos() == 0 ? Long.MAX_VALUE : began.fault().untilNanos());
      case Fact.FaultBegan began when began.fault().kind() == FaultKind.NODE_LEAVE ->
          reasonNanos.put(
              truth.spec().nodes().get(began.fault().node()).name(), violations.nowNanos());
      case Fact.Stored _ -> note(truth, violations.nowNanos());
      case Fact.ServiceChanged changed when !changed.running() -> check(changed, truth, violations);
      default -> {}
    }
  }

  private void note(GroundTruth truth, long nowNanos) {
    Ledger before = truth.formerLedger();
    Ledger after = truth.ledger();
    if (before == null
        || after == null
        || !before.spec().nodes().equals(after.spec().nodes())
        || !Objects.equals(before.spec().beat().link(), after.spec().beat().link())) {
      disturbedNanos = Math.max(disturbedNanos, nowNanos);
      return;
    }
    for (NodeSpec spec : after.spec().nodes()) {
      String node = spec.name();
      Presence was = before.announced().presence(node);
      Presence is = after.announced().presence(node);
      boolean lostNow = was == Presence.ONLINE && is == Presence.UNREACHABLE;
      if (was != is && !lostNow) {
        presenceNanos.put(node, nowNanos);
      }
      // What happens to a node's groups after it is declared lost is the effect, and no reason.
      boolean reason =
          lostNow
              ? !isSettledOwner(before, node) || isReplaceable(before, after, node, truth)
              : was == Presence.ONLINE
                  && !(isSettledOwner(before, node) && isSettledOwner(after, node));
      if (reason) {
        reasonNanos.put(node, nowNanos);
      }
    }
  }

  /** Whether a node owns a group, and has nothing left to do for any group. */
  private static boolean isSettledOwner(Ledger ledger, String node) {
    List<Announced.Group> its =
        ledger.spec().groups().stream()
            .map(group -> ledger.announced().group(group.name()))
            .filter(group -> group.parties().contains(node))
            .toList();
    return !its.isEmpty() && its.stream().allMatch(group -> group.isServedBy(node));
  }

  private static boolean isReplaceable(
      Ledger before, Ledger after, String node, GroundTruth truth) {
    return !after.intent().demandsMaintenance(truth, after.atNanos())
        && before.spec().groups().stream()
            .map(GroupSpec::name)
            .filter(group -> node.equals(before.announced().group(group).owner()))
            .anyMatch(group ->
                after.spec().nodes().stream()
                    .anyMatch(
                        peer -> after.bar(group, peer.name(), truth, after.atNanos()).isEmpty()));
  }

  private void check(Fact.ServiceChanged stop, GroundTruth truth, Violations violations) {
    Ledger ledger = truth.ledger();
    NodeGroundTruth owner = truth.node(stop.node());
    if (ledger == null
        || ledger.spec().beat().link() == null
        || owner.isTakenAway()
        || owner.isLeaving()
        || !owner.isExclusive(stop.service())) {
      return;
    }
    BeatSpec slowest = truth.slowestBeat();
    long learnNanos = slowest.interval().multipliedBy(6).plus(Duration.ofSeconds(10)).toNanos();
    long sinceNanos = owner.lastOrdersNanos() - learnNanos;
    boolean cutOff =
        violations.nowNanos() - owner.lastOrdersNanos()
                >= slowest.interval().multipliedBy(2).plus(slowest.quietDelay()).toNanos()
            && owner.wasImpairedSince(violations.nowNanos());
    long lastStopNanos = sinceNanos - truth.longestStop().toNanos();
    if (!cutOff
        || disturbedNanos >= lastStopNanos
        || truth.specChangedBetween(lastStopNanos, owner.lastOrdersNanos())
        || reasonNanos.getOrDefault(stop.node(), 0L) >= lastStopNanos) {
      return;
    }
    List<String> members =
        ledger.spec().nodes().stream()
            .map(NodeSpec::name)
            .filter(node ->
                ledger.announced().presence(node) != Presence.SHUT_DOWN
                    || presenceNanos.getOrDefault(node, 0L) >= sinceNanos)
            .toList();
    boolean heard =
        members.size() > 1
            && members.contains(stop.node())
            && members.stream()
                .allMatch(node ->
                    presenceNanos.getOrDefault(node, 0L) < sinceNanos
                        && truth.node(node).hasRunItsBeaconSince(sinceNanos)
                        && truth.node(node).lastOrdersNanos() >= sinceNanos + learnNanos / 2);
    if (heard) {
      violations.report(
          "%s stopped on %s, which all peers heard, although no other node could start it"
              .formatted(stop.service(), stop.node()));
    }
  }
}
