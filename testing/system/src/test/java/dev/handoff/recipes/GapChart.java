package dev.handoff.recipes;

import com.google.errorprone.annotations.FormatMethod;
import dev.handoff.testbed.Delays;
import java.util.List;
import java.util.Locale;

/** Draws the README's chart: the gap of HAProxy's clients, with Handoff and with keepalived. */
final class GapChart {

  private static final int LEFT = 110;
  private static final int TOP = 64;
  private static final int ROW = 40;
  private static final double WIDEST_BAR = 470;
  private static final String OWN = "#3f51b5";
  private static final String OTHER = "#9e9e9e";

  private final StringBuilder svg = new StringBuilder();

  private GapChart() {}

  /** Returns an SVG file for the rows of one recipe that keepalived has played too. */
  static String of(List<Row> rows, Delays delays) {
    double longest =
        rows.stream()
            .mapToDouble(row -> Math.max(row.gap(Row.Column.OWN), row.gap(Row.Column.KEEPALIVED)))
            .max()
            .orElseThrow();
    GapChart chart = new GapChart();
    int bottom = TOP + ROW * rows.size();
    chart.add(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 660 %d' width='660' font-family='sans-serif' font-size='13' fill='#212121'>",
        bottom + 48);
    chart.add("<rect width='100%%' height='100%%' rx='6' fill='#fff'/>");
    chart.add(
        "<text x='12' y='24' font-size='15' font-weight='bold'>HAProxy on an Elastic IP: the longest time without an answer</text>");
    chart.bar(LEFT, 36, 14, OWN, "Handoff");
    chart.bar(LEFT + 100, 36, 14, OTHER, "keepalived with a script that calls EC2");
    for (Row row : rows) {
      int y = TOP + ROW * rows.indexOf(row);
      chart.add(
          "<text x='%d' y='%d' text-anchor='end'>%s</text>",
          LEFT - 10, y + 20, row.event().title.replace("`", ""));
      double own = row.gap(Row.Column.OWN);
      double other = row.gap(Row.Column.KEEPALIVED);
      chart.bar(LEFT, y, WIDEST_BAR * own / longest, OWN, Row.seconds(own));
      chart.bar(LEFT, y + 16, WIDEST_BAR * other / longest, OTHER, Row.seconds(other));
    }
    chart.add(
        "<text x='12' y='%d' font-size='12'>Real: the booted machines, HAProxy, the clients, keepalived, the beacon and the Lambda zip.</text>",
        bottom + 16);
    chart.add(
        "<text x='12' y='%d' font-size='12'>Not real: the cloud. A stand-in needs %s for each move of the address.</text>",
        bottom + 34, Row.seconds(delays.answer().plus(delays.packets()).toMillis() / 1000.0));
    return chart.svg + "</svg>\n";
  }

  private void bar(int x, int y, double width, String colour, String label) {
    add(
        "<rect x='%d' y='%d' width='%.0f' height='14' fill='%s'/>",
        x, y, Math.max(2, width), colour);
    add("<text x='%.0f' y='%d'>%s</text>", x + width + 6, y + 12, label);
  }

  @FormatMethod
  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}
