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
  private final Set<Place> unreadable = new HashSet<>();
  private final Set<Object> refused = new HashSet<>();

  /**
   * Starts the checks of one spec or plan.
   *
   * @param problems has what the reader has found, if there is a file
   */
  ValueChecks(Problems problems, boolean fromFile) {
    this.problems = problems;
    this.fromFile = fromFile;
    problems.sorted().forEach(p -> unreadable.add(new Place(p.line(), p.column())));
  }

  /** Returns all errors without their places, one per line. */
  List<String> found() {
    return problems.sorted().stream()
        .map(problem ->
            problem.allowed().isEmpty()
                ? problem.wrong()
                : problem.wrong() + " (" + problem.allowed() + ")")
        .toList();
  }

  /** Returns whether a text, duration or group is fit to be compared with other values. */
  boolean accepted(Object value) {
    return !refused.contains(value);
  }

  /** Keeps a value out of those comparisons, where it would only cause further messages. */
  void exclude(Object value) {
    refused.add(value);
  }

  /** Returns whether a text is missing or has its form. */
  boolean text(Origin at, @Nullable String text, Formats form) {
    if (text == null || form.matches(text)) {
      return true;
    }
    exclude(text);
    problems.narrow(at.place(), Formats.ANY.allowed(), form.allowed());
    refuse(at, at.what() + " cannot be " + Problems.quoted(text), form.allowed());
    return false;
  }

  void texts(Origin at, List<String> texts, Formats form) {
    notEmpty(at.what(), texts);
    for (int i = 0; i < texts.size(); i++) {
      text(at.element(i, "an element of " + at.what()), texts.get(i), form);
    }
  }

  /** Checks the keys of a mapping. */
  void names(Origin at, Map<String, String> mapping, Formats form) {
    mapping.keySet().forEach(name -> text(at.name(name), name, form));
  }

  /** Returns whether a duration is within a range, both ends included. */
  boolean duration(Origin at, Duration value, Duration min, Duration max) {
    if (value.compareTo(min) >= 0 && value.compareTo(max) <= 0) {
      return true;
    }
    exclude(value);
    refuse(
        at,
        at.what() + " cannot be " + (at.isWritten() ? at.text() : value),
        Scalars.range(min, max));
    return false;
  }

  void number(Origin at, @Nullable Integer value, int min, int max) {
    number(at, value, min, max, at.what() + " cannot be " + value);
  }

  /**
   * Returns whether a number is missing or within a range, both ends included.
   *
   * @param wrong the message for a number that is not written
   */
  boolean number(Origin at, @Nullable Integer value, int min, int max, String wrong) {
    if (value == null || (value >= min && value <= max)) {
      return true;
    }
    String range = Scalars.range(min, max);
    problems.narrow(at.place(), Scalars.range(Integer.MIN_VALUE, Integer.MAX_VALUE), range);
    refuse(at, at.isWritten() ? cannotBe(at) : wrong, range);
    return false;
  }

  void port(Origin at, @Nullable Integer port) {
    number(at, port, 1, Networks.MAX_PORT);
  }

  void notNegative(Origin at, Score score) {
    String range = Scalars.range(Score.ZERO);
    problems.narrow(at.place(), Scalars.range(Score.MINUS_INFINITY), range);
    if (score.value() < 0) {
      refuse(at, at.isWritten() ? cannotBe(at) : at.what() + " is negative", range);
    }
  }

  void command(String what, List<String> command) {
    if (command.isEmpty() || command.getFirst().isBlank()) {
      refuse(Origin.NONE, what + " names no program", "[/path/to/program]");
    }
  }

  void notEmpty(String what, List<?> list) {
    if (list.isEmpty()) {
      refuse(Origin.NONE, what + " must not be empty", "at least one");
    }
  }

  /** Reports a value, unless it only stands in for one that is already reported. */
  void refuse(Origin at, String wrong, String allowed) {
    // The reader puts a placeholder where it cannot read a value, and one wrong default is
    // inherited
    // many times. Neither is a second mistake. An unwritten value is passed over only in a file
    // that
    // is refused anyway, so a misspelt path cannot let it through.
    boolean reported =
        at.isWritten() ? unreadable.contains(at.place()) : fromFile && !problems.none();
    if (!reported) {
      report(at, wrong, allowed);
    }
  }

  /** Reports values that do not fit together. */
  void report(Origin at, String wrong, String allowed) {
    problems.add(at.place(), wrong, allowed);
  }

  private static String cannotBe(Origin at) {
    return at.what() + " cannot be " + Problems.quoted(at.text());
  }

  /** Returns whether the reader has found no mistake, so that no value is a placeholder. */
  boolean isReadable() {
    return unreadable.isEmpty();
  }
}
