package dev.handoff.controller.record;

import dev.handoff.events.Cause;
import dev.handoff.events.text.TimeText;
import java.time.Instant;

/** The completed handover by which a group last came from one node to another. */
public record LastMove(Instant at, String from, String to, Cause cause) {

  /** Describes the move as a sentence about the group. */
  public String describe() {
    return "It moved from %s to %s at %s (cause: %s)."
        .formatted(from, to, TimeText.formatTimestamp(at), cause.describe());
  }
}
