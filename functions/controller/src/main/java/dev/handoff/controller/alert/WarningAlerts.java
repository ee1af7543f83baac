package dev.handoff.controller.alert;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition;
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
    return AlertContent.of(
            Severity.INFO, warning.fill(definition.endSubject()), definition.endAdvice())
        .withGroupAndNode(warning.group(), warning.node());
  }
}
