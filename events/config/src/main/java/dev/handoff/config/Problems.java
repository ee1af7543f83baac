package dev.handoff.config;

import dev.handoff.events.text.PlainText;
import dev.handoff.events.text.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Collects the errors and warnings that are found in one file. */
public final class Problems {

  /**
   * The maximum number of errors, and of warnings, that are kept for a file. It is enough to show a
   * recurring mistake, but stops a malicious file from flooding the terminal.
   */
  private static final int MAX_PROBLEMS = 100;

  private static final int MAX_QUOTE_LENGTH = 60;

  private final String file;
  private String source = "";
  private final List<SpecProblem> problems = new ArrayList<>();
  private final List<SpecProblem> refusals = new ArrayList<>();
  private final List<SpecProblem> pasted = new ArrayList<>();
  private final List<SpecProblem> pastedWarnings = new ArrayList<>();
  private final List<SpecProblem> warnings = new ArrayList<>();
  private final List<OpenChoice> openChoices = new ArrayList<>();
  private final Map<String, Place> placesOfGroups = new HashMap<>();
  private final Map<SpecProblem, Typo> typos = new HashMap<>();

  /**
   * Creates an empty collection.
   *
   * @param file the file name for messages
   */
  public Problems(String file) {
    this.file = file;
  }

  /** Stores the text of the file, which is needed to locate an error inside a YAML scalar. */
  void setSource(String text) {
    source = text;
  }

  String source() {
    return source;
  }

  /**
   * Records an error, with a message that describes the mistake and a hint that describes the
   * allowed values.
   */
  public void add(Place place, String message, String hint) {
    if (problems.size() < MAX_PROBLEMS) {
      problems.add(new SpecProblem(file, place.line(), place.column(), message, hint));
    }
  }

  /**
   * Replaces the general hint of an already recorded error at the given position with a more
   * specific hint. The reader knows only the expected type of an unreadable value, such as "a whole
   * number", while the validator also knows the allowed range.
   */
  void refineHint(Place place, String generalHint, String specificHint) {
    problems.replaceAll(p ->
        p.line() == place.line() && p.column() == place.column() && p.hint().equals(generalHint)
            ? new SpecProblem(file, p.line(), p.column(), p.message(), specificHint)
            : p);
  }

  /** Records that the most recently added error is probably caused by a misspelt key. */
  void markLastProblemAsTypo(Typo typo) {
    typos.put(problems.getLast(), typo);
  }

  /**
   * Runs a reader and returns its result, dropping the errors that are only consequences of a
   * misspelt key. For example, the typo {@code ndoes} also makes {@code nodes} missing, and every
   * node in a constraint unknown.
   *
   * <p>To identify these errors, the reader runs again on a tree with the typos corrected. New
   * errors from the second run are not reported, because the correction is a guess.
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

  /**
   * Records a mistake that leaves the file readable, but for which it must not be applied. Unlike
   * an error, it does not stop the commands that only look something up in the file, or a beacon.
   */
  void refuse(Place place, String message, String hint) {
    if (refusals.size() < MAX_PROBLEMS) {
      refusals.add(new SpecProblem(file, place.line(), place.column(), message, hint));
    }
  }

  /** Records a pasted character as a {@linkplain #refuse refusal}. */
  void refusePasted(Place place, PastedCharacter character) {
    if (pasted.size() < MAX_PROBLEMS) {
      pasted.add(
          new SpecProblem(
              file, place.line(), place.column(), character.describe(), character.advise()));
    }
  }

  /** Warns of a pasted character that may be meant. */
  void warnPasted(Place place, PastedCharacter character) {
    if (warnings.size() < MAX_PROBLEMS) {
      warn(place, character.describe() + "; unless you mean it, " + character.advise());
      pastedWarnings.add(warnings.getLast());
    }
  }

  /** Returns the {@linkplain #refuse refusals}, sorted by their position in the file. */
  public List<SpecProblem> sortedRefusals() {
    return pasted.isEmpty() ? sort(refusals) : sort(pasted);
  }

  void warn(Place place, String message) {
    if (warnings.size() < MAX_PROBLEMS) {
      warnings.add(new SpecProblem(file, place.line(), place.column(), "warning: " + message, ""));
    }
  }

  /** Records a choice that only the operator can make, with the offers to choose from. */
  void askForChoice(
      Place place, String message, List<OpenChoice.Offer> offers, List<String> notes) {
    if (openChoices.size() < MAX_PROBLEMS) {
      var question = new SpecProblem(file, place.line(), place.column(), message, "");
      openChoices.add(new OpenChoice(question, offers, notes));
    }
  }

  /** Records where a group is declared, for the warnings that other modules add. */
  void locateGroup(String group, Place place) {
    placesOfGroups.put(group, place);
  }

  GroupPlaces groupPlaces() {
    return new GroupPlaces(file, placesOfGroups);
  }

  List<OpenChoice> openChoices() {
    return openChoices;
  }

  /** Returns whether no error has been recorded so far. Warnings are ignored. */
  public boolean hasNoErrors() {
    return problems.isEmpty();
  }

  boolean hasReachedLimit() {
    return problems.size() >= MAX_PROBLEMS;
  }

  /**
   * Returns all distinct errors, sorted by their position in the file. Pasted characters take their
   * place, because one such character causes errors that do not show it. One that may be meant is
   * added to the errors of its line.
   */
  public List<SpecProblem> sortedErrors() {
    if (!problems.isEmpty() && !pasted.isEmpty()) {
      return sort(pasted);
    }
    List<SpecProblem> errors = new ArrayList<>(problems);
    pastedWarnings.stream()
        .filter(warning -> problems.stream().anyMatch(error -> error.line() == warning.line()))
        .forEach(errors::add);
    return sort(errors);
  }

  private static List<SpecProblem> sort(List<SpecProblem> found) {
    return found.stream().sorted().distinct().toList();
  }

  /** Returns a one-line message for each warning, sorted by position in the file. */
  public List<String> warnings() {
    return sort(warnings).stream().map(SpecProblem::toString).toList();
  }

  /**
   * Quotes text from the file for a message: in single quotes, on one line, shortened, and without
   * secrets or terminal control characters.
   */
  public static String quote(String text) {
    return "'" + PlainText.line(Secrets.mask(text), MAX_QUOTE_LENGTH + 1) + "'";
  }
}
