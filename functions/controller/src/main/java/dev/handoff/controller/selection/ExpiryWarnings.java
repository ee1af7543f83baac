package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Incidents;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.ClusterEvent;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementResult.UnitPlacement;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Warns operators before a ban or manual move expires, so that they have time to extend it. A
 * manual move causes a warning only if its expiry would move the group.
 */
public final class ExpiryWarnings {

  private ExpiryWarnings() {}

  /**
   * Returns the record with a warning event for each ban or manual move that is about to expire and
   * needs a warning.
   */
  public static ClusterRecord addDueWarnings(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord updated = record;
    for (RuntimeConstraint constraint : record.constraints()) {
      Instant until = constraint.until();
      boolean isBan = constraint.kind() == Kind.BAN;
      boolean mayWarn = isBan || constraint.kind() == Kind.PREFER;
      if (!mayWarn || until == null || until.isAfter(now.plus(Incidents.EXPIRY_LEAD_TIME))) {
        continue;
      }
      if (Incidents.hasIncidentAbout(updated, Incidents.subjectOf(constraint))) {
        continue;
      }
      String nodeAfterExpiry = chooseNodeWithoutConstraint(record, constraint, liveness, now);
      String moveTarget =
          nodeAfterExpiry == null
                  || nodeAfterExpiry.equals(record.group(constraint.group()).owner())
              ? null
              : nodeAfterExpiry;
      if (isBan || moveTarget != null) {
        updated =
            updated.withEvent(
                now,
                new ClusterEvent.ConstraintExpiring(
                    constraint.group(), constraint.node(), isBan, until, moveTarget));
      }
    }
    return updated;
  }

  /**
   * Returns the node that placement would choose for the group without the constraint, or null if
   * no node could run the group.
   */
  private static @Nullable String chooseNodeWithoutConstraint(
      ClusterRecord record, RuntimeConstraint constraint, ClusterLiveness liveness, Instant now) {
    ClusterRecord afterExpiry =
        Moves.resolveConstraints(
            RuntimeConstraints.remove(record, constraint::equals), liveness, now);
    return Placement.place(PlacementInput.of(afterExpiry, liveness, now))
        .unit(constraint.group())
        .flatMap(UnitPlacement::node)
        .orElse(null);
  }
}
