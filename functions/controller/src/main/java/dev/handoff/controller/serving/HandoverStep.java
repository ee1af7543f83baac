package dev.handoff.controller.serving;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import java.util.Optional;

/** Words the step of a handover for the status, the alerts and the reason of an outage. */
public final class HandoverStep {

  private HandoverStep() {}

  /** Returns what a group is waiting for, or empty if it has no handover. */
  public static Optional<String> describe(Assignment assignment) {
    String to = assignment.destination();
    String holders = String.join(" and ", assignment.otherHolders());
    return Optional.ofNullable(
        switch (assignment.phase()) {
          case Phase.Releasing _ when to == null -> "it is being stopped on " + holders;
          case Phase.Releasing _ ->
              "it goes to %s once it has stopped on %s".formatted(to, holders);
          case Phase.Waiting waiting ->
              "starts on " + assignment.owner() + " after " + waiting.first();
          case Phase.Moving moving when moving.moved() != null ->
              "it starts once " + holders + " has had time to stop it";
          case Phase.Moving _ -> "its addresses are moving to " + to;
          case Phase.Starting _ -> "starting on " + assignment.owner();
          case Phase.Stopped _, Phase.Settled _, Phase.PartiallyActive _ -> null;
        });
  }
}
