package dev.handoff.controller.operation;

import dev.handoff.config.Suggestion;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An operator command together with the cluster state on which it is decided. It also builds the
 * replies that several commands share.
 */
final class Request {

  private final Evidence evidence;
  private final OperatorCommand command;
  private final @Nullable String caller;
  private @Nullable PlacementPreview preview;

  Request(Evidence evidence, OperatorCommand command, @Nullable String caller) {
    this.evidence = evidence;
    this.command = command;
    this.caller = caller;
  }

  ClusterRecord record() {
    return evidence.record();
  }

  Map<String, NodeReading> readings() {
    return evidence.readings();
  }

  Instant now() {
    return evidence.now();
  }

  OperatorCommand command() {
    return command;
  }

  @Nullable String caller() {
    return caller;
  }

  /** Returns the placement before the command. */
  PlacementPreview preview() {
    if (preview == null) {
      preview = PlacementPreview.of(evidence);
    }
    return preview;
  }

  /**
   * Returns the group that has this name or contains a resource of this name, or empty if no group
   * or more than one group matches.
   */
  Optional<GroupSpec> findGroup(String groupOrResource) {
    List<GroupSpec> groups = record().spec().groupsOf(groupOrResource);
    return groups.size() == 1 ? Optional.of(groups.getFirst()) : Optional.empty();
  }

  boolean isNodeInSpec(String node) {
    return record().spec().node(node).isPresent();
  }

  /**
   * Returns a result that grants the command. It adds the command to the journal, and appends the
   * expected effect on the groups to the message.
   */
  Granted grant(ClusterRecord next, String message) {
    return new Granted(
        next.withEvent(now(), new ClusterEvent.OperatorActed(command, caller)),
        message + describePlacementChanges(next));
  }

  /** Describes the expected effect of the command on each group. */
  private String describePlacementChanges(ClusterRecord next) {
    if (next.maintenance() || !preview().isAnyNodeReadable()) {
      return "";
    }
    PlacementPreview after = preview().withRecord(next);
    StringBuilder text = new StringBuilder();
    for (GroupSpec group : next.spec().groups()) {
      String name = group.name();
      Optional<String> before = preview().bestNodeFor(name);
      Optional<String> node = after.bestNodeFor(name);
      if (group.managed() && !node.equals(before) && !after.isKeptRunningByPostponedMove(name)) {
        text.append("; ").append(describeNewPlacement(next, after, name));
        after.whySwitchoverWaits(name).ifPresent(wait -> text.append(" later: ").append(wait));
      }
    }
    return text.toString();
  }

  private static String describeNewPlacement(
      ClusterRecord next, PlacementPreview after, String group) {
    String owner = next.group(group).owner();
    return after
        .bestNodeFor(group)
        .map(node ->
            node.equals(owner)
                ? group + " stays on " + node
                : group + (owner == null ? " starts on " : " goes to ") + node)
        .orElseGet(() ->
            "no node may run "
                + group
                + " now: "
                + String.join(", ", after.describeIneligibleNodes(group, null)));
  }

  /**
   * Returns the current record with the group's move limit reset. After an operator has intervened,
   * earlier moves no longer indicate flapping.
   */
  ClusterRecord resetMoveLimit(String group) {
    return resetMoveLimit(record(), group);
  }

  /**
   * Returns the given record, which the command may already have changed, with the group's history
   * of moves and any hold on the group cleared.
   */
  ClusterRecord resetMoveLimit(ClusterRecord record, String group) {
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    groups.computeIfPresent(
        group, (name, assignment) -> assignment.withMoves(List.of()).withHold(null));
    ClusterRecord updated = record.withGroups(groups);
    return record.group(group).hold() instanceof Hold.MoveLimitReached limited
        ? updated.withEvent(now(), new ClusterEvent.HoldEnded(group, limited))
        : updated;
  }

  Refused refuseUnknownGroup(String name) {
    return new Refused(Suggestion.describeUnknownGroup(record().spec(), name));
  }

  Refused refuseUnknownNode(String name) {
    List<String> names = record().spec().nodes().stream().map(NodeSpec::name).toList();
    return new Refused(
        "there is no node '%s': %s".formatted(name, Suggestion.describeAlternatives(name, names)));
  }
}
