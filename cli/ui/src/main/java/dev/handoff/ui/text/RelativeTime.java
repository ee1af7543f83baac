package dev.handoff.ui.text;

import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Formats timestamps, ages and remaining times. */
public final class RelativeTime {

  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

  private RelativeTime() {}

  /** Formats a timestamp to the second. */
  public static String formatTimestamp(Instant timestamp) {
    return TIMESTAMP_FORMAT.format(timestamp);
  }

  /** Formats the remaining time to the second. */
  public static String formatRemainingTime(Instant now, Instant until) {
    return TimeText.formatDuration(Duration.between(now, until).truncatedTo(ChronoUnit.SECONDS));
  }

  /** Formats a timestamp and its age. */
  public static String formatTimestampAndAge(Instant timestamp, Instant now) {
    return formatTimestamp(timestamp) + ", " + formatAge(timestamp, now);
  }

  /** Formats an age: {@code 12 s ago}, {@code 3 min ago}, {@code 2 h ago}, {@code 5 d ago}. */
  public static String formatAge(Instant timestamp, Instant now) {
    Duration age = Duration.between(timestamp, now);
    if (age.isNegative()) {
      // Avoid a negative age, which occurs if the timestamp comes from a clock that is ahead of
      // ours.
      return "just now";
    }
    return TimeText.formatAge(age) + " ago";
  }
}
