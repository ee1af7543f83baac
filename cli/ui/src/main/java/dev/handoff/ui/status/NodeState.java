package dev.handoff.ui.status;

import dev.handoff.controller.record.NodeRecord;

/**
 * The liveness of a node as shown to users. It is either the state that the controller has
 * recorded, or {@link #OVERDUE}.
 */
public enum NodeState {
  NEVER_SEEN,
  ONLINE,
  /**
   * The node's heartbeat is too old or unreadable, but the controller has not declared the node
   * unreachable.
   */
  OVERDUE,
  UNREACHABLE,
  SHUT_DOWN;

  static NodeState of(NodeRecord.Presence recorded) {
    return switch (recorded) {
      case NEVER_SEEN -> NEVER_SEEN;
      case ONLINE -> ONLINE;
      case UNREACHABLE -> UNREACHABLE;
      case SHUT_DOWN -> SHUT_DOWN;
    };
  }
}
