package dev.handoff.controller.alert;

import dev.handoff.controller.selection.IneligibilityReasons;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Downtime;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import java.util.List;

/**
 * Builds the alerts for raised and cleared warnings from the texts in their {@linkplain
 * WarningDefinition definitions}.
 */
final class WarningAlerts {

  private WarningAlerts() {}

  static AlertContent forWarningRaised(ClusterEvent.WarningRaised event) {
    Warning warning = event.warning();
    WarningDefinition definition = warning.kind().definition();
    // Remove the "(fix: ...)" commands from the subject, where they could be truncated. The "Why"
    // section shows them in full.
    String subject =
        IneligibilityReasons.removeRemedies(warning.fillPlaceholders(definition.subject()));
    String lasted =
        event.lasted().isPositive() ? " (for " + TimeText.formatDuration(event.lasted()) + ")" : "";
    return AlertContent.of(warning.severity(), subject + lasted, definition.meaning())
        .withShorterSubjects(subject)
        .withGroupAndNode(warning.group(), warning.node())
        .withWhy(warning.detail().isEmpty() ? List.of() : List.of(warning.detail()));
  }

  static AlertContent forWarningCleared(ClusterEvent.WarningCleared event) {
    Warning warning = event.warning();
    WarningDefinition definition = warning.kind().definition();
    String subject = warning.fillPlaceholders(definition.endSubject());
    String text = definition.endAdvice();
    if (event.closedBecause() != null) {
      subject = "alert closed, because " + event.closedBecause();
      text =
          "This closes the alert "
              + Kebab.of(warning.kind())
              + ". It does not mean that the problem is fixed.";
    } else if (event.recoveredAt() != null) {
      text += " It has not returned since " + Phrases.formatDateTime(event.recoveredAt()) + ".";
    }
    Downtime downtime = event.downtime();
    AlertContent content =
        downtime == null
            ? AlertContent.of(Severity.INFO, subject, text)
            : AlertContent.of(
                    Severity.INFO,
                    "alert cleared (down for " + TimeText.formatDuration(downtime.total()) + ")",
                    describeDowntime(downtime) + " " + text)
                .withShorterSubjects("alert cleared");
    return content.withGroupAndNode(warning.group(), warning.node());
  }

  private static String describeDowntime(Downtime downtime) {
    String total = TimeText.formatDuration(downtime.total());
    String since = Phrases.formatDateTime(downtime.since());
    String until = Phrases.formatDateTime(downtime.until());
    return downtime.outages() == 1
        ? "The outage lasted %s, from %s to %s.".formatted(total, since, until)
        : "%d outages lasted %s in all, between %s and %s."
            .formatted(downtime.outages(), total, since, until);
  }
}
