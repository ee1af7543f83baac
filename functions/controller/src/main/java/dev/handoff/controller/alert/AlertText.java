package dev.handoff.controller.alert;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LatestApply;
import dev.handoff.controller.record.UnprovenServices;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Incident;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Formats an alert for reading on a phone: what clients get, what happened and why, the current
 * state, and the steps of the entry in the manual. Paragraphs are not wrapped, because a narrow
 * screen would wrap them again.
 */
final class AlertText {

  /** A failure within this time after a change of the spec may well come from it. */
  private static final Duration SUSPECT_CHANGE_WINDOW = Duration.ofMinutes(15);

  /** Matches a suggested command that acts on one cluster, up to its last argument. */
  private static final Pattern CLUSTER_COMMAND =
      Pattern.compile(
          "(?<='|[: ] )handoff (?!manual|init|enroll|destroy|apply'|status --all)[a-z]+( (?!--cluster)[\\w.-]+)*(?=[')]|$)");

  private final List<String> lines = new ArrayList<>();

  private AlertText() {}

  /**
   * Returns the text.
   *
   * @param subject the subject, not shortened
   * @param opening what clients get now; empty: not known
   * @param currentState the lines that describe the current state
   * @param kills the services that were killed during the incident, one per line
   * @param record knows the changes of the spec that may be the cause
   */
  static String formatBody(
      AlertContent content,
      JournalEntry entry,
      String subject,
      String opening,
      List<String> currentState,
      List<String> kills,
      ClusterRecord record) {
    AlertText text = new AlertText();
    text.lines.add(subject);
    text.appendParagraph(opening);
    text.appendParagraph(content.summary());
    if (isFailure(content, entry.details())) {
      text.appendParagraph(describeRecurrence(entry));
    }
    text.appendSection("Why", content.why());
    text.appendSection("Killed by Handoff", kills);
    text.appendParagraph(kills.isEmpty() ? "" : FailureAlerts.ADVICE_AFTER_KILL);
    LatestApply apply = record.alerting().latestApply();
    if (entry.details() instanceof ClusterEvent.WarningRaised raised
        && raised.warning().kind() == WarningKind.NEVER_PASSED) {
      text.appendSection(
          "It came with this change", describeUnprovenChange(raised.warning(), record.unproven()));
    } else if (apply != null && isFailure(content, entry.details())) {
      text.appendSection(
          "The spec was changed shortly before", describeRecentSpecChange(apply, entry));
    }
    text.appendSection("When (UTC)", content.timeline());
    text.appendSection("Now", currentState);
    if (needsRunbookSteps(content, entry.details())) {
      StepNames names = StepNames.of(entry.details(), content, record);
      List<String> steps =
          PagedEntry.applicableSteps(entry.details(), String.join("\n", text.lines));
      text.appendSection("What to do", steps.stream().map(names::fillPlaceholders).toList());
    }
    text.lines.replaceAll(line -> completeCommands(line, entry.cluster()));
    text.lines.add("");
    text.lines.add("manual:   " + PagedEntry.manualCommandFor(entry.details()));
    text.lines.add("cluster:  " + entry.cluster());
    text.lines.add("when:     " + Phrases.formatDateTime(entry.at()));
    text.lines.add("alert:    " + entry.id());
    return String.join("\n", text.lines) + "\n";
  }

  private void appendParagraph(String content) {
    if (!content.isEmpty()) {
      lines.add("");
      lines.add(content.replace('\n', ' '));
    }
  }

  private void appendSection(String title, List<String> content) {
    if (!content.isEmpty()) {
      lines.add("");
      lines.add(title);
      content.forEach(line -> lines.add("  " + line));
    }
  }

  /** Returns a line whose commands can be pasted, even if the installation has other clusters. */
  private static String completeCommands(String line, String cluster) {
    return CLUSTER_COMMAND
        .matcher(line.replace("handoff apply FILE", "handoff apply cluster.yaml"))
        .replaceAll("$0 --cluster " + cluster);
  }

  /** Returns false for an all-clear, and for the report of a change that was requested. */
  private static boolean needsRunbookSteps(AlertContent content, ClusterEvent event) {
    return content.severity() != Severity.INFO
        || isFailure(content, event)
        || event instanceof ClusterEvent.WarningRaised
        || event instanceof ClusterEvent.ConstraintExpiring;
  }

  /** Whether something has gone wrong, as opposed to a reminder of what an operator has set. */
  private static boolean isFailure(AlertContent content, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ResourceRecovered recovered -> recovered.failCount() > 0;
      case ClusterEvent.ConstraintExpiring _, ClusterEvent.ClusterDestroyed _ -> false;
      case ClusterEvent.WarningRaised raised
          when raised.warning().kind().hasTrait(Trait.REMINDER) ->
          false;
      default -> content.severity() != Severity.INFO;
    };
  }

  private static List<String> describeUnprovenChange(Warning warning, UnprovenServices unproven) {
    return unproven.findEntry(Objects.requireNonNull(warning.resource())).stream()
        .map(entry ->
            "%s applied a spec at %s"
                .formatted(
                    Objects.requireNonNullElse(entry.by(), "Somebody"),
                    Phrases.formatDateTime(entry.since())))
        .toList();
  }

  private static List<String> describeRecentSpecChange(LatestApply apply, JournalEntry entry) {
    Instant problemStart =
        entry.details() instanceof ClusterEvent.WarningRaised raised
            ? entry.at().minus(raised.lasted())
            : entry.at();
    Incident incident = entry.incident();
    if (incident != null && incident.since().isBefore(problemStart)) {
      problemStart = incident.since();
    }
    // A spec that was applied after the trouble began is an attempt to fix it, and not its cause.
    if (problemStart.isBefore(apply.at())
        || problemStart.isAfter(apply.at().plus(SUSPECT_CHANGE_WINDOW))) {
      return List.of();
    }
    return List.of(
        "%s applied a spec %s before this alert, at %s"
            .formatted(
                Objects.requireNonNullElse(apply.by(), "Somebody"),
                TimeText.formatDuration(Duration.between(apply.at(), entry.at())),
                Phrases.formatDateTime(apply.at())),
        "changed: " + apply.changes(),
        "If that is the cause, apply the former spec again.");
  }

  private static String describeRecurrence(JournalEntry entry) {
    Incident incident = entry.incident();
    return incident == null || incident.times() <= 1
        ? ""
        : "This is incident number %d in a row, each within %s of the last."
            .formatted(incident.times(), TimeText.formatDuration(Incident.RECURRENCE_WINDOW));
  }
}
