package dev.handoff.importer.model;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.Settings.Setting;
import java.time.DateTimeException;
import java.time.Duration;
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

  /**
   * Matches a number, and captures its integer part in group 1, because Pacemaker drops the
   * fractional part.
   */
  static final Pattern INTEGER = Pattern.compile("([+-]?\\d{1,18})(?:\\.\\d*)?");

  private Values() {}

  public static boolean isTrue(@Nullable String value) {
    return value != null && TRUE.contains(value.toLowerCase(Locale.ROOT));
  }

  /**
   * Parses a boolean in any of Pacemaker's spellings.
   *
   * @param settingName the name of the setting, for the error message
   * @throws MalformedConfigurationException if the value is neither true nor false
   */
  public static boolean parseBoolean(String settingName, Setting setting)
      throws MalformedConfigurationException {
    if (!isTrue(setting.value()) && !FALSE.contains(setting.value().toLowerCase(Locale.ROOT))) {
      throw invalidValueError(settingName, setting, "neither true nor false");
    }
    return isTrue(setting.value());
  }

  public static boolean isDefault(@Nullable String value) {
    return value == null || value.replace("#", "").equalsIgnoreCase("default");
  }

  /**
   * Parses a score, or returns 0 if the setting is null.
   *
   * @throws MalformedConfigurationException if the value is neither a number nor an infinity
   */
  public static Score parseScore(String settingName, @Nullable Setting setting)
      throws MalformedConfigurationException {
    if (setting == null) {
      return Score.ZERO;
    }
    return switch (setting.value().strip().toUpperCase(Locale.ROOT)) {
      case "INFINITY", "+INFINITY" -> Score.INFINITY;
      case "-INFINITY" -> Score.MINUS_INFINITY;
      default -> Score.of(parseInteger(settingName, setting, "not a score"));
    };
  }

  /**
   * Parses a whole number.
   *
   * @throws MalformedConfigurationException with the given message, if the value is not a number
   */
  public static long parseInteger(String settingName, Setting setting, String errorMessage)
      throws MalformedConfigurationException {
    Matcher matcher = INTEGER.matcher(setting.value().strip());
    if (!matcher.matches()) {
      throw invalidValueError(settingName, setting, errorMessage);
    }
    return Long.parseLong(matcher.group(1));
  }

  /**
   * Returns whether Pacemaker uses the whole text of an interval. For example, this is false for
   * {@code 1m30s}, which {@link #parseInterval} reads as one minute.
   */
  public static boolean isExactInterval(String value) {
    return EXACT_INTERVAL.matcher(value.strip()).matches();
  }

  /**
   * Parses an interval as Pacemaker 2.1 does: an ISO 8601 duration, or the first integer with the
   * first unit (default: seconds). So {@code 1m30s} is one minute. An unknown unit gives zero.
   *
   * @throws MalformedConfigurationException if the value is not an ISO 8601 duration and does not
   *     start with a number
   */
  public static Duration parseInterval(String settingName, @Nullable Setting setting)
      throws MalformedConfigurationException {
    if (setting == null || setting.value().isBlank()) {
      return Duration.ZERO;
    }
    String value = setting.value();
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
      // Insert the 'T' that Duration.parse requires, because Pacemaker also accepts a duration
      // without it, such as P1H.
      return Duration.parse(value.replaceFirst("^P(\\d+[HS])", "PT$1"));
    } catch (DateTimeException e) {
      throw invalidValueError(settingName, setting, "not an interval");
    }
  }

  private static MalformedConfigurationException invalidValueError(
      String settingName, Setting setting, String message) {
    String value = Texts.truncate(setting.value());
    return new MalformedConfigurationException(
        setting.line(), 0, "%s: '%s' is %s".formatted(settingName, value, message));
  }
}
