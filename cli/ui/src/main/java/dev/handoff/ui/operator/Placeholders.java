package dev.handoff.ui.operator;

import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecResult;
import dev.handoff.events.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the values that {@code handoff import} leaves for a person to fill in. */
public final class Placeholders {
  /** The text that stands for an unknown value in a generated spec. */
  public static final String FILL_IN = "FILL-IN";

  private static final Pattern WORD = Pattern.compile("[\\w.-]+");

  private Placeholders() {}

  /**
   * Returns one message with file, line and column for each placeholder outside of comments.
   *
   * @param valid what was read from the file
   */
  public static List<String> findIn(Path file, SpecResult.Valid valid) {
    List<String> placeholders =
        WORD.matcher(Json.write(valid.spec()))
            .results()
            .map(word -> word.group())
            .filter(word -> word.contains(FILL_IN))
            .distinct()
            .toList();
    List<String> lines = Objects.requireNonNullElse(valid.text(), "").lines().toList();
    return placeholders.stream()
        .map(word ->
            problemAt(
                file,
                lines,
                word,
                word + " is a placeholder",
                word.contains(FILL_IN + "-")
                    ? "replace it with the real id (only the lab accepts it)"
                    : "do what the comment 'fill in' says, and keep a password in a file on the nodes"))
        .sorted()
        .map(SpecProblem::toString)
        .toList();
  }

  /**
   * Creates a problem report that points to the first occurrence of a word in the file, ignoring
   * comments.
   */
  static SpecProblem problemAt(
      Path file, List<String> lines, String word, String description, String remedy) {
    Pattern wholeWord = Pattern.compile("(?<![\\w.-])" + Pattern.quote(word) + "(?![\\w.-])");
    for (int i = 0; i < lines.size(); i++) {
      Matcher found = wholeWord.matcher(lines.get(i).replaceFirst("(^|\\s)#.*", ""));
      if (found.find()) {
        return new SpecProblem(file.toString(), i + 1, found.start() + 1, description, remedy);
      }
    }
    // Point to the start of the file if the word is not found, which happens if the file
    // spells it with an escape.
    return new SpecProblem(file.toString(), 1, 1, description, remedy);
  }
}
