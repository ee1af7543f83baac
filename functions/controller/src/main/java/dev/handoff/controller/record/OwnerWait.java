package dev.handoff.controller.record;

import dev.handoff.events.text.TimeText;
import java.time.Instant;

/**
 * The delay of a failover at the move limit, during which the owner may recover.
 *
 * @param faultSince the time since which the owner is known to have been faulty
 * @param until when the group fails over, unless the owner has recovered
 */
public record OwnerWait(Instant faultSince, Instant until) {

  /** Returns a phrase for operators that says what the group waits for, why and how long. */
  public String describe(String owner) {
    return "it has moved too often (limits.max-moves), so it waits until %s for %s to recover, and then fails over"
        .formatted(TimeText.formatTimestamp(until), owner);
  }
}
