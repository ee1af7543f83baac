package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.util.Locale;

/**
 * A bar chart of how long a handover took to detect the fault, to move the addresses and to start
 * the services.
 */
final class DurationChart {

  private static final int WIDTH = 720;
  private static final int LABEL_WIDTH = 90;
  private static final int VALUE_WIDTH = 80;
  private static final int ROW_HEIGHT = 30;

  private final Handover.Timing timing;
  private final double totalMillis;

  DurationChart(Handover.Timing timing) {
    this.timing = timing;
    this.totalMillis = Math.max(1, timing.detect().plus(timing.serve()).toMillis());
  }

  /** Returns the chart as SVG. The report also shows the same data in a table. */
  String renderSvg() {
    Duration detect = timing.detect();
    return """
    <svg viewBox="0 0 %d %d" role="img" aria-label="%s">
    %s%s%s</svg>
    """
        .formatted(
            WIDTH,
            3 * ROW_HEIGHT + 4,
            Html.escape(accessibilityLabel()),
            renderBar(0, "detected", "detect", Duration.ZERO, detect),
            renderBar(1, "address", "move", detect, timing.move()),
            renderBar(2, "service", "serve", detect, timing.serve()));
  }

  private String accessibilityLabel() {
    return "detected within %s, address moved in %s, services started in %s"
        .formatted(
            TimeText.formatDuration(timing.detect()),
            TimeText.formatDuration(timing.move()),
            TimeText.formatDuration(timing.serve()));
  }

  private String renderBar(
      int row, String name, String cssClass, Duration startOffset, Duration duration) {
    double scale = (WIDTH - LABEL_WIDTH - VALUE_WIDTH) / totalMillis;
    double x = LABEL_WIDTH + startOffset.toMillis() * scale;
    double width = Math.max(3, duration.toMillis() * scale);
    int middle = row * ROW_HEIGHT + ROW_HEIGHT / 2 + 5;
    return String.format(
        Locale.ROOT,
        """
        <text x="0" y="%d">%s</text>
        <rect class="%s" x="%.1f" y="%d" width="%.1f" height="%d" rx="4"/>
        <text x="%.1f" y="%d">%s</text>
        """,
        middle,
        name,
        cssClass,
        x,
        row * ROW_HEIGHT + 5,
        width,
        ROW_HEIGHT - 10,
        x + width + 8,
        middle,
        Html.escape(TimeText.formatDuration(duration)));
  }
}
