package dev.handoff.tools.acceptance;

import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.tools.acceptance.Failover.Arrival;
import dev.handoff.ui.text.Timestamps;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The report as text for a terminal. */
public final class ReportText {

  /** The legend of the durations, for text and HTML. */
  static final List<List<String>> LEGEND =
      List.of(
          List.of("detected", "from the cause to the controller's first journal entry about it"),
          List.of("decided", "from the cause to the decision to move the group"),
          List.of("accepted", "from the cause until the cloud accepted the call"),
          List.of("seen", "from the cause until the cloud showed the address at the new node"),
          List.of(
              "lag",
              "from then until the client got an answer: the packets' delay, and the service's start"),
          List.of("waited", "longest time without an answer to a client that asks all the time"));

  private ReportText() {}

  /** Formats a result as one line. */
  static String line(CheckResult result) {
    return "%-12s  %s: %s"
        .formatted(label(result.outcome()), result.check().title(), result.detail());
  }

  static String label(CheckResult.Outcome outcome) {
    return Kebab.of(outcome).replace('-', ' ');
  }

  /** Returns all lines, without line breaks. */
  public static List<String> lines(AcceptanceReport report) {
    List<String> lines = new ArrayList<>();
    lines.add("Acceptance run of " + report.site());
    lines.add(
        "from %s to %s".formatted(Timestamps.iso(report.begun()), Timestamps.iso(report.ended())));
    lines.add("");
    report.results().forEach(result -> lines.add(line(result)));
    if (!report.failovers().isEmpty()) {
      lines.add("");
      LEGEND.forEach(each -> lines.add("%-8s  %s".formatted(each.getFirst(), each.getLast())));
      report.failovers().forEach(failover -> lines.addAll(lines(failover)));
    }
    lines.add("");
    lines.addAll(forTheReadme(report));
    lines.add("");
    lines.add(report.summary());
    return lines;
  }

  /** Returns Markdown that may be published, and so does not name the account. */
  private static List<String> forTheReadme(AcceptanceReport report) {
    List<String> lines = new ArrayList<>(List.of("For the README, if this was a real account:"));
    lines.add(
        "> The acceptance test ran on %s. %s."
            .formatted(LocalDate.ofInstant(report.begun(), ZoneOffset.UTC), report.summary()));
    for (Failover failover : report.failovers()) {
      lines.add(
          "> - %s: clients waited %s at most."
              .formatted(failover.check().title(), TimeText.formatDuration(failover.waited())));
    }
    return lines;
  }

  private static List<String> lines(Failover failover) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(
        "%s (%s -> %s): detected %s, decided %s"
            .formatted(
                failover.check().title(),
                failover.from(),
                failover.to(),
                TimeText.formatDuration(failover.detected()),
                TimeText.formatDuration(failover.decided())));
    for (Arrival arrival : failover.arrivals()) {
      lines.add(
          "  %-11s  accepted %-8s  seen %-8s  lag %-8s  waited %-8s  client: %s"
              .formatted(
                  arrival.address(),
                  orUnknown(arrival.accepted()),
                  TimeText.formatDuration(arrival.seen()),
                  orUnknown(arrival.lag()),
                  TimeText.formatDuration(arrival.waited()),
                  arrival.client()));
    }
    return lines;
  }

  static String orUnknown(@Nullable Duration duration) {
    return duration == null ? "unknown" : TimeText.formatDuration(duration);
  }
}
