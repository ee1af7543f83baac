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
 * One handover (change of owner) of a group, from the controller's decision to the outcome.
 *
 * @param entry the number of the journal entry that records the decision
 * @param from the previous owner, or null if the group had none
 * @param to the new owner, or null if the handover stops the group
 * @param ended when the handover ended or was superseded, or null if it is still in progress
 * @param addresses the display names of the moved addresses, or an empty list if the move has not
 *     completed
 * @param course the durations of the handover's stages, or null if the move has not completed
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
   * The durations of the stages of a completed handover.
   *
   * @param detect the time from the failure to the decision
   * @param move the time from the decision until the addresses pointed to the new owner
   * @param serve the time from the decision until the new owner's services were running
   * @param total the time from the failure or the request until the group was served, including
   *     attempts on other nodes. Alerts, the history, the dashboard and reports show this duration
   */
  public record Timing(Duration detect, Duration move, Duration serve, Duration total) {

    /** Returns the durations of a completed handover. */
    public static Timing of(JournalEntry entry, ClusterEvent.OwnerChanged changed) {
      Instant downSince = changed.downSince();
      Duration total =
          downSince == null || downSince.isAfter(entry.at())
              ? timeWithoutOutage(entry, changed)
              : Duration.between(downSince, entry.at());
      return new Timing(changed.detect(), changed.move(), changed.serve(), total);
    }

    /** Returns the total time of a handover that has ended no recorded outage. */
    private static Duration timeWithoutOutage(
        JournalEntry entry, ClusterEvent.OwnerChanged changed) {
      Duration handoverTime =
          changed.cause().isFailure() ? changed.detect().plus(changed.serve()) : changed.serve();
      Incident incident = entry.incident();
      Duration incidentTime =
          incident == null ? Duration.ZERO : Duration.between(incident.since(), entry.at());
      return incidentTime.compareTo(handoverTime) > 0 ? incidentTime : handoverTime;
    }
  }

  /**
   * Returns whether a failure forced the group off a node. Returns false for a first start and for
   * a switchover.
   */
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
