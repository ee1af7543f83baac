package dev.handoff.controller.operation;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.switchover.SwitchoverProbation;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a command that would leave a group without a node to serve it, unless the operator has
 * consented.
 *
 * <p>The guard checks the record that is about to be committed, so it also covers concurrent
 * commands. For example, if a job puts both nodes on standby at once, the second command loses the
 * compare-and-swap, is decided again, and is refused.
 */
final class LastServerGuard {
  private final Evidence evidence;
  private final ClusterRecord next;
  private final PlacementPreview before;
  private final PlacementPreview after;

  /**
   * Creates a guard that compares the placement before a command with the placement after it.
   *
   * @param evidence the current record and the nodes' heartbeats
   * @param next the record that the command would commit
   */
  LastServerGuard(Evidence evidence, ClusterRecord next) {
    this.evidence = evidence;
    this.next = next;
    this.before = PlacementPreview.of(evidence);
    this.after = before.withRecord(next);
  }

  /**
   * Returns a refusal if the granted command risks an outage to which the operator has not
   * consented, and otherwise the result to commit. For {@code standby} and {@code ban}, that result
   * also allows the resulting switchovers to be rolled back if they fail.
   */
  static OperationResult refuseIfOutageNotAgreed(
      Evidence evidence, OperatorCommand command, Granted granted) {
    return switch (command) {
      case OperatorCommand.Standby _, OperatorCommand.Ban _ -> {
        var guard = new LastServerGuard(evidence, granted.next());
        yield guard
            .refuseIfOutageRisk(command, "add --yes to do it")
            .filter(_ -> command.lacksConsent())
            .orElseGet(() -> new Granted(guard.startOrEndProbations(), granted.message()));
      }
      case OperatorCommand.Move move when move.lacksConsent() ->
          new LastServerGuard(evidence, granted.next())
              .refuseIfOutageRisk(
                  move,
                  Boolean.TRUE.equals(move.drill())
                      ? "a drill stops no group, but 'handoff %s --yes' does it"
                          .formatted(move.describe())
                      : "add --yes to do it")
              .orElse(granted);
      // Check these commands too if they unpin a group, because that can cause an outage. For
      // example, after a failed address move, a pin may keep a group running on a banned node. If
      // no other node is available, removing the pin would stop the group.
      case OperatorCommand.Cleanup _, OperatorCommand.Clear _, OperatorCommand.Online _
          when !PinnedGroups.nodesByGroup(evidence.record())
              .equals(PinnedGroups.nodesByGroup(granted.next())) ->
          new LastServerGuard(evidence, granted.next())
              .refuseIfOutageRisk(command, "lift the ban with 'handoff clear' first")
              .orElse(granted);
      default -> granted;
    };
  }

  private Optional<OperationResult> refuseIfOutageRisk(OperatorCommand command, String remedy) {
    List<String> risks = describeOutageRisks(command);
    return risks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refused("nothing was changed: " + String.join("; ", risks) + "; " + remedy));
  }

  /**
   * Returns one line for each group that the command may make unavailable to clients. An ordinary
   * switchover is not listed.
   *
   * <p>For a move, only the groups that it stops are listed. {@link MoveAndBan} has already checked
   * the target, and accepts one that fails the outside check if the owner fails it too.
   */
  List<String> describeOutageRisks(OperatorCommand command) {
    return next.spec().groups().stream()
        .filter(this::isDisplacedByCommand)
        .filter(group ->
            !(command instanceof OperatorCommand.Move)
                || after.nodeForRequiredResources(group).isEmpty())
        .flatMap(group -> describeOutageRisk(group).stream())
        .toList();
  }

  private Optional<String> describeOutageRisk(GroupSpec group) {
    String name = group.name();
    String target = after.nodeForRequiredResources(group).orElse(null);
    if (target == null) {
      return Optional.of(
          "%s STOPS, because no node may run it then (%s)"
              .formatted(name, String.join("; ", after.describeIneligibleNodes(name, null))));
    }
    if (next.maintenance() && mustLeaveOwner(group)) {
      return Optional.of(
          name
              + " has to leave its node when the maintenance ends, and STOPS if no other node can run it then");
    }
    return after
        .whyBackupMayNotServe(group, target)
        .filter(_ -> !target.equals(next.group(name).owner()))
        .map(why -> "%s goes to %s, which MAY NOT ANSWER clients: %s".formatted(name, target, why));
  }

  /**
   * Returns the next record with a probation started for each group that the command forces to
   * another node. During a probation, a failed switchover is rolled back. The probation starts now
   * because the target may die before the handover starts, and the operator has not agreed to stop
   * the group.
   *
   * <p>If the operator has agreed to stop a group, its probation is removed instead, so that the
   * stop is not rolled back.
   */
  private ClusterRecord startOrEndProbations() {
    ClusterRecord record = next;
    for (GroupSpec group : next.spec().groups()) {
      Assignment assignment = next.group(group.name());
      String owner = assignment.owner();
      if (owner == null || !isDisplacedByCommand(group) || next.maintenance()) {
        continue;
      }
      if (after.nodeForRequiredResources(group).isEmpty()) {
        record = record.withGroup(group.name(), assignment.withProbation(null));
      } else if (mustLeaveOwner(group) && !assignment.isOnProbation()) {
        record = SwitchoverProbation.startProbation(record, group.name(), owner, evidence.now());
      }
    }
    return record;
  }

  /**
   * Returns whether the command forces a managed group off its owner, or off the node that
   * placement had chosen for the group.
   */
  private boolean isDisplacedByCommand(GroupSpec group) {
    Optional<String> node = expectedNode(before, group);
    return group.isManaged()
        && node.isPresent()
        && (!node.equals(expectedNode(after, group))
            || (mustLeaveOwner(group) && !isBarredFromOwner(evidence.record(), group)));
  }

  /**
   * Returns the node that runs a group according to a preview, or empty if the group stops. A group
   * stays on its owner as long as the controller postpones a drain or failback that would stop it.
   */
  private static Optional<String> expectedNode(PlacementPreview preview, GroupSpec group) {
    return preview
        .nodeForRequiredResources(group)
        .or(() ->
            Optional.ofNullable(preview.record().group(group.name()).owner())
                .filter(_ -> preview.isKeptRunningByPostponedMove(group.name())));
  }

  private boolean mustLeaveOwner(GroupSpec group) {
    return isBarredFromOwner(next, group);
  }

  private static boolean isBarredFromOwner(ClusterRecord record, GroupSpec group) {
    String owner = record.group(group.name()).owner();
    return owner != null && Eligibility.isExcludedBySpecOrOperator(record, group, owner);
  }
}
