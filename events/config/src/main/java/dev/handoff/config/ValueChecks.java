package dev.handoff.config;

import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the format or range of individual values. If a value comes from a file, the error message
 * quotes it as the user wrote it.
 */
final class ValueChecks {
  static final Duration MIN_DURATION = Duration.ofMillis(100);
  static final Duration HOUR = Duration.ofHours(1);

  /** Matches a character that no id has, or a full stop at the end of one. */
  private static final Pattern STRAY_CHARACTER = Pattern.compile("[^\\w.:-]|[.:]$");

  private final Problems problems;
  private final boolean fromFile;
  private final Set<Place> readErrorPlaces = new HashSet<>();
  private final Set<Object> invalidValues = new HashSet<>();

  /**
   * Creates the value checks for one spec or plan.
   *
   * @param problems the collector of errors, which already holds the reader's errors if the spec
   *     came from a file
   */
  ValueChecks(Problems problems, boolean fromFile) {
    this.problems = problems;
    this.fromFile = fromFile;
    problems.sortedErrors().forEach(p -> readErrorPlaces.add(new Place(p.line(), p.column())));
  }

  /** Returns a one-line message for each error, without its file position. */
  List<String> errorMessages() {
    return problems.sortedErrors().stream()
        .map(problem ->
            problem.hint().isEmpty()
                ? problem.message()
                : problem.message() + " (" + problem.hint() + ")")
        .toList();
  }

  /**
   * Returns whether a string, duration or group has not been marked as invalid, so that later
   * checks may compare it with other values.
   */
  boolean isValid(Object value) {
    return !invalidValues.contains(value);
  }

  /**
   * Marks a value as invalid, so that later checks skip it instead of reporting further errors for
   * the same mistake.
   */
  void markInvalid(Object value) {
    invalidValues.add(value);
  }

  /**
   * Returns true if the text is null or has the given format. Otherwise reports an error and
   * returns false.
   */
  boolean checkText(Origin origin, @Nullable String text, Formats format) {
    if (text == null || format.matches(text)) {
      if (format.isCloudId()) {
        refuseStrayCharacter(origin);
      }
      return true;
    }
    markInvalid(text);
    problems.refineHint(
        origin.place(), Formats.ANY.describeAllowedValues(), format.describeAllowedValues());
    reportInvalidValue(
        origin,
        origin.label() + " cannot be " + Problems.quote(text),
        format.describeAllowedValues());
    return false;
  }

  /** Refuses an id in a file that was copied together with a comma, a quote or the like. */
  private void refuseStrayCharacter(Origin origin) {
    Matcher stray = STRAY_CHARACTER.matcher(origin.scalarText());
    if (stray.find()) {
      problems.refuse(
          origin.place(),
          "%s contains %s, which no id has"
              .formatted(origin.label(), Problems.quote(stray.group())),
          "delete it");
    }
  }

  void checkTextList(Origin origin, List<String> texts, Formats format) {
    checkNotEmpty(origin.label(), texts);
    for (int i = 0; i < texts.size(); i++) {
      checkText(origin.element(i, "an element of " + origin.label()), texts.get(i), format);
    }
  }

  /** Checks that every key of a mapping has the given format. */
  void checkKeys(Origin origin, Map<String, String> mapping, Formats format) {
    mapping.keySet().forEach(name -> checkText(origin.originOfKey(name), name, format));
  }

  /**
   * Returns true if the duration is within the inclusive range. Otherwise reports an error and
   * returns false.
   */
  boolean checkDuration(Origin origin, Duration value, Duration min, Duration max) {
    if (value.compareTo(min) >= 0 && value.compareTo(max) <= 0) {
      return true;
    }
    markInvalid(value);
    reportInvalidValue(
        origin,
        origin.label() + " cannot be " + (origin.isInFile() ? origin.scalarText() : value),
        Scalars.describeRange(min, max));
    return false;
  }

  void checkNumber(Origin origin, @Nullable Integer value, int min, int max) {
    checkNumber(origin, value, min, max, origin.label() + " cannot be " + value);
  }

  /**
   * Returns true if the number is null or within the inclusive range. Otherwise reports an error
   * and returns false.
   *
   * @param fallbackMessage the error message to use if the number cannot be quoted from a file
   */
  boolean checkNumber(
      Origin origin, @Nullable Integer value, int min, int max, String fallbackMessage) {
    if (value == null || (value >= min && value <= max)) {
      return true;
    }
    String range = Scalars.describeRange(min, max);
    problems.refineHint(
        origin.place(), Scalars.describeRange(Integer.MIN_VALUE, Integer.MAX_VALUE), range);
    reportInvalidValue(
        origin, origin.isInFile() ? describeInvalidValue(origin) : fallbackMessage, range);
    return false;
  }

  /** Checks a positive number for which the file may also have the word {@code none}. */
  void checkNumberOrNone(Origin origin, @Nullable Integer value, int max) {
    checkNumber(origin, value, 1, max);
    String range = Scalars.describeRange(1, max);
    problems.refineHint(origin.place(), range, range + ", or none");
  }

  void checkPort(Origin origin, @Nullable Integer port) {
    checkNumber(origin, port, 1, Networks.MAX_PORT);
  }

  void checkNotNegative(Origin origin, Score score) {
    String range = Scalars.describeRange(Score.ZERO);
    problems.refineHint(origin.place(), Scalars.describeRange(Score.MINUS_INFINITY), range);
    if (score.value() < 0) {
      reportInvalidValue(
          origin,
          origin.isInFile() ? describeInvalidValue(origin) : origin.label() + " is negative",
          range);
    }
  }

  void checkCommand(String label, List<String> command) {
    if (command.isEmpty() || command.getFirst().isBlank()) {
      reportInvalidValue(Origin.NONE, label + " names no program", "[/path/to/program]");
    }
  }

  void checkNotEmpty(String label, List<?> list) {
    if (list.isEmpty()) {
      reportInvalidValue(Origin.NONE, label + " must not be empty", "at least one");
    }
  }

  /**
   * Reports an invalid value, unless it may be a placeholder for, or an inherited copy of, a value
   * that was already reported.
   */
  void reportInvalidValue(Origin origin, String message, String hint) {
    // Avoid reporting one mistake twice: the reader substitutes a placeholder for an unreadable
    // value, and many resources can inherit one invalid default. Skip a value that is not in the
    // file only if the file already has errors. Otherwise a misspelt key in the caller's Origin
    // would let an invalid spec pass.
    boolean alreadyReported =
        origin.isInFile()
            ? readErrorPlaces.contains(origin.place())
            : fromFile && !problems.hasNoErrors();
    if (!alreadyReported) {
      reportError(origin, message, hint);
    }
  }

  /** Reports an error unconditionally, typically for settings that contradict each other. */
  void reportError(Origin origin, String message, String hint) {
    problems.add(origin.place(), message, hint);
  }

  private static String describeInvalidValue(Origin origin) {
    return origin.label() + " cannot be " + Problems.quote(origin.scalarText());
  }

  /** Returns whether the reader reported no errors, which means that no value is a placeholder. */
  boolean hasNoReadErrors() {
    return readErrorPlaces.isEmpty();
  }
}
