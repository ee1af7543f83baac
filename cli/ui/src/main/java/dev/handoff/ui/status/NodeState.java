package dev.handoff.ui.status;

import dev.handoff.controller.record.NodeRecord;

/** The presence of a node as users see it: the recorded one, or {@link #OVERDUE}. */
public enum NodeState {
  NEVER_SEEN,
  ONLINE,
  /**
   * The node's beat is too old or unreadable, and the controller has not declared it unreachable.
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
