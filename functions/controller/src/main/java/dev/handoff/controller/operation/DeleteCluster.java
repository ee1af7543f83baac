package dev.handoff.controller.operation;

import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.operation.OperationResult.Unchanged;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Objects;

/** Requests or cancels the deletion of a cluster. */
final class DeleteCluster {

  private final Request request;

  DeleteCluster(Request request) {
    this.request = request;
  }

  OperationResult destroy(OperatorCommand.Destroy destroy) {
    DeletionPolicy policy =
        Objects.requireNonNullElseGet(destroy.addresses(), DeletionPolicy.Keep::new);
    Deletion present = request.record().deletion();
    if (present != null && present.policy().equals(policy)) {
      return new Unchanged("the cluster is already being destroyed: " + policy.describe());
    }
    if (request.record().maintenance() && !(policy instanceof DeletionPolicy.Keep)) {
      return new Refused(
          "maintenance is on, so nothing can be moved or stopped; run 'handoff "
              + "maintenance off' first");
    }
    ClusterRecord next = request.record();
    if (policy instanceof DeletionPolicy.MoveTo(String node)) {
      if (!request.knows(node)) {
        return request.unknownNode(node);
      }
      next = moveAllTo(next, node);
      List<String> unable = unable(next, node);
      if (request.preview().isKnown() && !unable.isEmpty()) {
        return new Refused(String.join(", ", unable));
      }
    }
    ClusterRecord deleting =
        next.withDeletion(Deletion.of(policy, request.by()))
            .withEvent(
                request.now(), new ClusterEvent.OperatorActed(request.command(), request.by()));
    return new Granted(
        deleting,
        ("cluster %s is being destroyed: %s; until that is done, 'handoff apply' " + "cancels it")
            .formatted(next.spec().cluster(), policy.describe()));
  }

  /** Moves every managed group to the node, overriding earlier manual moves and bans. */
  private static ClusterRecord moveAllTo(ClusterRecord record, String node) {
    return RuntimeConstraints.add(
        RuntimeConstraints.end(record, Ending.CLEAR, _ -> true),
        record.spec().groups().stream()
            .filter(GroupSpec::managed)
            .map(group -> new RuntimeConstraint(group.name(), node, Kind.MOVE, null)));
  }

  private List<String> unable(ClusterRecord next, String node) {
    PlacementPreview after = request.preview().with(next);
    return next.spec().groups().stream()
        .filter(GroupSpec::managed)
        .map(GroupSpec::name)
        .filter(group -> after.node(group).filter(node::equals).isEmpty())
        .map(group ->
            "%s cannot run %s now: %s"
                .formatted(node, group, String.join("; ", after.obstacles(group, node))))
        .toList();
  }

  /** A cluster that is being destroyed accepts only commands that help to finish or cancel that. */
  static boolean allows(OperatorCommand command) {
    return switch (command) {
      case OperatorCommand.Apply _,
          OperatorCommand.Destroy _,
          OperatorCommand.Cleanup _,
          OperatorCommand.Online _ ->
          true;
      case OperatorCommand.Maintenance maintenance -> !maintenance.on();
      case OperatorCommand.Move _,
          OperatorCommand.Ban _,
          OperatorCommand.Clear _,
          OperatorCommand.Standby _ ->
          false;
    };
  }

  /** Returns the record with its deletion cancelled. */
  static ClusterRecord cancelled(ClusterRecord record) {
    if (record.deletion() == null) {
      return record;
    }
    boolean moved = record.deletion().policy() instanceof DeletionPolicy.MoveTo;
    return RuntimeConstraints.end(record, Ending.CLEAR, _ -> moved).withDeletion(null);
  }
}
