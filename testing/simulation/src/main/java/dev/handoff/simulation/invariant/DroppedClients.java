package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Order;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says what {@link ServedDuringFaults} may expect while a firewall drops a group's clients. It goes
 * by the beats that evaluations have read, and by the journal.
 */
final class DroppedClients {
  /** By group, the owners for which an evaluation has read that the check passes. */
  private final Map<String, Set<String>> passed = new HashMap<>();

  /** By group, the owners that were reported as not reached, each with the boot that it was in. */
  private final Map<String, Map<String, String>> blamed = new HashMap<>();

  private final Set<String> warned = new HashSet<>();

  void observe(Fact fact, GroundTruth truth) {
    Ledger ledger = truth.ledger();
    if (fact instanceof Fact.Committed commit && ledger != null) {
      if (commit.creates()) {
        passed.clear();
      }
      for (GroupSpec group : ledger.spec().groups()) {
        noteBlame(group.name(), commit, truth);
        notePass(group, commit.view(), ledger, truth);
      }
      passed.keySet().removeIf(name -> ledger.spec().group(name).map(GroupSpec::outside).isEmpty());
      passed.values().forEach(nodes -> nodes.removeIf(node -> ledger.spec().node(node).isEmpty()));
    } else if (fact instanceof Fact.Stored) {
      passed.clear();
    }
  }

  private void noteBlame(String group, Fact.Committed commit, GroundTruth truth) {
    Map<String, String> nodes = blamed.computeIfAbsent(group, _ -> new HashMap<>());
    for (ClusterEvent event : commit.events()) {
      switch (event) {
        case ClusterEvent.WarningRaised(Warning warning, _) when isAbout(warning, group) ->
            warned.add(group);
        case ClusterEvent.HandoverBegun(String of, _, _, _, Cause.OutsideCheckFailed(String node))
            when of.equals(group) ->
            nodes.put(node, truth.node(node).lastBoot());
        case ClusterEvent.WarningCleared(Warning warning, _, _) when isAbout(warning, group) ->
            warned.remove(group);
        case ClusterEvent.OperatorActed(OperatorCommand.Cleanup(String target, String node), _)
            when target.equals(group) ->
            nodes.keySet().removeIf(any -> node == null || node.equals(any));
        default -> {}
      }
    }
    Ledger before = truth.formerLedger();
    String owner = before == null ? null : before.announced().group(group).owner();
    if (warned.contains(group) && owner != null) {
      nodes.put(owner, truth.node(owner).lastBoot());
    }
  }

  private static boolean isAbout(Warning warning, String group) {
    return warning.kind() == WarningKind.OUTSIDE_CHECK_FAILED && group.equals(warning.group());
  }

  private void notePass(GroupSpec group, FunctionView view, Ledger ledger, GroundTruth truth) {
    Ledger before = truth.formerLedger();
    String owner = ledger.announced().group(group.name()).owner();
    if (group.outside() == null
        || owner == null
        || before == null
        || truth.commandOf(view) != null
        || ledger.announced().hold() != null
        || !before.announced().group(group.name()).isServedBy(owner)) {
      return;
    }
    long epoch = truth.node(owner).order(group.name()).map(Order::epoch).orElse(0L);
    if (view.beats().stream()
        .filter(beat -> !beat.node().equals(owner) && !truth.node(beat.node()).isImpaired())
        .filter(beat -> ledger.announced().presence(beat.node()) == Announced.Presence.ONLINE)
        .flatMap(beat -> beat.findOutsideReport(group, owner).stream())
        .anyMatch(report -> report.passes() && report.epoch() == epoch)) {
      passed.computeIfAbsent(group.name(), _ -> new HashSet<>()).add(owner);
      Objects.requireNonNull(blamed.get(group.name())).remove(owner);
    }
  }

  /** Whether the group's check has ever passed, and another node is well enough to run it now. */
  boolean canBeSeen(Fact.Unanswered request, GroundTruth truth) {
    return !passed.getOrDefault(request.group(), Set.of()).isEmpty()
        && request.spares().stream().anyMatch(spare -> !truth.node(spare).anyFault().holds());
  }

  /**
   * Whether the spec asks for a move, the check has passed on this node, and no move is used up.
   */
  boolean mustLeave(GroupSpec group, @Nullable String node, GroundTruth truth) {
    OutsideCheck check = group.outside();
    return check != null
        && check.onFail() == OutsideCheck.OnFail.MOVE
        && passed.getOrDefault(group.name(), new HashSet<>()).contains(node)
        && blamed.getOrDefault(group.name(), Map.of()).entrySet().stream()
            .filter(other -> !other.getKey().equals(node))
            .noneMatch(other -> truth.node(other.getKey()).lastBoot().equals(other.getValue()));
  }
}
