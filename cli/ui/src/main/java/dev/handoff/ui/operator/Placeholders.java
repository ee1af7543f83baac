package dev.handoff.ui.operator;

import dev.handoff.config.SpecProblem;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the values that {@code handoff import} leaves for a person to fill in. */
public final class Placeholders {
  private static final String PLACEHOLDER_TEXT = "FILL-IN";
  private static final Pattern WORD = Pattern.compile("[\\w.-]+");

  private Placeholders() {}

  /**
   * Returns one message with file, line and column for each placeholder outside of comments.
   *
   * @param spec the spec that was parsed from the file
   */
  public static List<String> findIn(Path file, ClusterSpec spec) {
    List<String> placeholders =
        WORD.matcher(Json.write(spec))
            .results()
            .map(word -> word.group())
            .filter(word -> word.contains(PLACEHOLDER_TEXT))
            .distinct()
            .toList();
    List<String> lines = placeholders.isEmpty() ? List.of() : readLinesIfRegularFile(file);
    return placeholders.stream()
        .map(word ->
            problemAt(
                file,
                lines,
                word,
                word + " is a placeholder",
                "replace it with the real id (only the lab accepts it)"))
        .sorted()
        .map(SpecProblem::toString)
        .toList();
  }

  private static List<String> readLinesIfRegularFile(Path file) {
    try {
      return Files.isRegularFile(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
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
    // Point to the start of the file if the word is not found, which happens if the word came
    // from a variable or the spec from a pipe.
    return new SpecProblem(file.toString(), 1, 1, description, remedy);
  }
}
