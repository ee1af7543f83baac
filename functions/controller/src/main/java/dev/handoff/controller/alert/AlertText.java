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
  private static final Duration SOON = Duration.ofMinutes(15);

  /** Matches a suggested command that acts on one cluster, up to its last argument. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?<='|[: ] )handoff (?!manual|init|enroll|destroy|apply'|status --all)[a-z]+( (?!--cluster)[\\w.-]+)*(?=[')]|$)");

  private final List<String> lines = new ArrayList<>();

  private AlertText() {}

  /**
   * Returns the text.
   *
   * @param subject the subject, not shortened
   * @param opening what clients get now; empty: not known
   * @param now the lines that describe the current state
   * @param kills the services that were killed during the incident, one per line
   * @param record knows the changes of the spec that may be the cause
   */
  static String of(
      AlertContent news,
      JournalEntry entry,
      String subject,
      String opening,
      List<String> now,
      List<String> kills,
      ClusterRecord record) {
    AlertText text = new AlertText();
    text.lines.add(subject);
    text.paragraph(opening);
    text.paragraph(news.summary());
    if (isFailure(news, entry.details())) {
      text.paragraph(recurrence(entry));
    }
    text.section("Why", news.why());
    text.section("Killed by Handoff", kills);
    text.paragraph(kills.isEmpty() ? "" : FailureAlerts.AFTER_A_KILL);
    LatestApply apply = record.alerting().latestApply();
    if (entry.details() instanceof ClusterEvent.WarningRaised raised
        && raised.warning().kind() == WarningKind.NEVER_PASSED) {
      text.section("It came with this change", origin(raised.warning(), record.unproven()));
    } else if (apply != null && isFailure(news, entry.details())) {
      text.section("The spec was changed shortly before", change(apply, entry));
    }
    text.section("When (UTC)", news.timeline());
    text.section("Now", now);
    if (needsSteps(news, entry.details())) {
      StepNames names = StepNames.of(entry.details(), news, record);
      List<String> steps = PagedEntry.steps(entry.details(), String.join("\n", text.lines));
      text.section("What to do", steps.stream().map(names::fill).toList());
    }
    text.lines.replaceAll(line -> withCompleteCommands(line, entry.cluster()));
    text.lines.add("");
    text.lines.add("manual:   " + PagedEntry.command(entry.details()));
    text.lines.add("cluster:  " + entry.cluster());
    text.lines.add("when:     " + Phrases.moment(entry.at()));
    text.lines.add("alert:    " + entry.id());
    return String.join("\n", text.lines) + "\n";
  }

  private void paragraph(String content) {
    if (!content.isEmpty()) {
      lines.add("");
      lines.add(content.replace('\n', ' '));
    }
  }

  private void section(String title, List<String> content) {
    if (!content.isEmpty()) {
      lines.add("");
      lines.add(title);
      content.forEach(line -> lines.add("  " + line));
    }
  }

  /** Returns a line whose commands can be pasted, even if the installation has other clusters. */
  private static String withCompleteCommands(String line, String cluster) {
    return COMMAND
        .matcher(line.replace("handoff apply FILE", "handoff apply cluster.yaml"))
        .replaceAll("$0 --cluster " + cluster);
  }

  /** Returns false for an all-clear, and for the report of a change that was requested. */
  private static boolean needsSteps(AlertContent news, ClusterEvent event) {
    return news.severity() != Severity.INFO
        || isFailure(news, event)
        || event instanceof ClusterEvent.WarningRaised
        || event instanceof ClusterEvent.ConstraintExpiring;
  }

  /** Whether something has gone wrong, as opposed to a reminder of what an operator has set. */
  private static boolean isFailure(AlertContent news, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ResourceRecovered recovered -> recovered.failCount() > 0;
      case ClusterEvent.ConstraintExpiring _, ClusterEvent.ClusterDestroyed _ -> false;
      case ClusterEvent.WarningRaised raised when raised.warning().kind().has(Trait.REMINDER) ->
          false;
      default -> news.severity() != Severity.INFO;
    };
  }

  private static List<String> origin(Warning warning, UnprovenServices unproven) {
    return unproven.of(Objects.requireNonNull(warning.resource())).stream()
        .map(entry ->
            "%s applied a spec at %s"
                .formatted(
                    Objects.requireNonNullElse(entry.by(), "Somebody"),
                    Phrases.moment(entry.since())))
        .toList();
  }

  private static List<String> change(LatestApply apply, JournalEntry entry) {
    Instant began =
        entry.details() instanceof ClusterEvent.WarningRaised raised
            ? entry.at().minus(raised.lasted())
            : entry.at();
    Incident incident = entry.incident();
    if (incident != null && incident.since().isBefore(began)) {
      began = incident.since();
    }
    // A spec that was applied after the trouble began is an attempt to fix it, and not its cause.
    if (began.isBefore(apply.at()) || began.isAfter(apply.at().plus(SOON))) {
      return List.of();
    }
    return List.of(
        "%s applied a spec %s before this alert, at %s"
            .formatted(
                Objects.requireNonNullElse(apply.by(), "Somebody"),
                TimeText.span(Duration.between(apply.at(), entry.at())),
                Phrases.moment(apply.at())),
        "changed: " + apply.changes(),
        "If that is the cause, apply the former spec again.");
  }

  private static String recurrence(JournalEntry entry) {
    Incident incident = entry.incident();
    return incident == null || incident.times() <= 1
        ? ""
        : "This is incident number %d in a row, each within %s of the last."
            .formatted(incident.times(), TimeText.span(Incident.QUIET));
  }
}
