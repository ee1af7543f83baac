package dev.handoff.controller.warning;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Page;
import dev.handoff.events.Hold;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A critical alert that has been sent and is not resolved yet. Every status display shows these
 * alerts first.
 *
 * @param kind the name of the alert, such as {@code group-down}
 * @param group the affected group, or null if the alert is about the whole cluster
 * @param title the problem in a few words
 * @param since when the problem started
 * @param recoveredAt the start of a recovery that has not yet lasted long enough for the all-clear,
 *     or null if there is no such recovery
 * @param manual the command that prints the alert's runbook entry
 */
public record OpenAlert(
    String kind,
    Severity severity,
    @Nullable String group,
    String title,
    Instant since,
    @Nullable Instant recoveredAt,
    String manual) {

  private static final String MANUAL_COMMAND_PREFIX = "handoff manual ";

  /**
   * Returns a cluster's open alerts. The alert for a hold of the cluster comes first, followed by
   * the critical warnings in the order in which they were sent.
   */
  public static List<OpenAlert> listOf(ClusterRecord record) {
    Hold hold = record.hold();
    // Skip an AllUnreachable hold, because it would duplicate the all-unreachable alert that is
    // added below.
    Stream<OpenAlert> holdAlert =
        hold == null || hold instanceof Hold.AllUnreachable
            ? Stream.empty()
            : record.findOpenIncident(new IncidentSubject.Cluster()).stream()
                .map(incident -> fromHold(hold, incident));
    return Stream.concat(
            holdAlert, record.alerting().pages().stream().map(page -> fromPage(page, record)))
        .toList();
  }

  private static OpenAlert fromHold(Hold hold, Incident incident) {
    String kind = Kebab.of(hold.getClass());
    return new OpenAlert(
        kind,
        Severity.CRITICAL,
        null,
        "nothing fails over",
        incident.since(),
        null,
        MANUAL_COMMAND_PREFIX + kind);
  }

  private static OpenAlert fromPage(Page page, ClusterRecord record) {
    Warning warning = page.warning();
    String kind = Kebab.of(warning.kind());
    return new OpenAlert(
        kind,
        Severity.CRITICAL,
        warning.group(),
        warning.kind() == WarningKind.GROUP_DOWN
                && page.recoveredAt() == null
                && !page.isActiveIn(record)
            ? "no recovery of " + warning.group() + " has been confirmed"
            : warning.title(),
        page.since(),
        page.isActiveIn(record) ? null : page.recoveredAt(),
        MANUAL_COMMAND_PREFIX + kind);
  }

  /** Returns whether the alert is about the given group or about the whole cluster. */
  public boolean affectsGroup(String groupName) {
    return group == null || group.equals(groupName);
  }

  /** Returns the severity and the state of the alert, without a full stop. */
  public String summarize() {
    String name = Kebab.of(severity) + " alert " + kind;
    return recoveredAt == null
        ? "%s: %s (since %s)".formatted(name, title, TimeText.formatTimestamp(since))
        : "%s: %s recovered at %s, and the all-clear follows if that lasts"
            .formatted(
                name, group == null ? "the cluster" : group, TimeText.formatTimestamp(recoveredAt));
  }

  /** Returns the summary, followed by the command that prints the runbook entry. */
  public String describe() {
    return summarize() + "; see '" + manual + "'";
  }
}
