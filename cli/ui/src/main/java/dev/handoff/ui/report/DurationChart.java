package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.util.Locale;

/** The three times of a handover as bars on one scale. */
final class DurationChart {

  private static final int WIDTH = 720;
  private static final int LABELS = 90;
  private static final int NUMBERS = 80;
  private static final int ROW = 30;

  private final Handover.Timing course;
  private final double whole;

  DurationChart(Handover.Timing course) {
    this.course = course;
    this.whole = Math.max(1, course.detect().plus(course.serve()).toMillis());
  }

  /** Returns the SVG. The table next to it has the same data. */
  String svg() {
    Duration detect = course.detect();
    return """
    <svg viewBox="0 0 %d %d" role="img" aria-label="%s">
    %s%s%s</svg>
    """
        .formatted(
            WIDTH,
            3 * ROW + 4,
            Html.escaped(label()),
            bar(0, "detected", "detect", Duration.ZERO, detect),
            bar(1, "address", "move", detect, course.move()),
            bar(2, "service", "serve", detect, course.serve()));
  }

  private String label() {
    return "detected within %s, address moved in %s, services started in %s"
        .formatted(
            TimeText.span(course.detect()),
            TimeText.span(course.move()),
            TimeText.span(course.serve()));
  }

  private String bar(int row, String name, String style, Duration from, Duration takes) {
    double scale = (WIDTH - LABELS - NUMBERS) / whole;
    double x = LABELS + from.toMillis() * scale;
    double width = Math.max(3, takes.toMillis() * scale);
    int middle = row * ROW + ROW / 2 + 5;
    return String.format(
        Locale.ROOT,
        """
        <text x="0" y="%d">%s</text>
        <rect class="%s" x="%.1f" y="%d" width="%.1f" height="%d" rx="4"/>
        <text x="%.1f" y="%d">%s</text>
        """,
        middle,
        name,
        style,
        x,
        row * ROW + 5,
        width,
        ROW - 10,
        x + width + 8,
        middle,
        Html.escaped(TimeText.span(takes)));
  }
}
