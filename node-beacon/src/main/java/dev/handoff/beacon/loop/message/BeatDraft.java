package dev.handoff.beacon.loop.message;

import dev.handoff.events.Beat;
import java.time.Duration;
import java.time.Instant;

/**
 * A beat that lacks only the wall clock, which the loop does not know.
 *
 * @param uptime monotonic time since the machine's boot
 */
public record BeatDraft(Identity self, long sequence, Duration uptime, Kind kind, Status status) {

  /** What a beat asks of the controller. */
  public enum Kind {
    /** The beat only proves that the node is alive. */
    ORDINARY,
    /** The beat triggers an evaluation. */
    URGENT,
    /**
     * The beat triggers an evaluation, and says that the node shuts down and has stopped what it
     * ran.
     */
    LEAVING
  }

  /** Returns the beat to send. */
  public Beat toBeat(Instant wallClock) {
    return Beat.builder(self.cluster(), self.node(), self.boot())
        .sequence(sequence)
        .uptime(uptime)
        .sent(wallClock)
        .urgent(kind != Kind.ORDINARY)
        .leaving(kind == Kind.LEAVING)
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
