package dev.handoff.config;

import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks single values. A message about a value of a file quotes it as it is written. */
final class ValueChecks {
  static final Duration MIN_DURATION = Duration.ofMillis(100);
  static final Duration HOUR = Duration.ofHours(1);

  private final Problems problems;
  private final boolean fromFile;
  private final Set<Place> readErrorPlaces = new HashSet<>();
  private final Set<Object> invalidValues = new HashSet<>();

  /**
   * Starts the checks of one spec or plan.
   *
   * @param problems has what the reader has found, if there is a file
   */
  ValueChecks(Problems problems, boolean fromFile) {
    this.problems = problems;
    this.fromFile = fromFile;
    problems.sortedErrors().forEach(p -> readErrorPlaces.add(new Place(p.line(), p.column())));
  }

  /** Returns all errors without their places, one per line. */
  List<String> errorMessages() {
    return problems.sortedErrors().stream()
        .map(problem ->
            problem.hint().isEmpty()
                ? problem.message()
                : problem.message() + " (" + problem.hint() + ")")
        .toList();
  }

  /** Returns whether a text, duration or group is fit to be compared with other values. */
  boolean isValid(Object value) {
    return !invalidValues.contains(value);
  }

  /** Keeps a value out of those comparisons, where it would only cause further messages. */
  void markInvalid(Object value) {
    invalidValues.add(value);
  }

  /** Returns whether a text is missing or has its form. */
  boolean checkText(Origin origin, @Nullable String text, Formats format) {
    if (text == null || format.matches(text)) {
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

  void checkTextList(Origin origin, List<String> texts, Formats format) {
    checkNotEmpty(origin.label(), texts);
    for (int i = 0; i < texts.size(); i++) {
      checkText(origin.element(i, "an element of " + origin.label()), texts.get(i), format);
    }
  }

  /** Checks the keys of a mapping. */
  void checkKeys(Origin origin, Map<String, String> mapping, Formats format) {
    mapping.keySet().forEach(name -> checkText(origin.originOfKey(name), name, format));
  }

  /** Returns whether a duration is within a range, both ends included. */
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
   * Returns whether a number is missing or within a range, both ends included.
   *
   * @param fallbackMessage the message for a number that is not written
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

  /** Reports a value, unless it only stands in for one that is already reported. */
  void reportInvalidValue(Origin origin, String message, String hint) {
    // The reader puts a placeholder where it cannot read a value, and one wrong default is
    // inherited
    // many times. Neither is a second mistake. An unwritten value is passed over only in a file
    // that
    // is refused anyway, so a misspelt path cannot let it through.
    boolean alreadyReported =
        origin.isInFile()
            ? readErrorPlaces.contains(origin.place())
            : fromFile && !problems.hasNoErrors();
    if (!alreadyReported) {
      reportError(origin, message, hint);
    }
  }

  /** Reports values that do not fit together. */
  void reportError(Origin origin, String message, String hint) {
    problems.add(origin.place(), message, hint);
  }

  private static String describeInvalidValue(Origin origin) {
    return origin.label() + " cannot be " + Problems.quote(origin.scalarText());
  }

  /** Returns whether the reader has found no mistake, so that no value is a placeholder. */
  boolean hasNoReadErrors() {
    return readErrorPlaces.isEmpty();
  }
}
