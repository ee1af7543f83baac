package dev.handoff.beacon.loop.message;

import dev.handoff.events.Beat;
import java.time.Duration;
import java.time.Instant;

/**
 * A beat that lacks only the wall clock, which the loop does not know.
 *
 * @param uptime monotonic time since the machine's boot
 */
public record BeatDraft(
    Identity self, long sequence, Duration uptime, boolean urgent, boolean leaving, Status status) {

  /** Returns the beat to send. */
  public Beat sentAt(Instant wallClock) {
    return Beat.builder(self.cluster(), self.node(), self.boot())
        .sequence(sequence)
        .uptime(uptime)
        .sent(wallClock)
        .urgent(urgent)
        .leaving(leaving)
        .planVersion(status.planVersion())
        .beacon(status.beacon())
        .groups(status.groups())
        .resources(status.resources())
        .attributes(status.attributes())
        .outside(status.outside())
        .missed(status.missed())
        .link(status.link())
        .build();
  }
}
