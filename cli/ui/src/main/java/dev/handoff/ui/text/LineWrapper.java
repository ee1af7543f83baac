package dev.handoff.ui.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Wraps text at spaces. Picocli's wrapping is not used, because it also breaks at hyphens, which
 * would split node and option names.
 */
public final class LineWrapper {

  private LineWrapper() {}

  /**
   * Wraps text at spaces. A long word is never split, so commands and addresses can be copied.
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
    for (String word : text.split("(?<=\\S) ", -1)) {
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
}
