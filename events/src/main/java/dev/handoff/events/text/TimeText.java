package dev.handoff.events.text;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Formats durations and deadlines for messages. */
public final class TimeText {
  private TimeText() {}

  /** Returns a duration rounded down to one unit, such as {@code 70 s}; a negative one is zero. */
  public static String span(Duration time) {
    if (time.toSeconds() < 100) {
      return Math.max(0, time.toSeconds()) + " s";
    }
    if (time.toMinutes() < 100) {
      return time.toMinutes() + " min";
    }
    return time.toHours() < 48 ? time.toHours() + " h" : time.toDays() + " d";
  }

  /** Returns the time left, such as {@code in 59 min}. */
  public static String in(Instant now, Instant end) {
    return "in " + span(Duration.between(now, end));
  }

  /** Returns a moment to the second, for text that is stored and read later. */
  public static String moment(Instant at) {
    return at.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /**
   * Says when a state ends, and which command ends it.
   *
   * @param end null: only the command ends it
   */
  public static String ends(Instant now, @Nullable Instant end, String command) {
    return end == null
        ? "ends only with '" + command + "'"
        : "ends " + in(now, end) + ", or with '" + command + "'";
  }
}
