package dev.handoff.controller.operation;

import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.operation.OperationResult.Unchanged;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import java.util.Objects;

/**
 * Implements {@code handoff destroy} by recording a request to delete the cluster. A later {@code
 * handoff apply} cancels the request.
 */
final class DeleteCluster {

  private final Request request;

  DeleteCluster(Request request) {
    this.request = request;
  }

  OperationResult handleDestroy(OperatorCommand.Destroy destroy) {
    DeletionPolicy policy =
        Objects.requireNonNullElseGet(destroy.addresses(), DeletionPolicy.Keep::new);
    Deletion pendingDeletion = request.record().deletion();
    if (pendingDeletion != null && pendingDeletion.policy().equals(policy)) {
      return new Unchanged("the cluster is already being destroyed: " + policy.describe());
    }
    if (request.record().maintenance() && policy instanceof DeletionPolicy.Release) {
      return new Refused(
          "maintenance is on, so nothing can be stopped; run 'handoff maintenance off' first");
    }
    ClusterRecord deleting =
        request
            .record()
            .withDeletion(Deletion.of(policy, request.caller()))
            .withEvent(
                request.now(), new ClusterEvent.OperatorActed(request.command(), request.caller()));
    return new Granted(
        deleting,
        ("cluster %s is being destroyed: %s; until that is done, 'handoff apply' " + "cancels it")
            .formatted(deleting.spec().cluster(), policy.describe()));
  }

  /**
   * Returns whether a command is accepted while the cluster is being destroyed. Only commands that
   * help to finish or cancel the deletion are accepted.
   */
  static boolean isAllowedDuringDeletion(OperatorCommand command) {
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
}
