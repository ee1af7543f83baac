package dev.handoff.ui.status;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.text.Kebab;

/**
 * The state that the controller has ordered for a group. It does not show whether the group
 * actually serves clients.
 */
public enum GroupState {
  ACTIVE,
  /** Only a part of the group runs. */
  PARTIAL,
  STOPPED,
  MOVING,
  HELD;

  public static GroupState of(Assignment assignment) {
    if (assignment.hold() != null) {
      return HELD;
    }
    return switch (assignment.phase()) {
      case Phase.Stopped _ -> STOPPED;
      case Phase.PartiallyActive _ -> PARTIAL;
      case Phase.Settled _ -> ACTIVE;
      case Phase.Releasing _, Phase.Waiting _, Phase.Moving _, Phase.Starting _ -> MOVING;
    };
  }

  @Override
  public String toString() {
    return Kebab.of(this);
  }
}
