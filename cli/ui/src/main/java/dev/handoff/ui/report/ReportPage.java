package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.Alert;
import dev.handoff.events.Cause;
import dev.handoff.events.json.Json;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.JournalMessages;
import dev.handoff.ui.status.StatusText;
import dev.handoff.ui.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders a handover report as a single printable HTML file for a post-mortem. The file needs no
 * scripts, other files or network access.
 */
public final class ReportPage {

  private final HandoverReport report;
  private final Handover handover;
  private final Html html;

  private ReportPage(HandoverReport report) {
    this.report = report;
    this.handover = report.handover();
    this.html = Html.startPage(handover.describe());
  }

  /** Returns the report as a complete HTML document. */
  public static String renderHtml(HandoverReport report) {
    return new ReportPage(report).renderPage();
  }

  private String renderPage() {
    String title = handover.describe();
    appendHeader(title);
    appendTimingSection();
    appendTimelineSection();
    appendAlertsSection();
    appendStatusSection();
    appendJournalSection();
    return html.endPage();
  }

  private void appendHeader(String title) {
    html.appendRaw("<p class=\"kind\">").appendText(describeHandoverKind() + " report");
    html.appendRaw("</p>\n").appendElement("h1", title).appendElement("p", summarizeHandover());
    List<List<String>> facts =
        new ArrayList<>(
            List.of(
                List.of("Cluster", report.view().cluster() + ", " + report.location()),
                List.of("Group and epoch", handover.group() + ", " + handover.epoch()),
                List.of("Cause", handover.cause().describe()),
                List.of(
                    "From, to",
                    nodeNameOrNobody(handover.from()) + " → " + nodeNameOrNobody(handover.to())),
                List.of("Outcome", Kebab.of(handover.outcome()).replace('-', ' '))));
    Interruption outage = report.outage();
    if (outage != null) {
      facts.addAll(describeOutage(outage));
    }
    facts.addAll(
        List.of(
            List.of("Decided at", Timestamps.iso(handover.begun())),
            List.of("Written at", Timestamps.iso(report.view().at())),
            List.of(
                "Service at report time",
                Optional.ofNullable(report.view().availability().get(handover.group()))
                    .map(ServiceStatus::describe)
                    .orElse("the group was removed"))));
    html.appendNameValueTable(facts);
  }

  private static List<List<String>> describeOutage(Interruption outage) {
    Instant until = outage.until();
    String length =
        until == null
            ? "not over at report time"
            : AvailabilityText.formatDuration(Duration.between(outage.since(), until));
    return List.of(
        List.of("Outage", Kebab.of(outage.kind()) + ", " + length),
        List.of("Down since", Timestamps.iso(outage.since())),
        List.of("Down until", until == null ? "not yet known" : Timestamps.iso(until)));
  }

  private String describeHandoverKind() {
    Cause cause = handover.cause();
    if (cause.isRollback()) {
      return "Rollback";
    }
    if (cause.isSwitchover() || cause instanceof Cause.TakeoverFailed) {
      return "Switchover";
    }
    return handover.isFailover() ? "Failover" : "Handover";
  }

  private static String nodeNameOrNobody(@Nullable String node) {
    return node == null ? "nobody" : node;
  }

  /**
   * Returns a paragraph that summarizes the controller's decision, its cause and the handover's
   * timing.
   */
  private String summarizeHandover() {
    String decided =
        "At %s the controller decided that %s %s: %s."
            .formatted(
                Timestamps.iso(handover.begun()),
                handover.group(),
                describeHandoverGoal(),
                handover.cause().describe());
    if (handover.outcome() == Handover.Outcome.INCOMPLETE) {
      return decided + " Only a part of it started, so it was not served there.";
    }
    return decided + (handover.course() == null ? "" : describeTiming(handover.course()));
  }

  private String describeHandoverGoal() {
    if (handover.to() == null) {
      return "had to stop";
    }
    return handover.from() == null
        ? "had to start on " + handover.to()
        : "had to be on %s instead of %s".formatted(handover.to(), handover.from());
  }

  private String describeTiming(Handover.Timing timing) {
    String detected =
        handover.isFailover()
            ? " That was %s after the fault.".formatted(TimeText.formatDuration(timing.detect()))
            : "";
    String addresses =
        handover.addresses().isEmpty()
            ? ""
            : " The cloud moved %s there after %s."
                .formatted(
                    String.join(", ", handover.addresses()),
                    TimeText.formatDuration(timing.move()));
    String served =
        " It was served there %s after the %s."
            .formatted(
                TimeText.formatDuration(timing.total()),
                report.followsFault() ? "fault" : "request");
    return detected + addresses + served;
  }

  /** Appends a bar chart and a table of the handover's durations, if they are known. */
  private void appendTimingSection() {
    Handover.Timing timing = handover.course();
    if (timing == null) {
      return;
    }
    html.appendElement("h2", "How long it took");
    html.appendRaw(new DurationChart(timing).renderHtml());
    html.appendTable(
        List.of("Step", "Begins", "Takes"),
        List.of(
            List.of(
                "Detected: fault → decision",
                "the fault",
                TimeText.formatDuration(timing.detect())),
            List.of(
                "Address: decision → at the new owner",
                "decision",
                TimeText.formatDuration(timing.move())),
            List.of(
                "Service: decision → runs there",
                "decision",
                TimeText.formatDuration(timing.serve())),
            List.of(
                report.followsFault() ? "Fault → served again" : "Request → served",
                report.followsFault() ? "the fault" : "the request",
                TimeText.formatDuration(timing.total()))));
  }

  private void appendTimelineSection() {
    List<Moment> moments = new ArrayList<>();
    Interruption outage = report.outage();
    if (outage != null) {
      moments.add(new Moment(outage.since(), "the outage of " + outage.group() + " began"));
    }
    report
        .excerpt()
        .entries()
        .forEach(e -> moments.add(new Moment(e.at(), JournalMessages.describe(e))));
    html.appendElement("h2", "What happened");
    html.appendEventTable(
        List.of("Time (UTC)", "From the decision", "What"),
        moments.stream()
            .sorted(Comparator.comparing(Moment::at))
            .map(each ->
                List.of(
                    Timestamps.iso(each.at()), formatOffsetFromDecision(each.at()), each.text()))
            .toList());
  }

  /** A row of the timeline. */
  private record Moment(Instant at, String text) {}

  private String formatOffsetFromDecision(Instant at) {
    Duration offset = Duration.between(handover.begun(), at);
    return offset.isZero()
        ? "0"
        : (offset.isNegative() ? "− " : "+ ") + TimeText.formatDuration(offset.abs());
  }

  private void appendAlertsSection() {
    html.appendElement("h2", "Alerts");
    if (report.alerts().isEmpty()) {
      html.appendElement("p", "None of these entries triggers an alert.");
      return;
    }
    html.appendElement(
        "p",
        "These entries trigger alerts. Each mail also said what clients got at that time. The "
            + "start of an incident is not mailed if its end is already known.");
    for (Alert alert : report.alerts()) {
      html.appendRaw("<details>\n<summary>").appendText(alert.subject()).appendRaw("</summary>\n");
      appendPreformatted(alert.text().lines().toList());
      html.appendRaw("</details>\n");
    }
  }

  private void appendStatusSection() {
    html.appendElement("h2", "Cluster status at report time");
    appendPreformatted(StatusText.lines(report.view()));
  }

  private void appendJournalSection() {
    html.appendRaw("<details>\n<summary>Journal entries (JSON)</summary>\n");
    List<String> lines = new ArrayList<>();
    report.excerpt().entries().forEach(entry -> lines.add(Json.write(entry)));
    appendPreformatted(lines);
    html.appendRaw("</details>\n");
  }

  private void appendPreformatted(List<String> lines) {
    html.appendRaw("<pre tabindex=\"0\">")
        .appendText(String.join("\n", lines))
        .appendRaw("</pre>\n");
  }
}
