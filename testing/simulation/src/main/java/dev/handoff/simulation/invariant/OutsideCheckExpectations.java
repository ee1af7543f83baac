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
 * Tells {@link FailoverAndAlertInTime} what to expect of the outside check while the owner's
 * firewall drops client traffic: whether Handoff can detect the outage, and whether it must move
 * the group. The answers come from the journal and from the heartbeats that evaluations have read.
 *
 * <p>A move is <em>tentative</em> if it takes the group from an owner that has not passed the check
 * since it got the group. The node that reported the failure may itself be the blocked one, so
 * Handoff may have to undo such a move. The controller calls it a guess. See "A new owner that
 * never passes" in internals/special-cases.md.
 */
final class OutsideCheckExpectations {
  /**
   * How often the outside check may move a group while no owner passes the check: once away from
   * the first owner, and once back.
   */
  private static final int MAX_TENTATIVE_MOVES = 2;

  /**
   * For each group, the nodes that have passed the outside check as its owner, according to a
   * heartbeat that an evaluation has read.
   */
  private final Map<String, Set<String>> passedOwners = new HashMap<>();

  /**
   * For each group, the nodes that the journal reported as failing the outside check while they
   * were its owner. Each node is mapped to its boot ID at that time, because a reboot clears the
   * failure.
   */
  private final Map<String, Map<String, String>> failedOwnerBoots = new HashMap<>();

  /** The groups for which the warning about a failed outside check is currently raised. */
  private final Set<String> groupsWithWarning = new HashSet<>();

  private final Map<String, Ownership> ownerships = new HashMap<>();

  /**
   * The outside check's results for a group's current owner, and how that owner got the group.
   *
   * <p>A check can pass without any evaluation reading the result. This class therefore
   * distinguishes passes that the controller has certainly seen from passes that it may have seen.
   */
  private static final class Ownership {
    /**
     * The current owner, if an evaluation has read that it passed the check since it got the group.
     * Otherwise null.
     */
    @Nullable String ownerSeenPassing;

    /**
     * The nodes that have really passed the check since the group last settled on a different node,
     * whether or not an evaluation has read the result.
     */
    final Set<String> nodesThatReallyPassed = new HashSet<>();

    /**
     * The previous owner, if the outside check took the group from it before it had ever passed.
     * Otherwise null. If the current owner fails the check too, the group must go back to this
     * node.
     */
    @Nullable String previousOwnerThatNeverPassed;

    /**
     * The previous owner, if it failed the outside check and then lost the group through a
     * tentative move or a switchover. Otherwise null. If the group returns to this node before the
     * current owner has passed, that move counts as undone.
     */
    @Nullable String previousOwnerThatFailed;

    /**
     * How often the outside check has moved the group away from an owner that had not passed. A
     * passed check or {@code handoff cleanup} resets the count.
     */
    int tentativeMoves;

    /** For each backup, the last time at which it failed the outside check that the owner runs. */
    final Map<String, Long> backupFailedAtNanos = new HashMap<>();
  }

  void observe(Fact fact, GroundTruth truth, long nowNanos) {
    Ledger ledger = truth.ledger();
    if (fact instanceof Fact.Committed commit && ledger != null) {
      if (commit.createsRecord()) {
        passedOwners.clear();
      }
      commit.events().forEach(event -> updateOwnership(event, ledger));
      for (GroupSpec group : ledger.spec().groups()) {
        updateFailedOwners(group.name(), commit, truth);
        recordPassSeenByController(group, commit.view(), ledger, truth);
      }
      passedOwners
          .keySet()
          .removeIf(name -> ledger.spec().group(name).map(GroupSpec::outside).isEmpty());
      passedOwners
          .values()
          .forEach(nodes -> nodes.removeIf(node -> ledger.spec().node(node).isEmpty()));
    } else if (fact instanceof Fact.RecordChanged) {
      passedOwners.clear();
    } else if (fact instanceof Fact.OutsideCheckRan check
        && check.passed()
        && check.node() != null) {
      ownershipOf(check.group()).nodesThatReallyPassed.add(check.node());
    } else if (fact instanceof Fact.BackupFailedOutsideCheck(_, String group, String node)) {
      ownershipOf(group).backupFailedAtNanos.put(node, nowNanos);
    }
  }

  private void updateOwnership(ClusterEvent event, Ledger ledger) {
    switch (event) {
      case ClusterEvent.HandoverBegun(String group, String from, String to, _, Cause cause)
          when !Objects.equals(from, to) -> {
        Ownership ownership = ownershipOf(group);
        boolean isTentative =
            cause instanceof Cause.OutsideCheckFailed && ownership.ownerSeenPassing == null;
        boolean undoesTentativeMove =
            to != null
                && ownership.ownerSeenPassing == null
                && to.equals(ownership.previousOwnerThatFailed);
        ownership.tentativeMoves =
            undoesTentativeMove
                ? MAX_TENTATIVE_MOVES
                : ownership.tentativeMoves + (isTentative ? 1 : 0);
        boolean leavesFailedOwner =
            from != null
                && cause.isSwitchover()
                && failedOwnerBoots.getOrDefault(group, Map.of()).containsKey(from);
        ownership.previousOwnerThatFailed = isTentative || leavesFailedOwner ? from : null;
        ownership.previousOwnerThatNeverPassed =
            isTentative && !ownership.nodesThatReallyPassed.contains(from) ? from : null;
        ownership.ownerSeenPassing = null;
      }
      case ClusterEvent.OwnerChanged ownerChange ->
          ownershipOf(ownerChange.group())
              .nodesThatReallyPassed
              .retainAll(Set.of(ownerChange.to()));
      case ClusterEvent.OperatorActed(OperatorCommand.Cleanup(String target, String node), _)
          when node == null ->
          ownershipOf(ledger.intent().groupOf(target)).tentativeMoves = 0;
      default -> {}
    }
  }

  private Ownership ownershipOf(String group) {
    return ownerships.computeIfAbsent(group, _ -> new Ownership());
  }

  /** Updates which nodes the journal has reported as failing the group's outside check. */
  private void updateFailedOwners(String group, Fact.Committed commit, GroundTruth truth) {
    Map<String, String> failedOwners =
        failedOwnerBoots.computeIfAbsent(group, _ -> new HashMap<>());
    for (ClusterEvent event : commit.events()) {
      switch (event) {
        case ClusterEvent.WarningRaised(Warning warning, _)
            when isOutsideCheckWarningFor(warning, group) ->
            groupsWithWarning.add(group);
        case ClusterEvent.HandoverBegun(
                String movedGroup,
                _,
                _,
                _,
                Cause.OutsideCheckFailed(String node))
            when movedGroup.equals(group) ->
            failedOwners.put(node, truth.node(node).currentBoot());
        case ClusterEvent.WarningCleared(Warning warning, _, _, _)
            when isOutsideCheckWarningFor(warning, group) ->
            groupsWithWarning.remove(group);
        case ClusterEvent.OperatorActed(OperatorCommand.Cleanup(String target, String node), _)
            when target.equals(group) ->
            failedOwners.keySet().removeIf(failedOwner -> node == null || node.equals(failedOwner));
        default -> {}
      }
    }
    Ledger before = truth.previousLedger();
    String owner = before == null ? null : before.journal().group(group).owner();
    if (groupsWithWarning.contains(group) && owner != null) {
      failedOwners.put(owner, truth.node(owner).currentBoot());
    }
  }

  private static boolean isOutsideCheckWarningFor(Warning warning, String group) {
    return warning.kind() == WarningKind.OUTSIDE_CHECK_FAILED && group.equals(warning.group());
  }

  /**
   * Records a pass if the committing evaluation has read a healthy backup's report that the group's
   * settled owner passes the outside check.
   */
  private void recordPassSeenByController(
      GroupSpec group, InvocationView view, Ledger ledger, GroundTruth truth) {
    Ledger before = truth.previousLedger();
    String owner = ledger.journal().group(group.name()).owner();
    if (group.outside() == null
        || owner == null
        || before == null
        || truth.commandOf(view) != null
        || ledger.journal().clusterHold() != null
        || !before.journal().group(group.name()).isServedBy(owner)) {
      return;
    }
    long epoch = truth.node(owner).order(group.name()).map(Order::epoch).orElse(0L);
    if (view.beats().stream()
        .filter(beat -> !beat.node().equals(owner) && !truth.node(beat.node()).isOutOfContact())
        .filter(beat -> ledger.journal().presence(beat.node()) == JournalState.Presence.ONLINE)
        .flatMap(beat -> beat.findOutsideReport(group, owner).stream())
        .anyMatch(report -> report.passes() && report.epoch() == epoch)) {
      passedOwners.computeIfAbsent(group.name(), _ -> new HashSet<>()).add(owner);
      Objects.requireNonNull(failedOwnerBoots.get(group.name())).remove(owner);
      ownershipOf(group.name()).ownerSeenPassing = owner;
      ownershipOf(group.name()).tentativeMoves = 0;
    }
  }

  /**
   * Returns whether Handoff can detect that the owner drops client traffic. That requires an
   * outside check that has passed before, and a node without any fault to run the check now.
   */
  boolean canDetectOutage(Fact.RequestUnanswered request, GroundTruth truth) {
    return !passedOwners.getOrDefault(request.group(), Set.of()).isEmpty()
        && request.availableNodes().stream()
            .anyMatch(availableNode -> !truth.node(availableNode).anyFault().isTrue());
  }

  /**
   * Returns whether the failing outside check obliges Handoff to move the group from {@code owner}
   * to {@code availableNode}.
   *
   * <p>An owner that has passed the check since it got the group loses the group only with {@code
   * on-fail: move}. An owner that has not passed loses it regardless of {@code on-fail}, unless the
   * other node is about to be terminated, or a tentative move has already been undone. Neither
   * loses it to a node that fails the check too, because two nodes cannot tell which is blocked.
   */
  boolean mustMoveGroup(
      GroupSpec group,
      @Nullable String owner,
      String availableNode,
      GroundTruth truth,
      long nowNanos) {
    OutsideCheck check = group.outside();
    if (check == null || owner == null) {
      return false;
    }
    Ownership ownership = ownershipOf(group.name());
    boolean hasOnFailMove = check.onFail() == OutsideCheck.OnFail.MOVE;
    Long backupFailedAtNanos = ownership.backupFailedAtNanos.get(availableNode);
    boolean bothNodesFailCheck =
        backupFailedAtNanos != null
            && nowNanos - backupFailedAtNanos < TimeLimits.SCHEDULE_INTERVAL.toNanos();
    if (owner.equals(ownership.ownerSeenPassing)) {
      return hasOnFailMove && !bothNodesFailCheck;
    }
    return (hasOnFailMove || !ownership.nodesThatReallyPassed.contains(owner))
        && !bothNodesFailCheck
        && !truth.hasTerminationNotice(availableNode)
        && ownership.tentativeMoves < MAX_TENTATIVE_MOVES
        && (availableNode.equals(ownership.previousOwnerThatNeverPassed)
            || !hasFailedAsOwner(group.name(), availableNode, truth));
  }

  /**
   * Returns whether a node has failed the outside check as the group's owner, and has not rebooted
   * since.
   */
  private boolean hasFailedAsOwner(String group, String node, GroundTruth truth) {
    return truth
        .node(node)
        .currentBoot()
        .equals(failedOwnerBoots.getOrDefault(group, Map.of()).get(node));
  }
}
