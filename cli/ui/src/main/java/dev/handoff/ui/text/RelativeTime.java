package dev.handoff.ui.text;

import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Formats timestamps, ages and remaining times. */
public final class RelativeTime {

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

  private RelativeTime() {}

  /** Formats a timestamp to the second. */
  public static String moment(Instant moment) {
    return MOMENT.format(moment);
  }

  /** Formats the remaining time to the second. */
  public static String left(Instant now, Instant until) {
    return TimeText.span(Duration.between(now, until).truncatedTo(ChronoUnit.SECONDS));
  }

  /** Formats a timestamp and its age. */
  public static String since(Instant moment, Instant now) {
    return moment(moment) + ", " + ago(moment, now);
  }

  /** Formats an age: {@code 12 s ago}, {@code 3 min ago}, {@code 2 h ago}, {@code 5 d ago}. */
  public static String ago(Instant moment, Instant now) {
    Duration passed = Duration.between(moment, now);
    if (passed.isNegative()) {
      return "just now"; // The timestamp is from another clock.
    }
    return TimeText.age(passed) + " ago";
  }
}
