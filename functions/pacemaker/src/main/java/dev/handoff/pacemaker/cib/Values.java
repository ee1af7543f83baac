package dev.handoff.pacemaker.cib;

import dev.handoff.events.spec.Score;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses attribute values as Pacemaker does. */
public final class Values {

  private static final Set<String> TRUE = Set.of("true", "on", "yes", "y", "1");
  private static final Set<String> FALSE = Set.of("false", "off", "no", "n", "0");
  private static final Pattern INTERVAL =
      Pattern.compile("\\s*(\\d{1,12})(?!\\d)[\\d.]*+\\s*+(ms|us|.?).*");

  private static final Pattern EXACT_INTERVAL =
      Pattern.compile(
          "(?i)P.*|\\d*\\s*(s|secs?|seconds?|ms|msec|us|usec|m|mins?|minutes?|h|hr|hours?)?");

  /** Pacemaker drops the fractional part. */
  private static final Pattern INTEGER = Pattern.compile("([+-]?\\d{1,18})(?:\\.\\d*)?");

  private static final Pattern ZONE = Pattern.compile("(Z|[+-]\\d{2}:?\\d{2}|[+-]\\d{2})$");

  private Values() {}

  public static boolean isTrue(@Nullable String value) {
    return value != null && TRUE.contains(value.toLowerCase(Locale.ROOT));
  }

  public static boolean bool(String what, @Nullable String value, boolean otherwise)
      throws InvalidCib {
    if (value == null) {
      return otherwise;
    }
    String lower = value.toLowerCase(Locale.ROOT);
    if (!TRUE.contains(lower) && !FALSE.contains(lower)) {
      throw new InvalidCib("%s: '%s' is neither true nor false".formatted(what, value));
    }
    return TRUE.contains(lower);
  }

  public static boolean isDefault(@Nullable String value) {
    return value == null || value.replace("#", "").equalsIgnoreCase("default");
  }

  public static Score score(String what, @Nullable String value) throws InvalidCib {
    if (value == null) {
      return Score.ZERO;
    }
    String upper = value.strip().toUpperCase(Locale.ROOT);
    switch (upper) {
      case "INFINITY", "+INFINITY" -> {
        return Score.INFINITY;
      }
      case "-INFINITY" -> {
        return Score.MINUS_INFINITY;
      }
      default -> {}
    }
    Matcher matcher = INTEGER.matcher(upper);
    if (!matcher.matches()) {
      throw new InvalidCib("%s: '%s' is not a score".formatted(what, value));
    }
    return Score.of(Long.parseLong(matcher.group(1)));
  }

  public static long integer(String what, @Nullable String value, long otherwise)
      throws InvalidCib {
    if (value == null) {
      return otherwise;
    }
    Matcher matcher = INTEGER.matcher(value.strip());
    if (!matcher.matches()) {
      throw new InvalidCib("%s: '%s' is not a number".formatted(what, value));
    }
    return Long.parseLong(matcher.group(1));
  }

  /** Returns whether Pacemaker reads the whole text of an interval; see {@link #interval}. */
  public static boolean isExactInterval(String value) {
    return EXACT_INTERVAL.matcher(value.strip()).matches();
  }

  /**
   * Parses an interval as Pacemaker 2.1 does: an ISO 8601 duration, or the first integer with the
   * first unit (default: seconds). So {@code 1m30s} is one minute. An unknown unit gives zero.
   *
   * @throws InvalidCib if it is not an ISO 8601 duration and does not begin with a number
   */
  public static Duration interval(String what, @Nullable String value) throws InvalidCib {
    if (value == null || value.isBlank()) {
      return Duration.ZERO;
    }
    Matcher matcher = INTERVAL.matcher(value.toLowerCase(Locale.ROOT));
    if (matcher.matches()) {
      long number = Long.parseLong(matcher.group(1));
      return switch (matcher.group(2)) {
        case "", "s" -> Duration.ofSeconds(number);
        case "ms" -> Duration.ofMillis(number);
        case "us" -> Duration.ofMillis(number / 1000);
        case "m" -> Duration.ofMinutes(number);
        case "h" -> Duration.ofHours(number);
        default -> Duration.ZERO;
      };
    }
    try {
      // Hours, minutes and seconds are also accepted without the T.
      return Duration.parse(value.replaceFirst("^P(\\d+[HS])", "PT$1"));
    } catch (DateTimeException e) {
      throw new InvalidCib("%s: '%s' is not an interval".formatted(what, value), e);
    }
  }

  /** Parses seconds since the epoch, the time format of the status section. */
  public static @Nullable Instant epoch(String what, @Nullable String value) throws InvalidCib {
    return value == null ? null : Instant.ofEpochSecond(integer(what, value, 0));
  }

  /** Parses a date in a rule. A date without an offset is in the local time zone. */
  public static Instant date(String what, String value) throws InvalidCib {
    String text = value.strip().replaceFirst(" +", "T").replace(" ", "");
    try {
      if (!text.contains("T")) {
        return LocalDate.parse(text, DateTimeFormatter.ISO_DATE)
            .atStartOfDay(ZoneId.systemDefault())
            .toInstant();
      }
      if (!ZONE.matcher(text.substring(text.indexOf('T'))).find()) {
        return LocalDateTime.parse(text).atZone(ZoneId.systemDefault()).toInstant();
      }
      return OffsetDateTime.parse(withColon(text)).toInstant();
    } catch (DateTimeException e) {
      throw new InvalidCib("%s: '%s' is not a date".formatted(what, value), e);
    }
  }

  private static String withColon(String text) {
    if (text.endsWith("Z") || text.charAt(text.length() - 3) == ':') {
      return text;
    }
    return text.charAt(text.length() - 3) == '+' || text.charAt(text.length() - 3) == '-'
        ? text + ":00"
        : text.substring(0, text.length() - 2) + ":" + text.substring(text.length() - 2);
  }
}
