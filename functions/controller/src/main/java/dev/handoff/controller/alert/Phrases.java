package dev.handoff.controller.alert;

import dev.handoff.events.JournalEntry;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats durations, times and names for alerts. */
final class Phrases {

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.S", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private Phrases() {}

  /** Formats a duration: {@code 2.1 s}, {@code 3 min 20 s}, {@code 2 h 5 min}. */
  static String span(Duration duration) {
    Duration d = duration.isNegative() ? Duration.ZERO : duration;
    if (d.toSeconds() < 60) {
      return String.format(Locale.ROOT, "%.1f s", d.toMillis() / 1000.0);
    }
    if (d.toMinutes() < 60) {
      return d.toMinutes() + " min" + rest(d.toSecondsPart(), "s");
    }
    return d.toHours() < 48
        ? d.toHours() + " h" + rest(d.toMinutesPart(), "min")
        : d.toDays() + " days" + rest(d.toHoursPart(), "h");
  }

  private static String rest(int part, String unit) {
    return part == 0 ? "" : " " + part + " " + unit;
  }

  static String clock(Instant instant) {
    return CLOCK.format(instant);
  }

  static String moment(Instant instant) {
    return MOMENT.format(instant);
  }

  /** Returns the prefix of an alert's subject: the cluster and the group. */
  static String place(JournalEntry entry, @Nullable String group) {
    return group == null || group.equals(entry.cluster())
        ? entry.cluster()
        : entry.cluster() + "/" + group;
  }

  /** Returns {@code a}, {@code a and b}, or {@code a, b and c}. */
  static String and(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }

  /** Formats a number of occurrences. */
  static String times(int count) {
    return switch (count) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> count + " times";
    };
  }
}
