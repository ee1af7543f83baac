package dev.handoff.controller.history;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A time in which a group was not known to be served.
 *
 * @param until the end, or null if the interruption goes on
 * @param cause the cause of an outage, or null if it is not known or the time is unknown
 * @param description the cause or the reason, for people
 */
public record Interruption(
    String group,
    Kind kind,
    Instant since,
    @Nullable Instant until,
    @Nullable Cause cause,
    String description) {

  /** How the time counts. */
  public enum Kind {
    PLANNED,
    UNPLANNED,
    /** The group may or may not have been served. */
    UNKNOWN
  }

  /** Returns the interruption of this group that an event records, or empty if there is none. */
  static Optional<Interruption> of(String group, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.OutageEnded outage when outage.group().equals(group) ->
          Optional.of(
              new Interruption(
                  group,
                  outage.planned() ? Kind.PLANNED : Kind.UNPLANNED,
                  outage.since(),
                  outage.until(),
                  outage.cause(),
                  outage.describeCause()));
      case ClusterEvent.UnknownTimeEnded time
          when time.group() == null || time.group().equals(group) ->
          Optional.of(
              new Interruption(
                  group, Kind.UNKNOWN, time.since(), time.until(), null, time.why().describe()));
      default -> Optional.empty();
    };
  }

  Interruption withoutEnd() {
    return new Interruption(group, kind, since, null, cause, description);
  }
}
