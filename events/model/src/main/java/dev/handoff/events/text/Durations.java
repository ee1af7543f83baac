package dev.handoff.events.text;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats durations in the spec's syntax: a whole number followed by {@code ms}, {@code
 * s}, {@code m}, {@code h} or {@code d}.
 */
public final class Durations {

  /** A description of the valid duration syntax, for error messages. */
  public static final String ALLOWED =
      "a whole number with its unit: ms, s, m, h or d, for example 500ms";

  private static final Pattern SYNTAX = Pattern.compile("([0-9]{1,12})(ms|s|m|h|d)");
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms", Duration.ofMillis(1),
          "s", Duration.ofSeconds(1),
          "m", Duration.ofMinutes(1),
          "h", Duration.ofHours(1),
          "d", Duration.ofDays(1));
  private static final List<String> UNITS_LARGEST_FIRST = List.of("d", "h", "m", "s");

  private Durations() {}

  /** Returns the duration, or null if the text is invalid. */
  public static @Nullable Duration parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    Duration unit = matcher.matches() ? UNITS.get(matcher.group(2)) : null;
    return unit == null ? null : unit.multipliedBy(Long.parseLong(matcher.group(1)));
  }

  /** Formats a duration as in the spec, in the largest unit that divides it. */
  public static String format(Duration duration) {
    for (String unit : UNITS_LARGEST_FIRST) {
      Duration unitLength = UNITS.get(unit);
      if (unitLength != null
          && !duration.isZero()
          && duration.toMillis() % unitLength.toMillis() == 0) {
        return duration.toMillis() / unitLength.toMillis() + unit;
      }
    }
    return duration.isZero() ? "0s" : duration.toMillis() + "ms";
  }
}
