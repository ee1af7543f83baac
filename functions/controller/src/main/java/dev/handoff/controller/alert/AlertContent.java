package dev.handoff.controller.alert;

import dev.handoff.events.Severity;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of an alert that depends only on the journal entry. {@link Clients} supplies the other
 * part: whether clients are served when the alert is sent.
 *
 * @param group the affected group, or null if the alert is not about one group
 * @param node the affected node, or null if the alert is not about one node
 * @param subjects alternative wordings of the event for the subject line, from the most detailed to
 *     the shortest
 * @param addresses the addresses that start the subject line, as in "ADDRESS moved a -> b". An
 *     empty list selects the group's addresses. If this is null, the subject line starts with the
 *     group's addresses and their current state, as in "ADDRESS is DOWN"
 * @param summary an explanation of the event for the person on call
 * @param why the lines that describe the cause, or an empty list if the summary gives the cause
 * @param timeline the events with their times, one per line, or an empty list if the alert has no
 *     timeline
 */
@RecordBuilder
record AlertContent(
    Severity severity,
    @Nullable String group,
    @Nullable String node,
    List<String> subjects,
    @Nullable List<String> addresses,
    String summary,
    List<String> why,
    List<String> timeline)
    implements AlertContentBuilder.With {

  AlertContent {
    subjects = List.copyOf(subjects);
    why = List.copyOf(why);
    timeline = List.copyOf(timeline);
  }

  /** Creates content with one subject and no timeline. */
  static AlertContent of(Severity severity, String subject, String summary) {
    return new AlertContent(
        severity, null, null, List.of(subject), null, summary, List.of(), List.of());
  }

  AlertContent withGroupAndNode(@Nullable String newGroup, @Nullable String newNode) {
    return withGroup(newGroup).withNode(newNode);
  }

  /**
   * Returns a copy with additional, shorter subjects, which are used if the detailed subject does
   * not fit into the subject line.
   */
  AlertContent withShorterSubjects(String... shorter) {
    List<String> all = new ArrayList<>(subjects);
    all.addAll(List.of(shorter));
    return withSubjects(all);
  }
}
