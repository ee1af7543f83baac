package dev.handoff.ui.text;

import java.util.ArrayList;
import java.util.List;

/**
 * A line of terminal output with a status symbol that is readable without color: {@code +} healthy,
 * {@code ~} moving, {@code !} warning, {@code x} broken.
 *
 * @param indent the number of extra spaces between the symbol and the text, or a negative number
 *     for a heading
 * @param hangingIndent the number of extra spaces before each continuation line
 */
public record Row(Mark mark, int indent, int hangingIndent, String text) {

  /** The status symbol at the start of a line. */
  public enum Mark {
    NONE(' '),
    HEALTHY('+'),
    MOVING('~'),
    WARNING('!'),
    BROKEN('x');

    private final char sign;

    Mark(char sign) {
      this.sign = sign;
    }
  }

  /** Creates a heading. */
  public static Row heading(String text) {
    return new Row(Mark.NONE, -1, 2, text);
  }

  /** Wraps the row to the given width. */
  public List<String> renderLines(int width, AnsiColors colors) {
    boolean heading = indent < 0;
    String margin = heading ? "" : mark.sign + " " + " ".repeat(indent);
    String blank = " ".repeat(margin.length());
    List<String> lines = new ArrayList<>();
    for (String line : LineWrapper.wrap(margin, blank + " ".repeat(hangingIndent), text, width)) {
      boolean first = lines.isEmpty();
      lines.add(
          heading
              ? colors.bold(line)
              : colorize(
                  first ? margin : "", first ? line.substring(margin.length()) : line, colors));
    }
    return lines;
  }

  private String colorize(String margin, String content, AnsiColors colors) {
    return switch (mark) {
      case NONE -> (margin + content).stripTrailing();
      case HEALTHY -> (margin.isEmpty() ? "" : colors.green(margin)) + content;
      case MOVING, WARNING -> colors.yellow(margin + content);
      case BROKEN -> colors.red(margin + content);
    };
  }
}
