package dev.handoff.events.text;

import java.util.Arrays;
import java.util.List;

/** Aligns text in columns that are two spaces apart. */
public final class Columns {
  private Columns() {}

  /** Returns one line per row. Each column is as wide as its longest cell. */
  public static List<String> formatRows(List<List<String>> rows) {
    int[] widths = widths(rows);
    return rows.stream().map(row -> formatRow(row, widths)).toList();
  }

  /** Returns the length of the longest cell in each column. All rows must have the same size. */
  public static int[] widths(List<List<String>> rows) {
    int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
    rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length())));
    return widths;
  }

  /** Pads the cells to the given widths, which they must not exceed. */
  public static String formatRow(List<String> cells, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      line.append(cells.get(i)).repeat(' ', widths[i] - cells.get(i).length() + 2);
    }
    return line.toString().stripTrailing();
  }
}
