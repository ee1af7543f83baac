package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link NoMoveWithoutReason} that checks every warning and every handover that the
 * journal attributes to a failed outside check. The check must really have passed before and failed
 * recently, and the rules in internals/special-cases.md must allow the move.
 *
 * <p>A move is <em>tentative</em> if the old owner had not passed the check since it got the group,
 * or if the new owner has failed before. The controller may undo a tentative move once, and must
 * then stop moving the group between those two nodes.
 *
 * <p>If the check failed although clients were served, the move is excused as {@link
 * Excuse#FALSE_ALARM}.
 */
final class OutsideCheckCauses {
  /** A group on one node. A null node stands for the group on any node. */
  private record GroupOnNode(String group, @Nullable String node) {}

  /**
   * A move of a group away from a node that failed the outside check.
   *
   * @param boot the node's boot ID in the heartbeat that the controller had read
   * @param isTentative whether the controller may undo the move, because the node had not passed
   *     the check since it got the group, or because the move's target had failed before
   */
  private record MoveAway(String node, String boot, boolean isTentative) {}

  private final long maxCauseAgeNanos;
  private final Set<GroupOnNode> everPassed = new HashSet<>();

  /** When the outside check last failed, for each group and node. */
  private final Map<GroupOnNode, Long> lastFailedNanos = new HashMap<>();

  /**
   * When the outside check last failed while a real client would have failed too, for each group
   * and node.
   */
  private final Map<GroupOnNode, Long> lastFailedForClientsNanos = new HashMap<>();

  private final Map<String, MoveAway> lastMoveByGroup = new HashMap<>();

  /**
   * The nodes that have not passed a group's outside check as its owner since they got the group,
   * or since they failed the check as a backup. A failed check may move the group off these nodes
   * even without {@code on-fail: move}.
   */
  private final Set<GroupOnNode> notPassedAsOwner = new HashSet<>();

  /**
   * For each group, the two nodes of a tentative move that was undone. The outside check must not
   * move the group between them again until it passes, or until {@code handoff cleanup} or a new
   * spec.
   */
  private final Map<String, List<String>> undoneMoveByGroup = new HashMap<>();

  /**
   * The nodes on which the controller has begun an attempt despite a past failure, and that have
   * not become the group's owner since.
   */
  private final Set<GroupOnNode> attemptTargets = new HashSet<>();

  /**
   * Creates a checker that accepts a failed outside check as a cause for {@code maxCauseAgeNanos}.
   */
  OutsideCheckCauses(long maxCauseAgeNanos) {
    this.maxCauseAgeNanos = maxCauseAgeNanos;
  }

  void observe(Fact fact, GroundTruth truth, Invariant.Violations violations) {
    Ledger ledger = truth.ledger();
    if (fact instanceof Fact.OutsideCheckRan check && ledger != null) {
      recordCheckResult(check, ledger, violations.nowNanos());
    } else if (fact instanceof Fact.Committed commit && ledger != null) {
      for (ClusterEvent event : commit.events()) {
        checkEntry(event, commit.view(), ledger, truth, violations);
        applyJournalEntry(event);
      }
    } else if (fact instanceof Fact.BackupFailedOutsideCheck(_, String group, String node)) {
      notPassedAsOwner.add(new GroupOnNode(group, node));
    } else if (fact instanceof Fact.RecordChanged) {
      forgetMoves();
    }
  }

  private void forgetMoves() {
    lastMoveByGroup.clear();
    undoneMoveByGroup.clear();
  }

  /**
   * Returns whether the group's outside check really failed on this node at any moment since {@code
   * sinceNanos}.
   */
  boolean hasFailedSince(String group, String node, long sinceNanos) {
    return lastFailedNanos.getOrDefault(new GroupOnNode(group, node), Long.MIN_VALUE) >= sinceNanos;
  }

  /**
   * Updates the state for journal entries that allow further moves: a new spec, a cleanup, an
   * attempt, or a change of owner.
   */
  private void applyJournalEntry(ClusterEvent event) {
    switch (event) {
      case ClusterEvent.SpecApplied _, ClusterEvent.OperatorActed(OperatorCommand.Cleanup _, _) ->
          forgetMoves();
      case ClusterEvent.RetryBegun retry ->
          attemptTargets.add(new GroupOnNode(retry.group(), retry.node()));
      case ClusterEvent.HandoverBegun(String group, _, String to, _, _) ->
          lastMoveByGroup.computeIfPresent(
              group, (_, move) -> move.node().equals(to) ? null : move);
      case ClusterEvent.OwnerChanged ownerChange
          when !ownerChange.to().equals(ownerChange.from()) -> {
        notPassedAsOwner.add(new GroupOnNode(ownerChange.group(), ownerChange.to()));
        attemptTargets.remove(new GroupOnNode(ownerChange.group(), ownerChange.to()));
      }
      default -> {}
    }
  }

  private void recordCheckResult(Fact.OutsideCheckRan check, Ledger ledger, long nowNanos) {
    String group = check.group();
    if (check.passed()) {
      if (check.node() != null && ledger.journal().group(group).isServedBy(check.node())) {
        notPassedAsOwner.remove(new GroupOnNode(group, check.node()));
        undoneMoveByGroup.remove(group);
      }
      everPassed.addAll(
          List.of(new GroupOnNode(group, check.node()), new GroupOnNode(group, null)));
      return;
    }
    // If the check goes to the group's floating address, a failure counts against the owner, even
    // if the address currently points to another machine.
    boolean checksFloatingAddress =
        ledger.spec().group(group).flatMap(GroupSpec::sharedAddress).isPresent();
    GroupOnNode groupOnNode =
        new GroupOnNode(
            group, checksFloatingAddress ? ledger.journal().group(group).owner() : check.node());
    lastFailedNanos.put(groupOnNode, nowNanos);
    if (!check.wouldServeClients()) {
      lastFailedForClientsNanos.put(groupOnNode, nowNanos);
    }
  }

  private void checkEntry(
      ClusterEvent event,
      InvocationView view,
      Ledger ledger,
      GroundTruth truth,
      Invariant.Violations violations) {
    if (event instanceof ClusterEvent.HandoverBegun begun
        && begun.cause() instanceof Cause.OutsideCheckFailed(String node)) {
      checkMove(begun, node, view, truth, violations);
    } else if (event instanceof ClusterEvent.WarningRaised(Warning warning, Duration lasted)
        && warning.kind() == WarningKind.OUTSIDE_CHECK_FAILED
        // Daily reminders of the warning are not checked. They continue until the check passes,
        // even if it has not run recently.
        && lasted.toDays() == 0) {
      String group = Objects.requireNonNull(warning.group());
      Ledger before = Objects.requireNonNullElse(truth.previousLedger(), ledger);
      GroupOnNode groupOnNode = new GroupOnNode(group, before.journal().group(group).owner());
      checkFailureWasReal(event, groupOnNode, new GroupOnNode(group, null), truth, violations);
    }
  }

  /** Checks a handover away from {@code node} whose stated cause is a failed outside check. */
  private void checkMove(
      ClusterEvent.HandoverBegun begun,
      String node,
      InvocationView view,
      GroundTruth truth,
      Invariant.Violations violations) {
    ClusterSpec spec = Objects.requireNonNull(truth.ledger()).spec();
    String group = begun.group();
    GroupOnNode groupOnNode = new GroupOnNode(group, node);
    // Colocated groups move together, so the cause may be the failed check of any of them. Find the
    // latest failure among the groups whose check the node has not passed as owner.
    Optional<GroupOnNode> failureBeforeFirstPass =
        spec.colocatedWith(Set.of(group)).stream()
            .map(colocated -> new GroupOnNode(colocated, node))
            .filter(colocated ->
                notPassedAsOwner.contains(colocated) && lastFailedNanos.containsKey(colocated))
            .max(
                Comparator.comparingLong(colocated -> lastFailedNanos.getOrDefault(colocated, 0L)));
    GroupOnNode mustHavePassed =
        failureBeforeFirstPass
            .map(colocated -> new GroupOnNode(colocated.group(), null))
            .orElse(groupOnNode);
    checkFailureWasReal(
        begun, failureBeforeFirstPass.orElse(groupOnNode), mustHavePassed, truth, violations);

    boolean isAttempt = attemptTargets.contains(new GroupOnNode(group, begun.to()));
    MoveAway previousMove =
        lastMoveByGroup.put(
            group,
            new MoveAway(node, view.boot(node), failureBeforeFirstPass.isPresent() || isAttempt));
    if (previousMove != null && previousMove.node().equals(node)) {
      // The group is still leaving the same node, and only the target of the move has changed.
      return;
    }
    boolean movesBack =
        previousMove != null
            && previousMove.node().equals(begun.to())
            && truth.node(previousMove.node()).currentBoot().equals(previousMove.boot());
    if (undoneMoveByGroup
        .getOrDefault(group, List.of())
        .containsAll(Arrays.asList(node, begun.to()))) {
      violations.report(begun + ", but a move for that reason has been undone already");
    } else if (failureBeforeFirstPass.isEmpty()) {
      if (!hasOnFailMove(spec, group)) {
        violations.report(begun + ", but the spec asks for no move");
      } else if (movesBack && !isAttempt) {
        violations.report(begun + ", but it has left that node for this reason already");
      }
    } else if (previousMove != null && movesBack && previousMove.isTentative()) {
      undoneMoveByGroup.put(group, List.of(node, previousMove.node()));
    } else if (movesBack && spec.nodes().size() == 2) {
      violations.report(begun + ", but only the node that failed the check reports that");
    }
  }

  private static boolean hasOnFailMove(ClusterSpec spec, String group) {
    return spec.group(group)
        .map(GroupSpec::outside)
        .filter(check -> check.onFail() == OutsideCheck.OnFail.MOVE)
        .isPresent();
  }

  /**
   * Reports a violation unless the outside check has passed at {@code mustHavePassed} at some time,
   * and has recently failed at {@code mustHaveFailed}.
   */
  private void checkFailureWasReal(
      ClusterEvent event,
      GroupOnNode mustHaveFailed,
      GroupOnNode mustHavePassed,
      GroundTruth truth,
      Invariant.Violations violations) {
    // Look back one more heartbeat timeout. If the node that ran the check has died, its last
    // report stays valid until the node is declared unreachable.
    long sinceNanos =
        violations.nowNanos() - maxCauseAgeNanos - truth.slowestBeatSettings().timeout().toNanos();
    if (!everPassed.contains(mustHavePassed)) {
      violations.report(event + ", but the check has never passed");
    } else if (lastFailedNanos.getOrDefault(mustHaveFailed, Long.MIN_VALUE) < sinceNanos) {
      violations.report(event + ", but no check has failed there lately");
    } else if (lastFailedForClientsNanos.getOrDefault(mustHaveFailed, Long.MIN_VALUE)
        < sinceNanos) {
      violations.excuse(Excuse.FALSE_ALARM);
    }
  }
}
