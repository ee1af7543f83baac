package dev.handoff.controller.alert;

import dev.handoff.events.Severity;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of an alert that depends only on the journal entry. It makes no claim about what clients
 * get now: {@link Clients} says that.
 *
 * @param group the group it is about; null: it is about no group
 * @param node the node it is about; null: it is about no single node
 * @param subjects what happened in a few words, from the most detailed to the shortest
 * @param addresses what the subjects are said of, if they themselves say what clients get, as
 *     "moved a -> b" does; empty: of the group; null: the subject begins with the state at sending
 * @param summary what the event means for the person on call
 * @param why the cause, a line each; empty: the summary says it
 * @param timeline the events with their times, one per line; empty: only the alert's time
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

  /** Returns a copy with shorter alternative subjects, for long names. */
  AlertContent withShorterSubjects(String... shorter) {
    List<String> all = new ArrayList<>(subjects);
    all.addAll(List.of(shorter));
    return withSubjects(all);
  }
}
