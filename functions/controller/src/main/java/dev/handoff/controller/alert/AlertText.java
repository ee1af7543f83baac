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
import dev.handoff.events.text.SuggestedCommands;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Formats the body of an alert email. The body gives the effect on clients, the event and its
 * cause, the cluster's current state, and the steps from the runbook. Paragraphs are not wrapped,
 * because a phone's narrow screen would wrap them a second time.
 */
final class AlertText {

  /**
   * If a failure starts within this time after a spec change, the alert names the change as a
   * possible cause.
   */
  private static final Duration SUSPECT_CHANGE_WINDOW = Duration.ofMinutes(15);

  private final List<String> lines = new ArrayList<>();

  private AlertText() {}

  /**
   * Returns the body of the alert for a journal entry.
   *
   * @param subject the full subject line, which becomes the first line of the body
   * @param opening the paragraph that states the current effect on clients, or an empty string to
   *     omit the paragraph
   * @param currentState the lines that describe the cluster's current state
   * @param kills the services that were killed during the incident, one per line
   * @param record the cluster record, which supplies the spec changes that may have caused the
   *     event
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
    text.lines.addAll(formatFooter(entry));
    return String.join("\n", text.lines) + "\n";
  }

  /** Returns the last lines of every alert, which identify it and name its runbook entry. */
  static List<String> formatFooter(JournalEntry entry) {
    return List.of(
        "manual:   " + PagedEntry.manualCommandFor(entry.details()),
        "cluster:  " + entry.cluster(),
        "when:     " + Phrases.formatDateTime(entry.at()),
        "alert:    " + entry.id());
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

  /**
   * Returns the line with the cluster name and the spec's file name filled into its suggested
   * commands. The reader can then paste the commands, even if the installation has several
   * clusters.
   */
  private static String completeCommands(String line, String cluster) {
    return SuggestedCommands.ofCluster(cluster)
        .complete(line.replace("handoff apply FILE", "handoff apply cluster.yaml"));
  }

  /**
   * Returns whether the alert includes the runbook's steps. An all-clear does not, nor does the
   * report of a change that an operator requested.
   */
  private static boolean needsRunbookSteps(AlertContent content, ClusterEvent event) {
    return content.severity() != Severity.INFO
        || isFailure(content, event)
        || event instanceof ClusterEvent.WarningRaised
        || event instanceof ClusterEvent.ConstraintExpiring;
  }

  /**
   * Returns whether the alert reports a failure, as opposed to an all-clear, an operator's action
   * or a reminder of an operator's setting.
   */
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

  /** Describes who applied the spec that introduced an unproven service or monitor, and when. */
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
    // Name the spec change only if it came shortly before the problem started. A spec that was
    // applied later cannot be the cause, and is probably an attempt to fix the problem.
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
