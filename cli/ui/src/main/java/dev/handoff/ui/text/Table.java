package dev.handoff.ui.text;

import dev.handoff.events.text.Columns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A text table that wraps its cells to fit the screen. */
public final class Table {

  private static final int GAP = 2;

  /** A column never shrinks below this width. */
  private static final int MIN_WIDTH = 14;

  private record Row(String mark, List<String> cells) {}

  private final List<String> headers;
  private final List<Row> rows = new ArrayList<>();

  public Table(String... headers) {
    this.headers = List.of(headers);
  }

  /**
   * Adds a row.
   *
   * @param mark two-character prefix; unless it is blank, the row is highlighted
   */
  public void row(String mark, String... cells) {
    rows.add(new Row(mark, List.of(cells)));
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Renders the table within the given width. */
  public List<String> lines(int columns, AnsiColors colors) {
    int[] widths = widths(columns - GAP - GAP * (headers.size() - 1));
    List<String> lines = new ArrayList<>();
    layOut("  ", headers, widths).forEach(line -> lines.add(colors.bold(line)));
    for (Row row : rows) {
      boolean notable = !row.mark.isBlank();
      layOut(row.mark, row.cells, widths)
          .forEach(line -> lines.add(notable ? colors.yellow(line) : line));
    }
    return lines;
  }

  /** Sizes columns to their content, then shrinks the widest until all fit. */
  private int[] widths(int room) {
    int[] widths =
        Columns.widths(Stream.concat(Stream.of(headers), rows.stream().map(Row::cells)).toList());
    while (Arrays.stream(widths).sum() > room) {
      int widest = 0;
      for (int i = 1; i < widths.length; i++) {
        widest = widths[i] >= widths[widest] ? i : widest;
      }
      if (widths[widest] <= MIN_WIDTH) {
        break;
      }
      widths[widest]--;
    }
    return widths;
  }

  private static List<String> layOut(String mark, List<String> cells, int[] widths) {
    List<List<String>> columns = new ArrayList<>();
    int height = 0;
    for (int i = 0; i < widths.length; i++) {
      List<String> lines = wrap(cells.get(i), Math.max(1, widths[i]));
      columns.add(lines);
      height = Math.max(height, lines.size());
    }
    List<String> lines = new ArrayList<>();
    for (int y = 0; y < height; y++) {
      int row = y;
      var parts = columns.stream().map(cell -> row < cell.size() ? cell.get(row) : "").toList();
      lines.add(((y == 0 ? mark : "  ") + Columns.line(parts, widths)).stripTrailing());
    }
    return lines;
  }

  /** Wraps a cell. Splits long words to keep the next column aligned. */
  private static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    for (String line : LineWrapper.lines("", "", text, width)) {
      String rest = line;
      while (rest.length() > width) {
        lines.add(rest.substring(0, width));
        rest = rest.substring(width);
      }
      lines.add(rest);
    }
    return lines;
  }
}
