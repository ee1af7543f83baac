package dev.handoff.controller.record;

import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds and releases pinned groups. A group is pinned to its node after the cloud has failed a
 * switchover away from that node. Placement treats the group as running there, and ignores bans and
 * drains of that node. Failures and the spec still apply, so a pinned group still fails over.
 */
public final class PinnedGroups {

  private PinnedGroups() {}

  /**
   * Returns the node to which each group is pinned, by group name. The result includes groups that
   * are colocated with a pinned group.
   */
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

  /**
   * Returns the record without the pins on the groups or the node that a command is about, because
   * the command asks for another attempt at the switchover.
   */
  public static ClusterRecord removePinsEndedBy(ClusterRecord record, OperatorCommand command) {
    return RuntimeConstraints.remove(
        record, constraint -> isPinAffectedByCommand(record, command, constraint));
  }

  /**
   * Returns the error message for a {@code move}, {@code ban} or {@code standby} whose switchover
   * failed and left a group pinned, or empty if no affected group is pinned. The record must be
   * from after the command.
   */
  public static Optional<String> describeFailedCommand(
      ClusterRecord record, OperatorCommand command) {
    return record.constraints().stream()
        .filter(pin -> movesGroups(command) && isPinAffectedByCommand(record, command, pin))
        .findFirst()
        .map(pin -> describeFailedSwitchover(record, pin) + describeWithdrawal(record, command));
  }

  /**
   * Returns a warning to append to the error of a {@code standby} command if the standby was
   * withdrawn, or otherwise an empty string.
   */
  public static String describeWithdrawal(ClusterRecord record, OperatorCommand command) {
    return command instanceof OperatorCommand.Standby(String node, _)
            && !record.node(node).standby()
        ? ". The standby of %1$s is withdrawn, so do not shut %1$s down".formatted(node)
        : "";
  }

  private static String describeFailedSwitchover(ClusterRecord record, RuntimeConstraint pin) {
    if (isGroupOnPinnedNode(record, pin)) {
      // Say "still serves" only if the switchover failed in its dry run, because a dry run
      // interrupts no clients. The expiry time identifies this case: a pin that was set after a
      // real move failed never expires.
      String verb = pin.until() == null ? "keeps" : "still serves";
      return "%s %s %s: %s".formatted(pin.node(), verb, pin.group(), describe(pin));
    }
    return "the cloud did not complete the move of %s, and the group has not returned to %s; 'handoff status' shows what it waits for"
        .formatted(pin.group(), pin.node());
  }

  /**
   * Returns whether the node to which a group is pinned is ordered to run the group. The result is
   * false while the group is still moving back, or if it cannot return because the node has failed
   * or the spec forbids it.
   */
  public static boolean isGroupOnPinnedNode(ClusterRecord record, RuntimeConstraint pin) {
    Assignment assignment = record.group(pin.group());
    return pin.node().equals(assignment.owner()) && assignment.phase().ordersStart();
  }

  /** Returns whether a command asks groups to leave a node. */
  public static boolean movesGroups(OperatorCommand command) {
    return command instanceof OperatorCommand.Move
        || command instanceof OperatorCommand.Ban
        || command instanceof OperatorCommand.Standby;
  }

  /**
   * Returns whether a {@code move}, {@code ban} or {@code standby} command affects the given group.
   */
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

  /**
   * Returns a message that explains why a group is pinned, and when the move will be tried again.
   */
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
          // Keep the group pinned to its node on 'handoff apply', because a deployment pipeline may
          // apply the same spec repeatedly. If the spec has really changed, the pin is removed
          // elsewhere (see Ending.NEW_SPEC).
          case OperatorCommand.Apply _, OperatorCommand.Maintenance _ -> false;
        };
  }

  /** Returns whether a group is the group that a command names, or is colocated with that group. */
  private static boolean isSameOrColocatedGroup(
      ClusterRecord record, String commandTarget, String otherGroup) {
    String group = record.spec().groupOf(commandTarget).map(GroupSpec::name).orElse(commandTarget);
    return record.spec().colocatedWith(Set.of(group)).contains(otherGroup);
  }
}
