package dev.handoff.beacon.loop.message;

import dev.handoff.events.Beat;
import java.time.Duration;
import java.time.Instant;

/**
 * A heartbeat that is complete except for its timestamp, because the loop has no wall clock.
 *
 * @param uptime monotonic time since the machine's boot
 */
public record BeatDraft(Identity self, long sequence, Duration uptime, Kind kind, Status status) {

  /** The kind of a heartbeat, which determines whether it invokes the controller. */
  public enum Kind {
    /** The heartbeat shows that the node is alive, and does not invoke the controller. */
    ORDINARY,
    /** The heartbeat invokes the controller immediately. */
    URGENT,
    /**
     * The heartbeat invokes the controller, and reports that the node is shutting down and has
     * stopped its groups.
     */
    LEAVING
  }

  /** Returns the complete heartbeat, with the given wall-clock time as its send time. */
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
