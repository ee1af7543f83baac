package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.util.Locale;

/**
 * A bar chart of how long a handover took to detect the fault, to move the addresses and to start
 * the services. It is HTML, because the text of a scaled SVG image would shrink on a phone.
 */
final class DurationChart {

  private final Handover.Timing timing;
  private final double totalMillis;

  DurationChart(Handover.Timing timing) {
    this.timing = timing;
    long afterDecision = Math.max(timing.move().toMillis(), timing.serve().toMillis());
    this.totalMillis = Math.max(1, timing.detect().toMillis() + afterDecision);
  }

  /** Returns the chart's markup. The report also shows the same data in a table. */
  String renderHtml() {
    Duration detect = timing.detect();
    return """
    <div class="bars">
    %s%s%s</div>
    """
        .formatted(
            renderBar("detected", "detect", Duration.ZERO, detect),
            renderBar("address", "move", detect, timing.move()),
            renderBar("service", "serve", detect, timing.serve()));
  }

  private String renderBar(String name, String cssClass, Duration startOffset, Duration duration) {
    return String.format(
        Locale.ROOT,
        """
        <span>%s</span> <div><i class="%s" style="--from:%.1f%%;width:%.1f%%"></i></div> <span>%s</span>
        """,
        name,
        cssClass,
        100 * startOffset.toMillis() / totalMillis,
        100 * duration.toMillis() / totalMillis,
        Html.escape(TimeText.formatDuration(duration)));
  }
}
