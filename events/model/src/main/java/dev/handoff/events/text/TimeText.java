package dev.handoff.events.text;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats durations and deadlines for messages. */
public final class TimeText {
  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private TimeText() {}

  /**
   * Returns a duration for people to read, rounded down: {@code 84 ms}, {@code 2.4 s}, {@code 70
   * s}, {@code 3 min 20 s}, {@code 59 min}, {@code 2 h 5 min}. Only a number below ten gets a
   * smaller unit after it. A negative duration is {@code 0 s}. For the syntax of the spec, see
   * {@link Durations#format}.
   */
  public static String formatDuration(Duration time) {
    if (time.toMillis() <= 0) {
      return "0 s";
    }
    if (time.toSeconds() < 1) {
      return time.toMillis() + " ms";
    }
    if (time.toSeconds() < 100) {
      int tenths = time.toSeconds() < 10 ? time.toMillisPart() / 100 : 0;
      return time.toSeconds() + (tenths == 0 ? "" : "." + tenths) + " s";
    }
    if (time.toMinutes() < 100) {
      return formatWithSmallerUnit(time.toMinutes(), "min", time.toSecondsPart(), "s");
    }
    return time.toHours() < 48
        ? formatWithSmallerUnit(time.toHours(), "h", time.toMinutesPart(), "min")
        : formatWithSmallerUnit(time.toDays(), "d", time.toHoursPart(), "h");
  }

  private static String formatWithSmallerUnit(
      long count, String unit, int remainder, String smallerUnit) {
    return count
        + " "
        + unit
        + (count < 10 && remainder > 0 ? " " + remainder + " " + smallerUnit : "");
  }

  /**
   * Formats an age or a countdown coarsely, in the largest unit that fits into it at least twice.
   * This keeps a sorted list from showing {@code 97 s} before {@code 1 min}. A negative duration is
   * {@code 0 s}.
   */
  public static String formatAge(Duration time) {
    if (time.toMinutes() < 2) {
      return Math.max(0, time.toSeconds()) + " s";
    }
    if (time.toHours() < 2) {
      return time.toMinutes() + " min";
    }
    return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " d";
  }

  /** Returns the time left, such as {@code in 59 min}. */
  public static String describeTimeLeft(Instant now, Instant end) {
    return "in " + formatAge(Duration.between(now, end));
  }

  /**
   * Formats an instant as a UTC timestamp in whole seconds, for text that is stored and read later.
   */
  public static String formatTimestamp(Instant at) {
    return TIMESTAMP_FORMAT.format(at);
  }

  /**
   * Describes when a temporary state, such as a ban, expires, and which command ends it.
   *
   * @param end the expiry time, or null if only the command ends the state
   */
  public static String describeExpiry(Instant now, @Nullable Instant end, String command) {
    if (end != null && !end.isAfter(now)) {
      return "is due to end now";
    }
    return end == null
        ? "ends only with '" + command + "'"
        : "ends " + describeTimeLeft(now, end) + ", or with '" + command + "'";
  }
}
