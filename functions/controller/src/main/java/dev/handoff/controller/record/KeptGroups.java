package dev.handoff.controller.record;

import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The groups that stay on a node because a switchover away from it has failed. Placement takes such
 * a group to be on that node, and overlooks standby, bans and drains there. Failures and the spec
 * count as ever, so the group still fails over.
 */
public final class KeptGroups {

  private KeptGroups() {}

  /** Returns the node of each kept group, and of each group that has to run beside one. */
  public static Map<String, String> nodes(ClusterRecord record) {
    Map<String, String> nodes = new TreeMap<>();
    for (RuntimeConstraint mark : record.constraints()) {
      if (mark.kind() == Kind.KEPT) {
        record.spec().colocatedWith(Set.of(mark.group())).forEach(g -> nodes.put(g, mark.node()));
      }
    }
    return nodes;
  }

  /** Returns the record without the marks that a command ends. It asks for another attempt. */
  public static ClusterRecord releasedBy(ClusterRecord record, OperatorCommand command) {
    // A script repeats 'standby' while the group is on its way back. Nothing is served then, so
    // nobody would be asked before the group is left on the failed node, or on none.
    if (command instanceof OperatorCommand.Standby(String node) && awaitsReturn(record, node)) {
      return record;
    }
    List<RuntimeConstraint> left =
        record.constraints().stream().filter(mark -> !concerns(record, command, mark)).toList();
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    groups.replaceAll((name, now) -> {
      Probation probation = now.probation();
      return probation != null
              && probation.over()
              && concerns(
                  record, command, new RuntimeConstraint(name, probation.from(), Kind.KEPT, null))
          ? now.withProbation(null)
          : now;
    });
    return record.withConstraints(left).withGroups(groups);
  }

  /** Returns whether a group is on its way back to a node, because its successor has failed. */
  private static boolean awaitsReturn(ClusterRecord record, String node) {
    return record.constraints().stream()
        .filter(mark -> mark.kind() == Kind.KEPT && mark.isOn(node))
        .anyMatch(mark ->
            failedTakeover(record, mark).isPresent()
                && record.group(mark.group()).phase().handoverUnderWay() != null);
  }

  /** Returns the probations that have failed, of a group and of those that run beside it. */
  public static Stream<Probation> failedProbations(ClusterRecord record, String group) {
    return record.spec().colocatedWith(Set.of(group)).stream()
        .flatMap(name -> Stream.ofNullable(record.group(name).probation()))
        .filter(probation -> probation.failure() != null);
  }

  /**
   * Returns why a command has not had its effect, given a record after it; empty: it has so far.
   */
  public static Optional<String> failureOf(ClusterRecord record, OperatorCommand command) {
    return record.constraints().stream()
        .filter(mark -> movesGroups(command) && concerns(record, command, mark))
        .findFirst()
        .map(mark -> failure(record, mark));
  }

  private static String failure(ClusterRecord record, RuntimeConstraint mark) {
    if (isOnItsNode(record, mark)) {
      return "%s still serves %s: %s".formatted(mark.node(), mark.group(), describe(record, mark));
    }
    String why =
        failedTakeover(record, mark)
            .orElse("the cloud did not complete the move of " + mark.group());
    return "%s, and the group has not returned to %s; 'handoff status' shows what it waits for"
        .formatted(why, mark.node());
  }

  private static Optional<String> failedTakeover(ClusterRecord record, RuntimeConstraint mark) {
    return failedProbations(record, mark.group()).findFirst().map(Probation::failure);
  }

  /**
   * Returns whether the node of a mark has the order to run its group. The group may still be on
   * its way back, or unable to return because that node has failed or the spec forbids it.
   */
  public static boolean isOnItsNode(ClusterRecord record, RuntimeConstraint mark) {
    Assignment now = record.group(mark.group());
    return mark.node().equals(now.owner()) && now.phase().ordersStart();
  }

  /** Whether a command asks groups to leave a node. */
  public static boolean movesGroups(OperatorCommand command) {
    return command instanceof OperatorCommand.Move
        || command instanceof OperatorCommand.Ban
        || command instanceof OperatorCommand.Standby;
  }

  /** Says why the group of a mark stays, and what follows. */
  public static String describe(ClusterRecord record, RuntimeConstraint mark) {
    Optional<String> failure = failedTakeover(record, mark).filter(_ -> mark.until() == null);
    if (failure.isPresent()) {
      return "the group has returned because %s. Do not shut %s down. Fix that, and then run '%s', which moves the group again"
          .formatted(failure.get(), mark.node(), mark.undo());
    }
    return mark.until() == null
        ? "the cloud did not complete its move, and Handoff does not try again until you run '%s'; then repeat a 'handoff move'"
            .formatted(mark.undo())
        : "the cloud refused the dry run of its move or did not answer, so nothing was stopped; Handoff asks again each minute";
  }

  private static boolean concerns(
      ClusterRecord record, OperatorCommand command, RuntimeConstraint mark) {
    return mark.kind() == Kind.KEPT
        && switch (command) {
          case OperatorCommand.Move move -> isTied(record, move.group(), mark.group());
          case OperatorCommand.Ban ban -> isTied(record, ban.group(), mark.group());
          case OperatorCommand.Clear clear -> isTied(record, clear.group(), mark.group());
          case OperatorCommand.Cleanup cleanup -> isTied(record, cleanup.target(), mark.group());
          case OperatorCommand.Standby standby -> mark.isOn(standby.node());
          case OperatorCommand.Online online -> mark.isOn(online.node());
          case OperatorCommand.Destroy _ -> true;
          // A pipeline applies the same spec again and again. Only a change ends the marks.
          case OperatorCommand.Apply _, OperatorCommand.Maintenance _ -> false;
        };
  }

  /** Returns whether a group is the one that a command names, or has to run beside that one. */
  public static boolean isTied(ClusterRecord record, String named, String other) {
    String group = record.spec().groupOf(named).map(GroupSpec::name).orElse(named);
    return record.spec().colocatedWith(Set.of(group)).contains(other);
  }
}
