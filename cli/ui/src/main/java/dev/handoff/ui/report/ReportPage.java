package dev.handoff.ui.report;

import dev.handoff.controller.history.Handover;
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
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A report as one HTML file for the post-mortem: it needs no script, no other file and no network,
 * and prints well.
 */
public final class ReportPage {

  private final HandoverReport report;
  private final Handover handover;
  private final Html html;

  private ReportPage(HandoverReport report) {
    this.report = report;
    this.handover = report.handover();
    this.html = Html.page(handover.describe());
  }

  /** Renders the file. */
  public static String html(HandoverReport report) {
    return new ReportPage(report).page();
  }

  private String page() {
    String title = handover.describe();
    head(title);
    course();
    timeline();
    alerts();
    state();
    journal();
    return html.endPage();
  }

  private void head(String title) {
    html.raw("<p class=\"kind\">").text(nameOfKind() + " report");
    html.raw("</p>\n").element("h1", title).element("p", summary());
    html.facts(
        List.of(
            List.of("Cluster", report.view().cluster() + ", " + report.where()),
            List.of("Group and epoch", handover.group() + ", " + handover.epoch()),
            List.of("Cause", handover.cause().describe()),
            List.of("From, to", name(handover.from()) + " → " + name(handover.to())),
            List.of("Outcome", Kebab.of(handover.outcome()).replace('-', ' ')),
            List.of("Decided at", Timestamps.iso(handover.begun())),
            List.of("Written at", Timestamps.iso(report.view().at())),
            List.of(
                "Service at report time",
                Optional.ofNullable(report.view().availability().get(handover.group()))
                    .map(ServiceStatus::describe)
                    .orElse("the group was removed"))));
  }

  private String nameOfKind() {
    Cause cause = handover.cause();
    if (cause.isRollback()) {
      return "Rollback";
    }
    if (cause.isSwitchover() || cause instanceof Cause.TakeoverFailed) {
      return "Switchover";
    }
    return handover.isFailover() ? "Failover" : "Handover";
  }

  private static String name(@Nullable String node) {
    return node == null ? "nobody" : node;
  }

  /** Returns a prose summary. */
  private String summary() {
    String decided =
        "At %s the controller decided that %s %s: %s."
            .formatted(
                Timestamps.iso(handover.begun()),
                handover.group(),
                goal(),
                handover.cause().describe());
    if (handover.outcome() == Handover.Outcome.INCOMPLETE) {
      return decided + " Only a part of it started, so it was not served there.";
    }
    return decided + (handover.course() == null ? "" : course(handover.course()));
  }

  private String goal() {
    if (handover.to() == null) {
      return "had to stop";
    }
    return handover.from() == null
        ? "had to start on " + handover.to()
        : "had to be on %s instead of %s".formatted(handover.to(), handover.from());
  }

  private String course(Handover.Timing course) {
    String detected =
        handover.isFailover()
            ? " It had detected the fault within %s.".formatted(TimeText.span(course.detect()))
            : "";
    String addresses =
        handover.addresses().isEmpty()
            ? ""
            : " The cloud moved %s there after %s."
                .formatted(String.join(", ", handover.addresses()), TimeText.span(course.move()));
    String served =
        " It was served there %s after the %s."
            .formatted(TimeText.span(course.total()), handover.isFailover() ? "fault" : "request");
    return detected + addresses + served;
  }

  /** Three bars on one scale of time. */
  private void course() {
    Handover.Timing course = handover.course();
    if (course == null) {
      return;
    }
    html.element("h2", "How long it took");
    html.raw(new DurationChart(course).svg());
    html.table(
        List.of("Step", "Begins", "Takes"),
        List.of(
            List.of("Detected: fault → decision", "the fault", TimeText.span(course.detect())),
            List.of(
                "Address: decision → at the new owner", "decision", TimeText.span(course.move())),
            List.of("Service: decision → runs there", "decision", TimeText.span(course.serve())),
            List.of(
                handover.isFailover() ? "Fault → served again" : "Request → served",
                handover.isFailover() ? "the fault" : "the request",
                TimeText.span(course.total()))));
  }

  private void timeline() {
    html.element("h2", "What happened");
    html.table(
        List.of("Time (UTC)", "From the decision", "What"),
        report.excerpt().entries().stream()
            .map(e -> List.of(Timestamps.iso(e.at()), offset(e.at()), JournalMessages.of(e)))
            .toList());
  }

  private String offset(Instant at) {
    Duration off = Duration.between(handover.begun(), at);
    return off.isZero() ? "0" : (off.isNegative() ? "− " : "+ ") + TimeText.span(off.abs());
  }

  private void alerts() {
    html.element("h2", "Alerts");
    if (report.alerts().isEmpty()) {
      html.element("p", "None of these entries triggers an alert.");
      return;
    }
    html.element(
        "p",
        "These entries trigger alerts. Each mail also said what clients got at that time. The "
            + "start of an incident is not mailed if its end is already known.");
    for (Alert alert : report.alerts()) {
      html.raw("<details>\n<summary>").text(alert.subject()).raw("</summary>\n");
      pre(alert.text().lines().toList());
      html.raw("</details>\n");
    }
  }

  private void state() {
    html.element("h2", "Cluster status at report time");
    pre(StatusText.lines(report.view()));
  }

  private void journal() {
    html.raw("<details>\n<summary>Journal entries (JSON)</summary>\n");
    List<String> lines = new ArrayList<>();
    report.excerpt().entries().forEach(entry -> lines.add(Json.write(entry)));
    pre(lines);
    html.raw("</details>\n");
  }

  private void pre(List<String> lines) {
    html.raw("<pre tabindex=\"0\">").text(String.join("\n", lines)).raw("</pre>\n");
  }
}
