package dev.handoff.controller.alert;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Severity;
import dev.handoff.events.SuggestedCommand;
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
    String subject = warning.fill(definition.subject());
    String lasted =
        raised.lasted().isPositive() ? " (for " + TimeText.span(raised.lasted()) + ")" : "";
    SuggestedCommand[] next =
        definition.commands().stream()
            .map(command -> new SuggestedCommand(warning.fill(command.line()), command.does()))
            .toArray(SuggestedCommand[]::new);
    return AlertContent.of(warning.severity(), subject + lasted, definition.advice(), next)
        .withShorterSubjects(subject)
        .withGroupAndNode(warning.group(), warning.node())
        .withWhy(warning.detail().isEmpty() ? List.of() : List.of(warning.detail()));
  }

  static AlertContent cleared(ClusterEvent.WarningCleared cleared) {
    Warning warning = cleared.warning();
    WarningDefinition definition = warning.kind().definition();
    return AlertContent.of(
            Severity.INFO,
            warning.fill(definition.endSubject()),
            definition.endAdvice(),
            new SuggestedCommand("status", "shows the present state"))
        .withGroupAndNode(warning.group(), warning.node());
  }
}
