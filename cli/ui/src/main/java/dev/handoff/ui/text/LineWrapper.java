package dev.handoff.ui.text;

import dev.handoff.events.text.SuggestedCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Wraps text at spaces. Picocli's wrapping is not used, because it also breaks at hyphens, which
 * would split node and option names.
 */
public final class LineWrapper {

  private static final Pattern SPACE_AFTER_WORD = Pattern.compile("(?<=\\S) ");

  private LineWrapper() {}

  /**
   * Wraps text at spaces. A long word or a suggested command is never split, so that it can be
   * copied.
   *
   * @param firstLinePrefix prefix of the first line
   * @param continuationPrefix prefix of the other lines
   * @param width the maximum line width, in columns
   */
  public static List<String> wrap(
      String firstLinePrefix, String continuationPrefix, String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(firstLinePrefix);
    boolean atLineStart = true;
    for (String word : splitIntoWords(text)) {
      if (!atLineStart && line.length() + 1 + word.length() > width) {
        lines.add(line.toString().stripTrailing());
        line = new StringBuilder(continuationPrefix);
        word = word.stripLeading();
        atLineStart = true;
      }
      line.append(atLineStart ? "" : " ").append(word);
      atLineStart = false;
    }
    lines.add(line.toString().stripTrailing());
    return lines;
  }

  /** Splits the text at each space that follows a word, except inside a suggested command. */
  private static List<String> splitIntoWords(String text) {
    List<MatchResult> commands = SuggestedCommands.COMMAND.matcher(text).results().toList();
    List<String> words = new ArrayList<>();
    int start = 0;
    for (MatchResult space : SPACE_AFTER_WORD.matcher(text).results().toList()) {
      if (commands.stream().noneMatch(c -> c.start() < space.start() && space.start() < c.end())) {
        words.add(text.substring(start, space.start()));
        start = space.end();
      }
    }
    words.add(text.substring(start));
    return words;
  }
}
