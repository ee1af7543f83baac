package dev.handoff.controller.record;

import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The groups that stay on a node because the cloud has failed a switchover away from it. Placement
 * takes such a group to be on that node, and overlooks bans and drains there. Failures and the spec
 * count as ever, so the group still fails over.
 */
public final class PinnedGroups {

  private PinnedGroups() {}

  /** Returns the node of each pinned group, and of each group that has to run beside one. */
  public static Map<String, String> nodesByGroup(ClusterRecord record) {
    Map<String, String> nodes = new TreeMap<>();
    for (RuntimeConstraint constraint : record.constraints()) {
      if (constraint.kind() == Kind.PINNED) {
        record
            .spec()
            .colocatedWith(Set.of(constraint.group()))
            .forEach(g -> nodes.put(g, constraint.node()));
      }
    }
    return nodes;
  }

  /** Returns the record without the marks that a command ends. It asks for another attempt. */
  public static ClusterRecord removePinsEndedBy(ClusterRecord record, OperatorCommand command) {
    return RuntimeConstraints.remove(
        record, constraint -> isPinAffectedByCommand(record, command, constraint));
  }

  /**
   * Returns why a command has not had its effect, given a record after it; empty: it has so far.
   */
  public static Optional<String> describeFailedCommand(
      ClusterRecord record, OperatorCommand command) {
    return record.constraints().stream()
        .filter(pin -> movesGroups(command) && isPinAffectedByCommand(record, command, pin))
        .findFirst()
        .map(pin -> describeFailedSwitchover(record, pin) + describeWithdrawal(record, command));
  }

  /** Returns the end of the error of a {@code standby} that is no longer in force; or nothing. */
  public static String describeWithdrawal(ClusterRecord record, OperatorCommand command) {
    return command instanceof OperatorCommand.Standby(String node, _)
            && !record.node(node).standby()
        ? ". The standby of %1$s is withdrawn, so do not shut %1$s down".formatted(node)
        : "";
  }

  private static String describeFailedSwitchover(ClusterRecord record, RuntimeConstraint pin) {
    if (isGroupOnPinnedNode(record, pin)) {
      // After a failed dry run nothing was stopped. After a failed move, clients may have waited.
      String verb = pin.until() == null ? "keeps" : "still serves";
      return "%s %s %s: %s".formatted(pin.node(), verb, pin.group(), describe(pin));
    }
    return "the cloud did not complete the move of %s, and the group has not returned to %s; 'handoff status' shows what it waits for"
        .formatted(pin.group(), pin.node());
  }

  /**
   * Returns whether the node of a mark has the order to run its group. The group may still be on
   * its way back, or unable to return because that node has failed or the spec forbids it.
   */
  public static boolean isGroupOnPinnedNode(ClusterRecord record, RuntimeConstraint pin) {
    Assignment assignment = record.group(pin.group());
    return pin.node().equals(assignment.owner()) && assignment.phase().ordersStart();
  }

  /** Whether a command asks groups to leave a node. */
  public static boolean movesGroups(OperatorCommand command) {
    return command instanceof OperatorCommand.Move
        || command instanceof OperatorCommand.Ban
        || command instanceof OperatorCommand.Standby;
  }

  /** Returns whether a {@code move}, {@code ban} or {@code standby} is about a group. */
  public static boolean isMovedBy(ClusterRecord record, OperatorCommand command, String group) {
    Assignment assignment = record.group(group);
    Phase.Handover handover = assignment.phase().handoverUnderWay();
    return switch (command) {
      case OperatorCommand.Move move -> isSameOrColocatedGroup(record, move.group(), group);
      case OperatorCommand.Ban ban -> isSameOrColocatedGroup(record, ban.group(), group);
      case OperatorCommand.Standby(String node, _) ->
          node.equals(assignment.owner())
              || (handover != null && node.equals(handover.from()))
              || (assignment.probation() != null && node.equals(assignment.probation().from()));
      default -> false;
    };
  }

  /** Says why the group of a mark stays, and what follows. */
  public static String describe(RuntimeConstraint pin) {
    return pin.until() == null
        ? "the cloud did not complete its move, and Handoff does not try again until you run '%s'; then repeat a 'handoff move' or 'handoff standby'"
            .formatted(pin.undoCommand())
        : "the cloud refused the dry run of its move or did not answer, so nothing was stopped; for a ban, a drain or a failback, Handoff asks again each minute";
  }

  private static boolean isPinAffectedByCommand(
      ClusterRecord record, OperatorCommand command, RuntimeConstraint constraint) {
    return constraint.kind() == Kind.PINNED
        && switch (command) {
          case OperatorCommand.Move move ->
              isSameOrColocatedGroup(record, move.group(), constraint.group());
          case OperatorCommand.Ban ban ->
              isSameOrColocatedGroup(record, ban.group(), constraint.group());
          case OperatorCommand.Clear clear ->
              isSameOrColocatedGroup(record, clear.group(), constraint.group());
          case OperatorCommand.Cleanup cleanup ->
              isSameOrColocatedGroup(record, cleanup.target(), constraint.group());
          case OperatorCommand.Standby standby -> constraint.isOn(standby.node());
          case OperatorCommand.Online online -> constraint.isOn(online.node());
          case OperatorCommand.Destroy _ -> true;
          // A pipeline applies the same spec again and again. Only a change ends the marks.
          case OperatorCommand.Apply _, OperatorCommand.Maintenance _ -> false;
        };
  }

  /** Returns whether a group is the one that a command names, or has to run beside that one. */
  private static boolean isSameOrColocatedGroup(
      ClusterRecord record, String commandTarget, String otherGroup) {
    String group = record.spec().groupOf(commandTarget).map(GroupSpec::name).orElse(commandTarget);
    return record.spec().colocatedWith(Set.of(group)).contains(otherGroup);
  }
}
