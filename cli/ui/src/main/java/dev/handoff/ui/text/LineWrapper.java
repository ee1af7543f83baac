package dev.handoff.ui.text;

import java.util.ArrayList;
import java.util.List;

/** Wraps text. Picocli's wrapping breaks at hyphens, which would split node and option names. */
public final class LineWrapper {

  private LineWrapper() {}

  /**
   * Wraps text at spaces. A long word is never split, so commands and addresses can be copied.
   *
   * @param margin prefix of the first line
   * @param hang prefix of the other lines
   * @param width in columns
   */
  public static List<String> lines(String margin, String hang, String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(margin);
    boolean fresh = true;
    for (String word : text.split("(?<=\\S) ", -1)) {
      if (!fresh && line.length() + 1 + word.length() > width) {
        lines.add(line.toString().stripTrailing());
        line = new StringBuilder(hang);
        word = word.stripLeading();
        fresh = true;
      }
      line.append(fresh ? "" : " ").append(word);
      fresh = false;
    }
    lines.add(line.toString().stripTrailing());
    return lines;
  }
}
