package dev.handoff.controller.alert;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import java.util.List;

/** Writes the alerts of warnings from their {@linkplain WarningDefinition definitions}. */
final class WarningAlerts {

  private WarningAlerts() {}

  static AlertContent raised(ClusterEvent.WarningRaised raised) {
    Warning warning = raised.warning();
    WarningDefinition definition = warning.kind().definition();
    // The commands in a detail are shown under "Why", where they are not cut off.
    String subject = warning.fill(definition.subject()).replaceAll(" \\(fix: [^)]*\\)", "");
    String lasted =
        raised.lasted().isPositive() ? " (for " + TimeText.span(raised.lasted()) + ")" : "";
    return AlertContent.of(warning.severity(), subject + lasted, definition.meaning())
        .withShorterSubjects(subject)
        .withGroupAndNode(warning.group(), warning.node())
        .withWhy(warning.detail().isEmpty() ? List.of() : List.of(warning.detail()));
  }

  static AlertContent cleared(ClusterEvent.WarningCleared cleared) {
    Warning warning = cleared.warning();
    WarningDefinition definition = warning.kind().definition();
    String subject = warning.fill(definition.endSubject());
    String text = definition.endAdvice();
    if (cleared.closedBecause() != null) {
      subject = "alert closed, because " + cleared.closedBecause();
      text =
          "This closes the alert "
              + Kebab.of(warning.kind())
              + ". It does not mean that the problem is fixed.";
    } else if (cleared.recoveredAt() != null) {
      text += " It has not returned since " + Phrases.moment(cleared.recoveredAt()) + ".";
    }
    return AlertContent.of(Severity.INFO, subject, text)
        .withGroupAndNode(warning.group(), warning.node());
  }
}
