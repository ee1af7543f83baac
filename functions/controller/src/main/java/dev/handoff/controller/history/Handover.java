package dev.handoff.controller.history;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One handover of a group, from the decision to its end.
 *
 * @param entry journal entry number of the decision
 * @param from the former owner, or null
 * @param to the new owner; null for a stop
 * @param ended null if it is in progress or was superseded
 * @param addresses display names of the moved addresses; empty until they have moved
 * @param course the durations; null unless it completed
 */
public record Handover(
    String group,
    long epoch,
    long entry,
    @Nullable String from,
    @Nullable String to,
    Cause cause,
    Instant begun,
    @Nullable Instant ended,
    Outcome outcome,
    List<String> addresses,
    @Nullable Timing course) {

  public Handover {
    addresses = List.copyOf(addresses);
  }

  /** The result of a handover. */
  public enum Outcome {
    UNDER_WAY,
    MOVED,
    STOPPED,
    /** Only a part of the group runs. */
    INCOMPLETE,
    /** The new owner did not start the group. */
    START_FAILED,
    /** A newer handover superseded this one. */
    OVERTAKEN
  }

  /**
   * The durations.
   *
   * @param detect from the failure to the decision
   * @param move from the decision until the addresses were at the new owner
   * @param serve from the decision until the new owner's services ran
   * @param total from the fault, or the request, until the group was served, including attempts on
   *     other nodes. This is the duration that mails, history, the dashboard and reports name
   */
  public record Timing(Duration detect, Duration move, Duration serve, Duration total) {

    /** Returns the durations of a completed handover. */
    public static Timing of(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
      Duration handoverTime =
          changed.cause().isFailure() ? changed.detect().plus(changed.serve()) : changed.serve();
      Incident incident = entry.incident();
      Duration incidentTime =
          incident == null ? Duration.ZERO : Duration.between(incident.since(), entry.at());
      return new Timing(
          changed.detect(),
          changed.move(),
          changed.serve(),
          incidentTime.compareTo(handoverTime) > 0 ? incidentTime : handoverTime);
    }
  }

  /** Returns whether the group was forced off a node. First starts and switchovers do not count. */
  public boolean isFailover() {
    return from != null && cause.isFailure();
  }

  /** Returns a one-line summary. */
  public String describe() {
    String what =
        switch (outcome) {
          case MOVED -> from == null ? "started on " + to : "moved " + from + " → " + to;
          case UNDER_WAY -> to == null ? "stops" : "goes to " + to;
          case STOPPED -> "stopped";
          case INCOMPLETE -> "started only in part on " + to + ", not served";
          case START_FAILED -> "did not start on " + to;
          case OVERTAKEN -> "was to go to " + to;
        };
    String time = course == null ? "" : " in " + TimeText.formatDuration(course.total());
    return "%s: %s%s (%s)".formatted(group, what, time, cause.describe());
  }
}
