package dev.handoff.controller.operation;

import dev.handoff.controller.decision.SwitchoverProbation;
import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Optional;

/**
 * Keeps one rule: <em>no command stops the last server without consent</em>. It judges the record
 * that is about to be committed. So if a job puts both nodes on standby at once, the second command
 * loses the compare-and-swap, is decided again, and is refused.
 */
final class LastServerGuard {
  private final Evidence evidence;
  private final ClusterRecord next;
  private final PlacementPreview before;
  private final PlacementPreview after;

  /** Compares the record of the evidence with the one after a command. */
  LastServerGuard(Evidence evidence, ClusterRecord next) {
    this.evidence = evidence;
    this.next = next;
    this.before = PlacementPreview.of(evidence);
    this.after = before.withRecord(next);
  }

  /** Returns a granted command as it may be committed, or its refusal. */
  static OperationResult refuseIfOutageNotAgreed(
      Evidence evidence, OperatorCommand command, Granted granted) {
    return switch (command) {
      case OperatorCommand.Standby _, OperatorCommand.Ban _ -> {
        var guard = new LastServerGuard(evidence, granted.next());
        yield guard
            .refuseIfOutageRisk("add --yes to do it")
            .filter(_ -> command.lacksConsent())
            .orElseGet(() -> new Granted(guard.startOrEndProbations(), granted.message()));
      }
      // The cloud has failed the move after a ban, and the other node is away by now. These
      // commands
      // end the group's stay, so that the ban would stop it.
      case OperatorCommand.Cleanup _, OperatorCommand.Clear _, OperatorCommand.Online _
          when !PinnedGroups.nodesByGroup(evidence.record())
              .equals(PinnedGroups.nodesByGroup(granted.next())) ->
          new LastServerGuard(evidence, granted.next())
              .refuseIfOutageRisk("lift the ban with 'handoff clear' first")
              .orElse(granted);
      default -> granted;
    };
  }

  private Optional<OperationResult> refuseIfOutageRisk(String remedy) {
    List<String> risks = describeOutageRisks();
    return risks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refused("nothing was changed: " + String.join("; ", risks) + "; " + remedy));
  }

  /** Returns one line for each group that clients may lose. An ordinary switchover is no risk. */
  List<String> describeOutageRisks() {

    return next.spec().groups().stream()
        .filter(this::isDisplacedByCommand)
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
   * Returns the record with a probation for each group that has to leave for another node. That
   * node may die before the handover begins, and the operator has not agreed to a stop. An agreed
   * stop ends a probation instead, so that nothing rolls it back.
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
   * Returns whether the command takes a group from its owner, or from the node that it is due on.
   */
  private boolean isDisplacedByCommand(GroupSpec group) {
    Optional<String> node = before.nodeForRequiredResources(group);
    return group.isManaged()
        && node.isPresent()
        && (!node.equals(after.nodeForRequiredResources(group))
            || (mustLeaveOwner(group) && !isBarredFromOwner(evidence.record(), group)));
  }

  private boolean mustLeaveOwner(GroupSpec group) {
    return isBarredFromOwner(next, group);
  }

  private static boolean isBarredFromOwner(ClusterRecord record, GroupSpec group) {
    String owner = record.group(group.name()).owner();
    return owner != null && Eligibility.isExcludedBySpecOrOperator(record, group, owner);
  }
}
