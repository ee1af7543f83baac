package dev.handoff.controller.alert;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of an event's alert. It depends only on the journal entry, so an alert that is sent
 * twice has the same content.
 *
 * @param group the group it is about; null: it is about no group
 * @param node the node it is about; null: it is about no single node
 * @param subjects one-line summaries, from the most detailed to the shortest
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
    String summary,
    List<String> why,
    List<String> timeline,
    List<Command> next) {

  AlertContent {
    subjects = List.copyOf(subjects);
    why = List.copyOf(why);
    timeline = List.copyOf(timeline);
    next = List.copyOf(next);
  }

  /**
   * A command line.
   *
   * @param line as it is typed, without the program's name and the cluster
   * @param does what it does, or when it is the right one
   */
  record Command(String line, String does) {}

  /** Creates content with one subject and no timeline. */
  static AlertContent of(Severity severity, String subject, String summary, Command... next) {
    return new AlertContent(
        severity, null, null, List.of(subject), summary, List.of(), List.of(), List.of(next));
  }

  AlertContent about(@Nullable String otherGroup, @Nullable String otherNode) {
    return new AlertContent(
        severity, otherGroup, otherNode, subjects, summary, why, timeline, next);
  }

  AlertContent because(List<String> lines) {
    return new AlertContent(severity, group, node, subjects, summary, lines, timeline, next);
  }

  AlertContent when(List<String> lines) {
    return new AlertContent(severity, group, node, subjects, summary, why, lines, next);
  }

  /** Returns a copy with shorter alternative subjects, for long names. */
  AlertContent orShorter(String... shorter) {
    List<String> all = new ArrayList<>(subjects);
    all.addAll(List.of(shorter));
    return new AlertContent(severity, group, node, all, summary, why, timeline, next);
  }
}
