package dev.handoff.config;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;

/** A position in a file, as a line and a column that both start at 1. */
public record Place(int line, int column) {

  /** The start of the file, which is also the position of problems that concern the whole file. */
  public static final Place START = new Place(1, 1);

  /** Returns the position at which a YAML node starts. */
  public static Place of(Node node) {
    return of(node.getStartMark());
  }

  static Place of(Mark mark) {
    return new Place(mark.getLine() + 1, mark.getColumn() + 1);
  }

  /** Returns the position that follows a text which starts at this position. */
  public Place after(String text) {
    String lastLine = text.substring(text.lastIndexOf('\n') + 1);
    int lineBreaks = (int) text.chars().filter(c -> c == '\n').count();
    int length = lastLine.codePointCount(0, lastLine.length());
    return new Place(line + lineBreaks, (lineBreaks == 0 ? column : 1) + length);
  }

  @Override
  public String toString() {
    return line + ":" + column;
  }
}
