package dev.handoff.ui.report;

import dev.handoff.controller.history.Interruption.Kind;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.report.GroupAvailability.Span;
import java.time.Instant;
import java.util.List;

/**
 * Renders an availability report as a single printable HTML file: first the figures and the chart
 * of every group, and then their outages. The file needs no scripts, other files or network access.
 */
public final class AvailabilityPage {

  private final AvailabilityReport report;
  private final AvailabilityChart chart;
  private final String title;
  private final Html html;

  private AvailabilityPage(AvailabilityReport report) {
    this.report = report;
    this.chart = new AvailabilityChart(report);
    this.title = "Availability of " + report.cluster();
    this.html = Html.startPage(title);
  }

  /**
   * Returns the report as a complete HTML document.
   *
   * @param location the cluster's location, for display
   */
  public static String renderHtml(AvailabilityReport report, String location) {
    return new AvailabilityPage(report).renderPage(location);
  }

  private String renderPage(String location) {
    html.appendRaw("<p class=\"kind\">Availability report</p>\n")
        .appendElement("h1", title)
        .appendNameValueTable(
            List.of(
                List.of("Cluster", report.cluster() + ", " + location),
                List.of("From", TimeText.formatTimestamp(report.since())),
                List.of("To", TimeText.formatTimestamp(report.until()))));
    report.groups().forEach(this::appendFigures);
    AvailabilityChart.appendLegend(html);
    appendNote(
        "Unknown time does not count as served, and percentages are rounded down. Short outages are"
            + " drawn wider than they were. A taller mark is a longer outage, up to one hour.");
    for (GroupAvailability group : report.groups()) {
      appendSpans("Outages of " + group.group(), "Cause", group.outages());
      appendSpans("Unknown times of " + group.group(), "Reason", group.unknownTimes());
    }
    return html.endPage();
  }

  private void appendFigures(GroupAvailability group) {
    html.appendRaw("<section>\n")
        .appendElement("h2", group.group() + ": " + AvailabilityText.describeShare(group));
    Instant knownSince = group.knownSince();
    if (knownSince != null) {
      html.appendRaw("<dl class=\"figures\">\n");
      appendFigure("served", List.of(AvailabilityText.formatDuration(group.served())));
      for (Kind kind : AvailabilityText.KINDS) {
        appendFigure(
            Kebab.of(kind),
            group.spansOf(kind).isEmpty()
                ? List.of("none")
                : List.of(
                    AvailabilityText.formatDuration(group.totalOf(kind)),
                    AvailabilityText.describeCount(group, kind)));
      }
      html.appendRaw("</dl>\n");
      chart.appendStrip(html, group, knownSince);
    }
    AvailabilityText.describeOpenOutage(group).ifPresent(this::appendWarning);
    AvailabilityText.describeLimit(group)
        .ifPresentOrElse(
            this::appendWarning, () -> appendNote("The journal covers the whole period."));
    html.appendRaw("</section>\n");
  }

  private void appendFigure(String name, List<String> lines) {
    html.appendRaw("<div>").appendElement("dt", name);
    lines.forEach(line -> html.appendElement("dd", line));
    html.appendRaw("</div>\n");
  }

  private void appendWarning(String text) {
    html.appendRaw("<p class=\"warning\">").appendText(text).appendRaw("</p>\n");
  }

  private void appendNote(String text) {
    html.appendRaw("<p class=\"note\">").appendText(text).appendRaw("</p>\n");
  }

  private void appendSpans(String heading, String lastColumn, List<Span> spans) {
    if (spans.isEmpty()) {
      return;
    }
    html.appendElement("h2", heading)
        .appendEventTable(
            List.of("Start (UTC)", "End (UTC)", "Duration", "Kind", lastColumn),
            spans.stream()
                .map(span ->
                    List.of(
                        formatTime(span.since()),
                        span.until() == null ? "not yet" : formatTime(span.until()),
                        AvailabilityText.describeDuration(span),
                        Kebab.of(span.kind()),
                        span.description()))
                .toList());
  }

  private static String formatTime(Instant time) {
    return TimeText.formatTimestamp(time).replace(" UTC", "");
  }
}
