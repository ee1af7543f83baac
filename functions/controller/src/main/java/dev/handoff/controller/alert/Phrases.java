package dev.handoff.controller.alert;

import dev.handoff.events.text.TimeText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats times and names for alerts. */
final class Phrases {

  private static final DateTimeFormatter TIME_OF_DAY =
      DateTimeFormatter.ofPattern("HH:mm:ss.S", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Phrases() {}

  static String formatTimeOfDay(Instant instant) {
    return TIME_OF_DAY.format(instant);
  }

  static String formatDateTime(Instant instant) {
    return TimeText.formatTimestamp(instant);
  }

  /**
   * Joins items into an English list, such as {@code a}, {@code a and b}, or {@code a, b and c}.
   */
  static String joinWithAnd(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }
}
