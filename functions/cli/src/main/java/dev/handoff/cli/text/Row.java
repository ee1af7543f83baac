package dev.handoff.cli.text;

import java.util.ArrayList;
import java.util.List;

/**
 * A line of a screen, with a mark in front that says without any colour how well it is: {@code +}
 * well, {@code ~} on the move, {@code !} look at it, {@code x} broken.
 *
 * @param indent columns in front of the text, beside the mark
 * @param hanging columns in front of what follows where the text is wrapped
 */
public record Row(Mark mark, int indent, int hanging, String text) {

  /** How well what a line tells is. */
  public enum Mark {
    NONE(' '),
    WELL('+'),
    MOVING('~'),
    LOOK('!'),
    BROKEN('x');

    private final char sign;

    Mark(char sign) {
      this.sign = sign;
    }
  }

  /** A heading. */
  public static Row heading(String text) {
    return new Row(Mark.NONE, -1, 2, text);
  }

  /** The row as lines of a screen of that width. */
  public List<String> lines(int width, AnsiColors colors) {
    boolean heading = indent < 0;
    String margin = heading ? "" : mark.sign + " " + " ".repeat(indent);
    String blank = " ".repeat(margin.length());
    List<String> lines = new ArrayList<>();
    for (String line : LineWrapper.lines(margin, blank + " ".repeat(hanging), text, width)) {
      boolean first = lines.isEmpty();
      lines.add(
          heading
              ? colors.bold(line)
              : painted(
                  first ? margin : "", first ? line.substring(margin.length()) : line, colors));
    }
    return lines;
  }

  private String painted(String margin, String content, AnsiColors colors) {
    return switch (mark) {
      case NONE -> (margin + content).stripTrailing();
      case WELL -> (margin.isEmpty() ? "" : colors.green(margin)) + content;
      case MOVING, LOOK -> colors.yellow(margin + content);
      case BROKEN -> colors.red(margin + content);
    };
  }
}
