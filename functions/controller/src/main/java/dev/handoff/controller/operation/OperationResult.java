package dev.handoff.controller.operation;

import dev.handoff.controller.record.ClusterRecord;

/** The decision on an operator's command. */
public sealed interface OperationResult {

  /**
   * The command is accepted.
   *
   * @param next the record to commit
   * @param message the reply to show to the operator
   */
  record Granted(ClusterRecord next, String message) implements OperationResult {}

  /** The command changes nothing, because the cluster is already in the requested state. */
  record Unchanged(String message) implements OperationResult {}

  /** The command is refused. The text says why, and what would help. */
  record Refused(String why) implements OperationResult {}
}
