package dev.handoff.tools.acceptance;

import dev.handoff.events.text.TimeText;
import dev.handoff.ui.report.Html;
import dev.handoff.ui.text.Timestamps;
import java.util.ArrayList;
import java.util.List;

/** The report as one HTML file, which needs no script, no other file and no network. */
public final class AcceptancePage {

  private AcceptancePage() {}

  /** Returns the complete file. */
  public static String html(AcceptanceReport report) {
    Html html = Html.startPage("Acceptance run of " + report.site());
    html.appendRaw("<p class=\"kind\">").appendText("Acceptance report").appendRaw("</p>\n");
    html.appendElement("h1", report.summary());
    html.appendNameValueTable(
        List.of(
            List.of("Where", report.site()),
            List.of("Begun", Timestamps.iso(report.begun())),
            List.of("Ended", Timestamps.iso(report.ended()))));
    html.appendElement("h2", "Checks");
    html.appendTable(
        List.of("Outcome", "Check", "Details"),
        report.results().stream()
            .map(result ->
                List.of(
                    ReportText.label(result.outcome()),
                    result.check().title() + ". " + result.check().proves(),
                    result.detail()))
            .toList());
    failovers(report.failovers(), html);
    return html.endPage();
  }

  private static void failovers(List<Failover> failovers, Html html) {
    if (failovers.isEmpty()) {
      return;
    }
    html.appendElement("h2", "Failovers");
    html.appendNameValueTable(ReportText.LEGEND);
    List<List<String>> rows = new ArrayList<>();
    for (Failover failover : failovers) {
      for (Failover.Arrival arrival : failover.arrivals()) {
        rows.add(
            List.of(
                failover.check().title(),
                arrival.address(),
                TimeText.formatDuration(failover.detected()),
                TimeText.formatDuration(failover.decided()),
                ReportText.orUnknown(arrival.accepted()),
                TimeText.formatDuration(arrival.seen()),
                ReportText.orUnknown(arrival.lag()),
                TimeText.formatDuration(arrival.waited()) + ", " + arrival.client()));
      }
    }
    html.appendTable(
        List.of(
            "Cause", "Address", "Detected", "Decided", "Accepted", "Seen", "Lag", "Waited, client"),
        rows);
  }
}
