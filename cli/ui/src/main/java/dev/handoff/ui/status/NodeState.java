package dev.handoff.ui.status;

import dev.handoff.controller.record.NodeRecord;

/** The presence of a node as users see it: the recorded one, or {@link #OVERDUE}. */
public enum NodeState {
  UNSEEN,
  PRESENT,
  /** The node's beat is too old or unreadable, and the controller has not declared it silent. */
  OVERDUE,
  SILENT,
  LEFT;

  static NodeState of(NodeRecord.Presence recorded) {
    return switch (recorded) {
      case UNSEEN -> UNSEEN;
      case PRESENT -> PRESENT;
      case SILENT -> SILENT;
      case LEFT -> LEFT;
    };
  }
}
