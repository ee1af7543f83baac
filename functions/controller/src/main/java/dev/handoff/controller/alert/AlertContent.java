package dev.handoff.controller.alert;

import dev.handoff.events.Severity;
import dev.handoff.events.SuggestedCommand;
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
 * @param next the suggested commands
 */
record AlertContent(
    Severity severity,
    @Nullable String group,
    @Nullable String node,
    List<String> subjects,
    @Nullable List<String> addresses,
    String summary,
    List<String> why,
    List<String> timeline,
    List<SuggestedCommand> next) {

  AlertContent {
    subjects = List.copyOf(subjects);
    why = List.copyOf(why);
    timeline = List.copyOf(timeline);
    next = List.copyOf(next);
  }

  /** Creates content with one subject and no timeline. */
  static AlertContent of(
      Severity severity, String subject, String summary, SuggestedCommand... next) {
    return new AlertContent(
        severity, null, null, List.of(subject), null, summary, List.of(), List.of(), List.of(next));
  }

  AlertContent about(@Nullable String otherGroup, @Nullable String otherNode) {
    return new AlertContent(
        severity, otherGroup, otherNode, subjects, addresses, summary, why, timeline, next);
  }

  AlertContent because(List<String> lines) {
    return new AlertContent(
        severity, group, node, subjects, addresses, summary, lines, timeline, next);
  }

  AlertContent when(List<String> lines) {
    return new AlertContent(severity, group, node, subjects, addresses, summary, why, lines, next);
  }

  /** Returns a copy whose subjects directly follow these addresses. */
  AlertContent withAddresses(List<String> named) {
    return new AlertContent(severity, group, node, subjects, named, summary, why, timeline, next);
  }

  /** Returns a copy with shorter alternative subjects, for long names. */
  AlertContent orShorter(String... shorter) {
    List<String> all = new ArrayList<>(subjects);
    all.addAll(List.of(shorter));
    return new AlertContent(severity, group, node, all, addresses, summary, why, timeline, next);
  }
}
