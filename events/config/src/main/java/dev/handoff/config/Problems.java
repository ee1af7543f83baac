package dev.handoff.config;

import dev.handoff.events.text.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Collects what is wrong with one file. */
public final class Problems {

  /** Enough to show a pattern. A hostile file must not flood the terminal. */
  private static final int MAX_PROBLEMS = 100;

  private static final int MAX_QUOTE_LENGTH = 60;

  private final String file;
  private String source = "";
  private final List<SpecProblem> problems = new ArrayList<>();
  private final List<SpecProblem> warnings = new ArrayList<>();
  private final Map<SpecProblem, Typo> typos = new HashMap<>();

  /**
   * Creates an empty collection.
   *
   * @param file the file name for messages
   */
  public Problems(String file) {
    this.file = file;
  }

  /** Sets the text of the file, to find positions that no YAML node marks. */
  void setSource(String text) {
    source = text;
  }

  String source() {
    return source;
  }

  /** Notes a problem; see {@link SpecProblem} for the two texts. */
  public void add(Place place, String message, String hint) {
    if (problems.size() < MAX_PROBLEMS) {
      problems.add(new SpecProblem(file, place.line(), place.column(), message, hint));
    }
  }

  /**
   * Makes a problem at a place more exact. The reader knows only the type of a value that it cannot
   * read, such as "a whole number"; the validator knows its range.
   */
  void refineHint(Place place, String generalHint, String specificHint) {
    problems.replaceAll(p ->
        p.line() == place.line() && p.column() == place.column() && p.hint().equals(generalHint)
            ? new SpecProblem(file, p.line(), p.column(), p.message(), specificHint)
            : p);
  }

  /** Notes that the problem which was added last is probably a typo. */
  void markLastProblemAsTypo(Typo typo) {
    typos.put(problems.getLast(), typo);
  }

  /**
   * Runs a reader, and drops the problems that only follow from a misspelt key. With {@code ndoes},
   * for example, {@code nodes} is missing too, and every constraint names an unknown node. To tell
   * these from other mistakes, the reader runs again on a corrected tree. That adds no problem,
   * because the correction is a guess.
   */
  <T> T readWithoutCascadingErrors(Function<Problems, T> reader) {
    int countBeforeRead = problems.size();
    typos.clear();
    T value = reader.apply(this);
    if (!typos.isEmpty()) {
      typos.values().forEach(Typo::applyCorrection);
      Problems remaining = new Problems(file);
      remaining.setSource(source);
      var _ = reader.apply(remaining);
      problems
          .subList(countBeforeRead, problems.size())
          .removeIf(
              problem -> !typos.containsKey(problem) && !remaining.problems.contains(problem));
    }
    return value;
  }

  void warn(Place place, String message) {
    if (warnings.size() < MAX_PROBLEMS) {
      warnings.add(new SpecProblem(file, place.line(), place.column(), "warning: " + message, ""));
    }
  }

  /** Whether nothing is wrong so far. */
  public boolean hasNoErrors() {
    return problems.isEmpty();
  }

  boolean hasReachedLimit() {
    return problems.size() >= MAX_PROBLEMS;
  }

  /** All problems, in the order of the file. */
  public List<SpecProblem> sortedErrors() {
    return problems.stream().sorted().distinct().toList();
  }

  /** All warnings, a line each, in the order of the file. */
  public List<String> warnings() {
    return warnings.stream().sorted().distinct().map(SpecProblem::toString).toList();
  }

  /**
   * Quotes text from the file for a message: in single quotes, on one line, shortened, and without
   * terminal control characters.
   */
  public static String quote(String text) {
    return "'" + PlainText.line(text, MAX_QUOTE_LENGTH + 1) + "'";
  }
}
